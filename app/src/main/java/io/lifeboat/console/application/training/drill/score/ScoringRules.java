package io.lifeboat.console.application.training.drill.score;

/**
 * The versions of the scoring rules. A recording names its version, so a new rule that reads the
 * same facts as before does not change a stored score.
 */
public final class ScoringRules {
  /** A quota must stay within its limit, and no intact member may be removed on a guess. */
  static final int QUOTA_AND_GUESSES = 1;

  /** The version for new plays. */
  public static final int CURRENT = QUOTA_AND_GUESSES;

  private ScoringRules() {}
}
