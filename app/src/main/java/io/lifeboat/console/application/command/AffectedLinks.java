package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import java.util.HashSet;
import java.util.Set;

/** The links on which the fault of a command acts. */
public final class AffectedLinks {
  private AffectedLinks() {}

  /** The links on which it disturbs any message. */
  public static Set<Link> of(Command command, Set<NodeId> members) {
    return switch (command) {
      case NemesisCommand.IsolateNode c -> {
        Set<NodeId> others = new HashSet<>(members);
        others.add(NodeId.CLIENT);
        yield LinkShapes.between(Set.of(c.node()), others);
      }
      case NemesisCommand.PartitionNodes c -> LinkShapes.between(c.groupA(), c.groupB());
      case NemesisCommand.BridgeNodes c -> LinkShapes.bridge(members, c.bridge());
      case NemesisCommand.MajoritiesRing _ -> LinkShapes.majoritiesRing(members);
      case NemesisCommand.DisturbLinks c -> c.links();
      case NemesisCommand.HoldMessages c -> c.links();
      case NemesisCommand.CatchMessage c -> Set.of(new Link(c.from(), c.to()));
      case NemesisCommand.SlowClient _ -> LinkShapes.between(Set.of(NodeId.CLIENT), members);
      default -> Set.of();
    };
  }

  /** The links that it cuts completely, and not only for some messages. */
  static Set<Link> cutBy(Command command, Set<NodeId> members) {
    boolean cutsAll =
        switch (command) {
          case NemesisCommand.DisturbLinks c ->
              c.kinds().isEmpty() && LinkPreview.isTotalLoss(c.effect());
          case NemesisCommand.HoldMessages c -> c.kinds().isEmpty();
          default -> CommandType.of(command).description().effect() != Description.Effect.NONE;
        };
    return cutsAll ? of(command, members) : Set.of();
  }
}
