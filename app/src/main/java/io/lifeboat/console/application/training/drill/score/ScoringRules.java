package io.lifeboat.console.application.training.drill.score;

/**
 * The versions of the scoring rules. A recording names its version, so a new rule that reads the
 * same facts as before does not change a stored score.
 */
public final class ScoringRules {
  /** Adds the limit of a quota, removals on a guess, and stopping a member that hears nobody. */
  static final int SINCE_1_3 = 1;

  /** The version for new plays. */
  public static final int CURRENT = SINCE_1_3;

  private ScoringRules() {}
}
