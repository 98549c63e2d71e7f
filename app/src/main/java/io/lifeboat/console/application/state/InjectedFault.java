package io.lifeboat.console.application.state;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fault.FaultDescription;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An active fault.
 *
 * @param expiresAtMicros when it reverts automatically, on the fact clock; null for never
 */
public record InjectedFault(
    String id,
    FaultKind kind,
    List<NodeId> targets,
    FaultPhase phase,
    long sinceMicros,
    @Nullable Long expiresAtMicros,
    @Nullable Phrase evidence,
    @Nullable CommandId cause) {
  public InjectedFault {
    targets = List.copyOf(targets);
  }

  public FaultDescription.Harm harm() {
    return Faults.describeActive(kind).harm();
  }
}
