package io.lifeboat.cluster.refusal;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.ClusterState;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Gives a command's refusal. The console and the conductor both ask, each with what it knows. */
public final class Refusals {
  /** The cluster tries these whatever the node's state, and released scenarios may rely on it. */
  private static final Set<CommandKind> TRIED_ANYWAY =
      EnumSet.of(
          CommandKind.START_WITH_FLAGS,
          CommandKind.LOCAL_READ,
          CommandKind.SKEW_CLOCK,
          CommandKind.EXPIRE_CERTIFICATE,
          CommandKind.REPLACE_KEY);

  private Refusals() {}

  /** Empty if the cluster would try the command. */
  public static Optional<Outcome.Fail> of(Command command, ClusterState state) {
    MemberRules members = new MemberRules(state);
    NodeRules nodes = new NodeRules(state);
    LinkRules links = new LinkRules(state);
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
      case NemesisCommand.StepDown c -> nodes.requireProcess(c.node());
      case NemesisCommand.ForceElection c -> nodes.requireProcess(c.node());
      case NemesisCommand.DamageFiles c -> nodes.damageFiles(c.node(), c.evenIfLast());
      case NemesisCommand.WipeDisk c -> nodes.damageFiles(c.node(), c.evenIfLast());
      case NemesisCommand.TearStore c -> nodes.damageFiles(c.node(), c.evenIfLast());
      case NemesisCommand.DeleteWal c -> nodes.deleteLog(c.node());
      case NemesisCommand.ChangeState c -> nodes.damageState(c.node(), c.evenIfLast());
      case NemesisCommand.ApplyWrongly c -> nodes.damageState(c.node(), c.evenIfLast());

      case NemesisCommand.PartitionNodes c -> links.partition(c.groupA(), c.groupB());
      case NemesisCommand.BridgeNodes c -> links.bridge(c.bridge());
      case NemesisCommand.MajoritiesRing _ -> links.ring();
      case NemesisCommand.SplitVote _ -> links.splitVote();
      case NemesisCommand.DisturbLinks c -> links.requireValid(c.links());
      case NemesisCommand.HoldMessages c -> links.requireValid(c.links());
      case NemesisCommand.CatchMessage c -> links.intercept(c);
      default ->
          TRIED_ANYWAY.contains(CommandKind.of(command))
              ? Optional.empty()
              : ofNodeStatus(command, state);
    };
  }

  /** Whether the node has the status in which the command is meant to be used. */
  public static Optional<Outcome.Fail> ofNodeStatus(Command command, ClusterState state) {
    NodeRules nodes = new NodeRules(state);
    return firstOf(
        CommandKind.of(command).description().preconditions(),
        precondition -> nodes.require(precondition, Arguments.of(command)));
  }

  static Optional<Outcome.Fail> refuseIf(
      boolean condition, FailReason reason, Explanation explanation, Object... arguments) {
    return condition
        ? Optional.of(new Outcome.Fail(reason, explanation.of(arguments)))
        : Optional.empty();
  }

  static <T> Optional<Outcome.Fail> firstOf(
      Collection<T> items, Function<T, Optional<Outcome.Fail>> rule) {
    return items.stream().map(rule).flatMap(Optional::stream).findFirst();
  }
}
