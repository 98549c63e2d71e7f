package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A malfunction that has started, according to the facts.
 *
 * @param named those of its nodes that correct diagnoses have named so far
 * @param nearMissMicros when a diagnosis first came close; null until then
 * @param diagnosedMicros when the trainee diagnosed it correctly; null until then
 * @param withdrawnMicros since when it is not asked for, because an election hid it; or null
 */
public record StartedMalfunction(
    MalfunctionKind kind,
    List<NodeId> nodes,
    long atMicros,
    Set<NodeId> named,
    @Nullable Long nearMissMicros,
    @Nullable Long diagnosedMicros,
    @Nullable Long withdrawnMicros) {

  public StartedMalfunction {
    nodes = List.copyOf(nodes);
    named = ImmutableSet.copyOf(named);
  }

  static StartedMalfunction at(long micros, MalfunctionKind kind, List<NodeId> nodes) {
    return new StartedMalfunction(kind, nodes, micros, Set.of(), null, null, null);
  }

  /** Whether its nodes are the two ends of a link. */
  public boolean isOnOneLink() {
    return kind.isOnLink() && nodes.size() == 2;
  }

  /** Whether a diagnosis was right or close by then. */
  boolean wasApproachedBy(long micros) {
    return Stream.of(nearMissMicros, settledMicros()).anyMatch(at -> at != null && at <= micros);
  }

  /** Since when it needs no further diagnosis, or null. */
  public @Nullable Long settledMicros() {
    return withdrawnMicros == null ? diagnosedMicros : withdrawnMicros;
  }

  StartedMalfunction withdrawnAt(long micros) {
    return new StartedMalfunction(
        kind, nodes, atMicros, named, nearMissMicros, diagnosedMicros, micros);
  }

  StartedMalfunction withDiagnosisAt(long micros) {
    return diagnosedMicros != null
        ? this
        : new StartedMalfunction(
            kind, nodes, atMicros, named, nearMissMicros, micros, withdrawnMicros);
  }

  StartedMalfunction withNearMissAt(long micros, List<NodeId> rightNodes) {
    Set<NodeId> all = new HashSet<>(named);
    all.addAll(rightNodes);
    long first = Objects.requireNonNullElse(nearMissMicros, micros);
    return new StartedMalfunction(
        kind, nodes, atMicros, all, first, diagnosedMicros, withdrawnMicros);
  }
}
