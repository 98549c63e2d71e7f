package io.lifeboat.console.application.state.timeline;

import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One fault from its injection to its end.
 *
 * @param id the id of the fault ("f3")
 * @param phases all phases so far, in order
 */
public record FaultSpan(String id, FaultKind kind, List<NodeId> targets, List<PhaseChange> phases) {

  public FaultSpan {
    targets = List.copyOf(targets);
    phases = List.copyOf(phases);
  }

  /** A phase, with the sequence number of its fact. */
  public record PhaseChange(FaultPhase phase, long atMicros, long sequence) {}

  public long fromMicros() {
    return phases.getFirst().atMicros();
  }

  /** When the current phase started. */
  public long phaseStartMicros() {
    return phases.getLast().atMicros();
  }

  public FaultPhase phase() {
    return phases.getLast().phase();
  }

  /** When the fault ended, or null while it is active. */
  public @Nullable Long toMicros() {
    return phase().isActive() ? null : (Long) phaseStartMicros();
  }

  FaultSpan withPhase(PhaseChange change) {
    List<PhaseChange> next = new ArrayList<>(phases);
    next.add(change);
    return new FaultSpan(id, kind, targets, next);
  }
}
