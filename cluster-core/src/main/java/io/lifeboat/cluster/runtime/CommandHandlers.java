package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.filescan.BackgroundScanner;
import io.lifeboat.cluster.membership.LeadershipTransfers;
import io.lifeboat.cluster.membership.MembershipChanges;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.membership.RollingRestart;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.ConnectionFaults;
import io.lifeboat.cluster.nemesis.DiskFaults;
import io.lifeboat.cluster.nemesis.FaultLifecycle;
import io.lifeboat.cluster.nemesis.FileFaults;
import io.lifeboat.cluster.nemesis.IdentityFaults;
import io.lifeboat.cluster.nemesis.LeadershipFaults;
import io.lifeboat.cluster.nemesis.LinkFaults;
import io.lifeboat.cluster.nemesis.LoadFaults;
import io.lifeboat.cluster.nemesis.MachineFaults;
import io.lifeboat.cluster.nemesis.NewMemberFault;
import io.lifeboat.cluster.nemesis.ProcessFaults;
import io.lifeboat.cluster.nemesis.StateFaults;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.SilentProcessMonitor;
import io.lifeboat.cluster.recovery.BackupService;
import io.lifeboat.cluster.recovery.QuorumRecovery;
import io.lifeboat.cluster.recovery.RepairService;
import io.lifeboat.cluster.recovery.ReplicaComparison;
import io.lifeboat.cluster.workload.WorkloadGenerator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Calls the class that carries out a command. The compiler reports an error here when a new command
 * is missing.
 */
