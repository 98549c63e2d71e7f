package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Text;
import java.util.Collection;

/** The names of a kind of fault. Their argument is the targets. */
public final class FaultKindNames {
  private FaultKindNames() {}

  /** In a sentence: "kill of n2". */
  public static Text noun(FaultKind kind, Collection<NodeId> targets) {
    return Text.of(CommandKey.FAULT.of(kind), Wording.of(targets));
  }

  /** In the list of active faults: "n2 killed". */
  public static Text label(FaultKind kind, Collection<NodeId> targets) {
    return CommandKey.ACTIVE
        .find(kind.word())
        .map(key -> Text.of(key, Wording.of(targets)))
        .orElseGet(() -> noun(kind, targets));
  }
}
