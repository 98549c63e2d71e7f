package io.lifeboat.cluster.refusal;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.refusal.rules.MemberRules;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import io.lifeboat.cluster.refusal.rules.SiteRules;
import io.lifeboat.cluster.refusal.rules.WorkerRules;
import java.util.Optional;

/** Gives a command's refusal. The console and the conductor both ask, each with what it knows. */
public final class Refusals {
  private Refusals() {}

  /** Empty if the cluster would try the command. */
  public static Optional<Outcome.Fail> of(Command command, ClusterState state) {
    return bySites(command, new SiteRules(state))
        .or(() -> new WorkerRules(state.workers()).refusal(command))
        .or(() -> byNodes(command, state));
  }

  private static Optional<Outcome.Fail> bySites(Command command, SiteRules sites) {
    return switch (command) {
      case OperatorCommand.FenceSite c -> sites.fence(c.site());
      case OperatorCommand.AddNode c -> sites.requireRoom(c.node(), c.site(), null);
      case OperatorCommand.ReplaceNode c -> sites.requireRoom(c.with(), c.site(), c.node());
      case OperatorCommand.RemoveNode _ -> Optional.empty();
      default ->
          sites.state().system().hasSites()
                  && CommandType.of(command).description().targets().isNode()
              ? sites.requireReachable(Arguments.of(command).node())
              : Optional.empty();
    };
  }

  private static Optional<Outcome.Fail> byNodes(Command command, ClusterState state) {
    NodeRules nodes = new NodeRules(state);
    MemberRules members = new MemberRules(state, nodes);
    return switch (command) {
      case OperatorCommand.AddNode c -> members.add(c.node());
      case OperatorCommand.RemoveNode c -> members.remove(c.node());
      case OperatorCommand.ReplaceNode c -> members.replace(c.node(), c.with());
      case OperatorCommand.RebuildNode c -> members.rebuild(c.node());
      case OperatorCommand.RecoverQuorum c -> members.recover(c.node());

      case OperatorCommand.StopNode c -> nodes.requireRunningAndIdle(c.node());
      case OperatorCommand.RestartNode c -> nodes.requireRunningAndIdle(c.node());
      case OperatorCommand.CompactLog c -> nodes.requireRunningAndIdle(c.node());
      case OperatorCommand.RollingRestart _ -> nodes.rollingRestart();
      case OperatorCommand.TransferLeadership c -> nodes.transfer(c.node());
      case OperatorCommand.RepairRecords c -> nodes.repairRecords(c.node());
      case OperatorCommand.InspectLog c -> nodes.requireProcess(c.node());
      // The cluster tries these whatever the node's state, and released scenarios may rely on it.
      case OperatorCommand.StartWithFlags _, OperatorCommand.LocalRead _ -> Optional.empty();
      case NemesisCommand.Inject c -> Faults.of(c).flatMap(fault -> fault.refusal(c, nodes));
      default -> nodes.requireStatus(command);
    };
  }
}