record CommandHandlers(
    ClusterContext context,
    NodeProcesses processes,
    RollingRestart rollingRestart,
    LeadershipTransfers transfers,
    LogCommands logs,
    WorkloadGenerator workload,
    ClientRequests clients,
    ValueSampler values,
    MembershipChanges membership,
    BackgroundScanner scrubbing,
    ReplicaComparison comparison,
    RepairService repairs,
    BackupService backups,
    QuorumRecovery quorum,
    FaultLifecycle faults,
    LinkFaults links,
    ProcessFaults processFaults,
    NewMemberFault newMember,
    LeadershipFaults leadership,
    LoadFaults load,
    FileFaults fileFaults,
    StateFaults stateFaults,
    DiskFaults disks,
    ConnectionFaults connections,
    MachineFaults machines,
    IdentityFaults identities,
    SwitchCommands switches,
    SilentProcessMonitor silent,
    @Nullable ExternalParts external) {

  CompletableFuture<Outcome> handle(CommandId id, Command command) {
    Optional<Explanation> missing =
        NotOffered.by(context.config.engine(), context.config.hosting().placement(), command);
    if (missing.isPresent()) {
      return Outcomes.fail(FailReason.WRONG_STATE, missing.get());
    }
    Optional<Parameter> outOfRange = CommandKind.findOutOfRange(command);
    if (outOfRange.isPresent()) {
      return CompletableFuture.completedFuture(
          new Outcome.Fail(FailReason.BAD_ARGUMENT, outOfRange.get().rangeError()));
    }
    return switch (command) {
      // These ask later: after a wait, or after a more exact reason of their own.
      case OperatorCommand.RebuildNode _,
          OperatorCommand.RemoveNode _,
          OperatorCommand.ReplaceNode _,
          OperatorCommand.RollingRestart _ ->
          dispatch(id, command);
      default -> context.unlessRefused(command, () -> dispatch(id, command));
    };
  }

  private CompletableFuture<Outcome> dispatch(CommandId id, Command command) {
    return switch (command) {
      case OperatorCommand operator -> handleOperatorCommand(id, operator);
      case NemesisCommand nemesis -> injectOrRevert(id, nemesis);
      case SwitchCommand turn -> switches.set(id, turn);
      case LogbookCommand _ -> CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
    };
  }

  private CompletableFuture<Outcome> handleOperatorCommand(CommandId id, OperatorCommand command) {
    return switch (command) {
      case OperatorCommand.StartNode(NodeId node) ->
          processes.startManually(id, context.nodeHandle(node));
      case OperatorCommand.StartWithFlags c ->
          Objects.requireNonNull(external).members().start(id, c);
      case OperatorCommand.StopNode(NodeId node) -> processes.stop(id, context.nodeHandle(node));
      case OperatorCommand.RestartNode(NodeId node, long pauseMs) ->
          processes.restart(id, context.nodeHandle(node), pauseMs);
      case OperatorCommand.RollingRestart(long pauseMs) -> rollingRestart.start(id, pauseMs);
      case OperatorCommand.TransferLeadership(NodeId node) ->
          transfers.transferTo(context.nodeHandle(node));
      case OperatorCommand.CompactLog(NodeId node) -> logs.compact(id, context.nodeHandle(node));
      case OperatorCommand.SetWorkload set -> {
        workload.apply(set.settings());
        context.publish(new Fact.WorkloadChanged(set.settings()), id);
        yield Outcomes.ok();
      }
      case OperatorCommand.ClientWrite c -> clients.write(id, c.key(), c.value(), c.priority());
      case OperatorCommand.ClientRead c -> clients.read(id, c.key(), c.priority());
      case OperatorCommand.FindKeys(String prefix) -> values.find(prefix);
      case OperatorCommand.LocalRead(NodeId node, String key) -> clients.readLocally(node, key);
      case OperatorCommand.AddNode(NodeId node) -> membership.add(id, node);
      case OperatorCommand.RemoveNode(NodeId node) -> repairs.removals().remove(id, node);
      case OperatorCommand.ReplaceNode(NodeId node, NodeId with) ->
          repairs.removals().replace(id, node, with);
      case OperatorCommand.RecoverQuorum(NodeId node) ->
          quorum.recover(id, context.nodeHandle(node));
      case OperatorCommand.InspectLog inspect -> logs.inspect(id, inspect);
      case OperatorCommand.ScrubNode(NodeId node) -> scrubbing.scrub(id, context.nodeHandle(node));
      case OperatorCommand.InspectRecords c ->
          scrubbing.inspect(id, context.nodeHandle(c.node()), c);
      case OperatorCommand.CompareReplicas() ->
          external == null ? comparison.compare(id) : external.hashes().compare(id);
      case OperatorCommand.RebuildNode(NodeId node) ->
          repairs.rebuild(id, context.nodeHandle(node));
      case OperatorCommand.RepairRecords(NodeId node) ->
          repairs.repairRecords(id, context.nodeHandle(node));
      case OperatorCommand.RenewCertificates() -> identities.renew(id);
      case OperatorCommand.BackUp() -> backups.backUp(id);
      case OperatorCommand.VerifyBackup(String name) -> backups.verify(id, name);
      case OperatorCommand.RestoreBackup c -> backups.restore(id, c.name(), c.replacesData());
    };
  }

  private CompletableFuture<Outcome> injectOrRevert(CommandId id, NemesisCommand command) {
    return switch (command) {
      case NemesisCommand.KillNode c ->
          processFaults.kill(id, context.nodeHandle(c.node()), c.durationMs());
      case NemesisCommand.KillNewMember(long durationMs) -> newMember.prepare(id, durationMs);
      case NemesisCommand.FreezeNode c ->
          processFaults.freeze(id, context.nodeHandle(c.node()), c.durationMs());
      case NemesisCommand.UnfreezeNode(NodeId node) ->
          faults.revertAll(
              id, context.nodeHandle(node).node(), FaultKind.FREEZE, Explanation.NOT_FROZEN);
      case NemesisCommand.IsolateNode c -> links.isolate(id, c.node(), c.durationMs());
      case NemesisCommand.RejoinNode(NodeId node) ->
          faults.revertAll(
              id, context.nodeHandle(node).node(), FaultKind.ISOLATE, Explanation.NOT_ISOLATED);
      case NemesisCommand.PartitionNodes c -> links.partition(id, c);
      case NemesisCommand.BridgeNodes c -> links.bridge(id, c.bridge(), c.durationMs());
      case NemesisCommand.MajoritiesRing c -> links.majoritiesRing(id, c.durationMs());
      case NemesisCommand.DisturbLinks c -> links.disturb(id, c);
      case NemesisCommand.HoldMessages c -> links.hold(id, c);
      case NemesisCommand.CatchMessage c -> links.interceptNext(id, c);
      case NemesisCommand.ActOnMessage(long message, MessageAction action) ->
          links.applyMessageAction(id, message, action);
      case NemesisCommand.StepDown c -> leadership.stepDown(id, context.nodeHandle(c.node()));
      case NemesisCommand.ForceElection c ->
          leadership.forceElection(id, context.nodeHandle(c.node()));
      case NemesisCommand.SplitVote c -> leadership.splitVote(id, c.durationMs());
      case NemesisCommand.FlapLeader c -> leadership.flap(id, c.periodMs(), c.durationMs());
      case NemesisCommand.LoadBurst c -> load.burst(id, c);
      case NemesisCommand.Overload c -> load.overload(id, c);
      case NemesisCommand.SlowClient c -> links.slowClient(id, c);
      case NemesisCommand.HotKey c -> load.hotKey(id, c);
      case NemesisCommand.DamageFiles c -> fileFaults.damage(id, context.nodeHandle(c.node()), c);
      case NemesisCommand.SlowDisk c -> disks.slowDown(id, context.nodeHandle(c.node()), c);
      case NemesisCommand.WipeDisk c -> disks.wipe(id, context.nodeHandle(c.node()), c);
      case NemesisCommand.ChangeState c -> {
        values.onUsedByHand(c.key());
        yield stateFaults.change(
            id, context.nodeHandle(c.node()), c, value -> clients.write(id, c.key(), value, null));
      }
      case NemesisCommand.ApplyWrongly c ->
          stateFaults.corruptNextWrite(id, context.nodeHandle(c.node()), c);
      case NemesisCommand.CauseHazard c ->
          switch (c.hazard()) {
            case LOSE_HOST -> machines.loseHost(id, context.nodeHandle(c.node()), c.durationMs());
            case EXHAUST_MEMORY, FILL_DISK ->
                machines.exhaustResource(
                    id, context.nodeHandle(c.node()), c.hazard().fault(), c.durationMs());
            case REFUSE_CONNECTIONS ->
                connections.refuse(id, context.nodeHandle(c.node()), c.durationMs());
            case CORRUPT_STORE ->
                Objects.requireNonNull(external).stores().corrupt(id, context.nodeHandle(c.node()));
            case SMALL_QUOTA ->
                Objects.requireNonNull(external)
                    .quotas()
                    .inject(id, context.nodeHandle(c.node()), c.durationMs());
            case SKEW_CLOCK, EXPIRE_CERTIFICATE, REPLACE_KEY, STRANGER -> identities.inject(id, c);
          };
      case NemesisCommand.RevertFault(String fault) -> faults.revert(fault, id);
      case NemesisCommand.HealAll(String reason) -> {
        silent.resumeAll();
        newMember.cancel();
        yield faults.healAll(id, reason);
      }
      case NemesisCommand.RearmFaults() -> faults.unlock(id);
    };
  }
}
