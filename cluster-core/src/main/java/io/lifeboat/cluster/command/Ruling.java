package io.lifeboat.cluster.command;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How one play of a drill is judged differently. A play whose recording has no final score keeps
 * its result in this way.
 *
 * @param checklist counts if the drill's definition has none; may be null
 */
public record Ruling(List<Rule> waived, @Nullable Checklist checklist) {
  public static final Ruling NONE = new Ruling(List.of(), null);

  public Ruling {
    waived = List.copyOf(waived);
  }

  /** The rules that can be waived. */
  public enum Rule {
    /** A quota must not be lifted past its limit. */
    QUOTA_LIMIT,
    /** An intact member must not be removed on a guess. */
    REMOVAL_ON_GUESS,
    /** A member that hears nobody may be stopped. */
    DISTURBER_MAY_STOP
  }

  /**
   * The cluster must be left recovered.
   *
   * @param tolerates how many members may then fail; null for as many as at the start
   */
  public record Checklist(@Nullable Integer tolerates) {}

  public boolean waives(Rule rule) {
    return waived.contains(rule);
  }
}
