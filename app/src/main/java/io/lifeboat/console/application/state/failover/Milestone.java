package io.lifeboat.console.application.state.failover;

import io.lifeboat.cluster.model.Failover;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The four milestones of a failover, in their order. */
public enum Milestone {
  /** Another node first asked for votes or pre-votes. */
  DETECTED,
  /** Another node was elected. */
  ELECTED,
  /** The new leader committed its first entry. */
  FIRST_COMMIT,
  /** The new leader first acknowledged a client's write. */
  FIRST_CLIENT;

  /** When it was reached, in milliseconds after the loss of the leader, or null. */
  @Nullable Double ms(Failover failover) {
    return switch (this) {
      case DETECTED -> failover.detectedMs();
      case ELECTED -> failover.electedMs();
      case FIRST_COMMIT -> failover.firstCommitMs();
      case FIRST_CLIENT -> failover.firstClientSuccessMs();
    };
  }

  /**
   * The longest wait for it after a loss. If the new leader was lost before it, the wait goes on
   * into the next failover. Null without a failover, or if the last wait has not ended.
   */
  public @Nullable Double longestMs(List<Failover> failovers) {
    Double longest = null;
    Long waitingSinceMicros = null;
    for (Failover failover : failovers) {
      long start = failover.startedAtMicros();
      long since = Objects.requireNonNullElse(waitingSinceMicros, start);
      Double ms = ms(failover);
      if (ms == null) {
        waitingSinceMicros = since;
      } else {
        waitingSinceMicros = null;
        longest = Math.max(Objects.requireNonNullElse(longest, 0.0), ms + (start - since) / 1e3);
      }
    }
    return waitingSinceMicros == null ? longest : null;
  }
}
