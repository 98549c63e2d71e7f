package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.detection.files.BackgroundScanner;
import io.lifeboat.cluster.detection.replicas.ReplicaComparison;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.membership.LeadershipTransfers;
import io.lifeboat.cluster.membership.MembershipChanges;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.membership.RollingRestart;
import io.lifeboat.cluster.membership.SiteOperations;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.cluster.nemesis.CertificateRenewal;
import io.lifeboat.cluster.nemesis.worker.WorkerOperations;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.recovery.backup.BackupService;
import io.lifeboat.cluster.recovery.repair.QuorumRecovery;
import io.lifeboat.cluster.recovery.repair.RepairService;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Calls the class that carries out an operator's command. */
record OperatorCommands(
    ClusterContext context,
    Members members,
    ClientSide clients,
    LogCommands logs,
    Recovery recovery,
    CertificateRenewal certificates,
    WorkerOperations workers,
    @Nullable ExternalParts external) {

  /** Starts and stops nodes, and changes who is a member and who leads. */
  record Members(
      NodeProcesses processes,
      RollingRestart rollingRestart,
      LeadershipTransfers transfers,
      MembershipChanges changes,
      SiteOperations sites) {}

  /** Finds damage, and brings back data or the quorum. */
  record Recovery(
      BackgroundScanner scrubbing,
      ReplicaComparison comparison,
      RepairService repairs,
      BackupService backups,
      QuorumRecovery quorum) {}

  CompletableFuture<Outcome> handle(CommandId id, OperatorCommand command) {
    return switch (command) {
      case OperatorCommand.StartNode(NodeId node) ->
          members.processes().startManually(id, context.nodeHandle(node));
      case OperatorCommand.StartWithFlags c ->
          Objects.requireNonNull(external).members().start(id, c);
      case OperatorCommand.StopNode(NodeId node) ->
          members.processes().stop(id, context.nodeHandle(node));
      case OperatorCommand.RestartNode(NodeId node, long pauseMs) ->
          members.processes().restart(id, context.nodeHandle(node), pauseMs);
      case OperatorCommand.RollingRestart(long pauseMs) ->
          members.rollingRestart().start(id, pauseMs);
      case OperatorCommand.TransferLeadership(NodeId node) ->
          members.transfers().transferTo(context.nodeHandle(node));
      case OperatorCommand.CompactLog(NodeId node) -> logs.compact(id, context.nodeHandle(node));
      case OperatorCommand.SetWorkload set -> {
        clients.workload().apply(set.settings());
        context.publish(new Fact.WorkloadChanged(set.settings()), id);
        yield Outcomes.ok();
      }
      case OperatorCommand.DeleteOldLoad() -> clients.oldLoad().delete();
      case OperatorCommand.ClientWrite c ->
          clients.requests().write(id, c.key(), c.value(), c.priority());
      case OperatorCommand.ClientRead c -> clients.requests().read(id, c.key(), c.priority());
      case OperatorCommand.FindKeys(String prefix) -> clients.values().find(prefix);
      case OperatorCommand.LocalRead(NodeId node, String key) ->
          clients.requests().readLocally(node, key);
      case OperatorCommand.AddNode c -> {
        members.sites().place(id, c.node(), c.site(), null);
        yield members.changes().add(id, c.node());
      }
      case OperatorCommand.RemoveNode(NodeId node) ->
          recovery.repairs().removals().remove(id, node);
      case OperatorCommand.ReplaceNode c -> {
        members.sites().place(id, c.with(), c.site(), c.node());
        yield recovery.repairs().removals().replace(id, c.node(), c.with());
      }
      case OperatorCommand.FenceSite(String site) -> members.sites().fence(id, site);
      case OperatorCommand.RecoverQuorum(NodeId node) ->
          recovery.quorum().recover(id, context.nodeHandle(node));
      case OperatorCommand.InspectLog inspect -> logs.inspect(id, inspect);
      case OperatorCommand.ScrubNode(NodeId node) ->
          recovery.scrubbing().scrub(id, context.nodeHandle(node));
      case OperatorCommand.InspectRecords c ->
          recovery.scrubbing().inspect(id, context.nodeHandle(c.node()), c);
      case OperatorCommand.CompareReplicas() ->
          external == null ? recovery.comparison().compare(id) : external.hashes().compare(id);
      case OperatorCommand.RebuildNode(NodeId node) ->
          recovery.repairs().rebuild(id, context.nodeHandle(node));
      case OperatorCommand.RepairRecords(NodeId node) ->
          recovery.repairs().repairRecords(id, context.nodeHandle(node));
      case OperatorCommand.RenewCertificates() -> certificates.renew(id);
      case OperatorCommand.StartWorkers c -> workers.pool().start(id, c.times());
      case OperatorCommand.SetLease c -> {
        workers.pool().setTimes(id, c.times());
        yield Outcomes.ok();
      }
      case OperatorCommand.RaiseToken() -> {
        workers.pool().raiseToken();
        yield Outcomes.ok();
      }
      case OperatorCommand.StartWorker(WorkerTarget worker) -> workers.start(id, worker);
      case OperatorCommand.ConfirmProgram() -> Outcomes.ok();
      case OperatorCommand.RemoveWorkers() -> workers.remove(id);
      case OperatorCommand.BackUp() -> recovery.backups().backUp(id);
      case OperatorCommand.VerifyBackup(String name) -> recovery.backups().verify(id, name);
      case OperatorCommand.RestoreBackup c ->
          recovery.backups().restore(id, c.name(), c.replacesData());
    };
  }
}
