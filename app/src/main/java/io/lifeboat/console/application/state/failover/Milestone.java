package io.lifeboat.console.application.state.failover;

import io.lifeboat.cluster.model.Failover;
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
}
