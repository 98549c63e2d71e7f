package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks a sentence that says how many nodes the cluster can lose. */
public final class PromisedReserve {
  private static final Set<AlarmKind> LAGS =
      Set.of(AlarmKind.REPLICA_LAGGING, AlarmKind.SLOW_DISK, AlarmKind.DISK_FULL);
  private static final Set<FaultKind> SLOWS =
      Set.of(FaultKind.SLOW_DISK, FaultKind.STARVED_HOST, FaultKind.CONNECTIONS);

  private PromisedReserve() {}

  /** It is never more than the quorum's margin, and less only while a node or link is slow. */
  public static boolean isTrue(long nodes, @Nullable Integer margin, ConsoleState state) {
    return margin != null && (nodes == margin || (nodes < margin && isAnythingSlow(state)));
  }

  private static boolean isAnythingSlow(ConsoleState state) {
    Topology topology = state.topology();
    return Stream.concat(state.alarms().active().stream(), state.alarms().shelved().stream())
            .anyMatch(alarm -> alarm.clearedMicros() == null && LAGS.contains(alarm.key().kind()))
        || state.faults().stream().anyMatch(fault -> SLOWS.contains(fault.kind()))
        || topology.running().stream()
            .filter(topology::canReachQuorum)
            .anyMatch(node -> !topology.isLinked(NodeId.CLIENT, node))
        || state.links().known().values().stream()
            .anyMatch(
                link -> !link.disturbances().isEmpty() && !topology.cut().contains(link.link()));
  }
}
