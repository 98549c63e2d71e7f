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
 * @param kindWord tells the faults of the kind {@link FaultKind#OTHER} apart
 * @param expiresAtMicros when it reverts automatically, on the fact clock; null for never
 */
public record InjectedFault(
    String id,
    FaultKind kind,
    String kindWord,
    List<NodeId> targets,
    FaultPhase phase,
    long sinceMicros,
    @Nullable Long expiresAtMicros,
    @Nullable Phrase evidence,
    @Nullable CommandId cause) {
  public InjectedFault {
    targets = List.copyOf(targets);
  }

  /** A fault that this version does not have may do anything to its nodes. */
  public FaultDescription.Harm harm() {
    return Faults.describeActive(kindWord)
        .map(FaultDescription::harm)
        .orElse(FaultDescription.Harm.DISTURBS_NODES);
  }
}
