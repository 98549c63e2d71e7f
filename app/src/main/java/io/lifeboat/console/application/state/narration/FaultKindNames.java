package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Collection;

/** The names of a kind of fault. Their argument is the targets. */
public final class FaultKindNames {
  private FaultKindNames() {}

  /** In a sentence: "kill of n2". A recording may name a fault that this version does not have. */
  public static Text noun(String kindWord, Collection<NodeId> targets) {
    return CommandKey.FAULT
        .find(kindWord)
        .map(key -> Text.of(key, Wording.of(targets)))
        .orElseGet(() -> Text.of(CommandMsg.UNKNOWN_FAULT, Wording.of(targets), kindWord));
  }

  /** In the list of active faults: "n2 killed". */
  public static Text label(String kindWord, Collection<NodeId> targets) {
    return CommandKey.ACTIVE
        .find(kindWord)
        .map(key -> Text.of(key, Wording.of(targets)))
        .orElseGet(() -> noun(kindWord, targets));
  }
}
