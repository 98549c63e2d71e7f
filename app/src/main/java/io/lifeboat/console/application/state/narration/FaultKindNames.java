package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.SiteOf;
import io.lifeboat.console.application.text.Text;
import java.util.Collection;

/** The names of a kind of fault. Their argument is the targets. */
public final class FaultKindNames {
  private FaultKindNames() {}

  /** In a sentence: "kill of n2". */
  public static Text noun(FaultKind kind, Collection<NodeId> targets) {
    return Text.of(CommandKey.FAULT.of(kind), subject(kind, targets));
  }

  /** In the list of active faults: "n2 killed". */
  public static Text label(FaultKind kind, Collection<NodeId> targets) {
    return CommandKey.ACTIVE
        .find(kind.word())
        .map(key -> Text.of(key, subject(kind, targets)))
        .orElseGet(() -> noun(kind, targets));
  }

  private static Object subject(FaultKind kind, Collection<NodeId> targets) {
    return kind == FaultKind.SITE_LOST || kind == FaultKind.SITE_CUT
        ? targets.stream()
            .filter(node -> !node.isClient())
            .findFirst()
            .<Object>map(SiteOf::new)
            .orElse(SiteMsg.A_SITE)
        : Wording.of(targets);
  }
}
