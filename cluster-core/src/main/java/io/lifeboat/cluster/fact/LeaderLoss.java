package io.lifeboat.cluster.fact;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.model.NodeId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The loss of a leader for which no successor has been elected yet.
 *
 * @param transfer the command, when a leadership transfer was requested
 * @param irrevocable whether it cannot continue in its term, because its process ended or it
 *     stepped down
 * @param healedAtMicros since when it seems to lead again, or null
 * @param askedBefore the nodes that had already asked for votes, and so cannot prove this loss
 */
record LeaderLoss(
    @Nullable CommandId transfer,
    boolean irrevocable,
    @Nullable Long healedAtMicros,
    Set<NodeId> askedBefore) {

  boolean isTransfer() {
    return transfer != null;
  }

  LeaderLoss asIrrevocable() {
    return new LeaderLoss(transfer, true, null, askedBefore);
  }

  LeaderLoss withHealedAt(long at) {
    return new LeaderLoss(transfer, irrevocable, at, askedBefore);
  }

  /** Whether the loss was healed so long ago that an election now must have another cause. */
  boolean isStale(long at, long settleMicros) {
    return healedAtMicros != null && at - healedAtMicros > settleMicros;
  }
}
