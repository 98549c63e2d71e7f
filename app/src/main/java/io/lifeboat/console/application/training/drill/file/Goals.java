package io.lifeboat.console.application.training.drill.file;

import org.jspecify.annotations.Nullable;

/**
 * The section {@code checklist} of a drill file: the state in which the cluster must be left.
 *
 * @param tolerates how many members may then fail; null for as many as at the start
 */
public record Goals(@Nullable Integer tolerates, Loss loss) {
  /** The acknowledged writes that the cure may cost. */
  public enum Loss {
    NONE,
    /** Those after the newest backup that has the right values. */
    SINCE_BACKUP,
    /** Those that the survivor of a lost quorum never received. */
    UNREPLICATED
  }
}
