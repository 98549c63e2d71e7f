package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import java.util.HashSet;
import java.util.Set;

/** The links that are completely cut while the fault of a command is active. */
final class CutLinks {
  private CutLinks() {}

  /** The links; empty when the command cuts none, or only messages of some kinds. */
  static Set<Link> by(Command command, Set<NodeId> members) {
    return switch (command) {
      case NemesisCommand.IsolateNode c -> {
        Set<NodeId> others = new HashSet<>(members);
        others.add(NodeId.CLIENT);
        yield LinkShapes.between(Set.of(c.node()), others);
      }
      case NemesisCommand.PartitionNodes c -> LinkShapes.between(c.groupA(), c.groupB());
      case NemesisCommand.BridgeNodes c -> LinkShapes.bridge(members, c.bridge());
      case NemesisCommand.MajoritiesRing _ -> LinkShapes.majoritiesRing(members);
      case NemesisCommand.DisturbLinks c ->
          c.kinds().isEmpty() && LinkPreview.isTotalLoss(c.effect()) ? c.links() : Set.of();
      case NemesisCommand.HoldMessages c -> c.kinds().isEmpty() ? c.links() : Set.of();
      default -> Set.of();
    };
  }
}
