package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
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
import io.lifeboat.cluster.node.SilentProcessMonitor;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Calls the class that injects or reverts a fault. */
record NemesisCommands(
    ClusterContext context,
    FaultLifecycle faults,
    Nodes nodes,
    Network network,
    Storage storage,
    LeadershipFaults leadership,
    LoadFaults load,
    ClientSide clients,
    @Nullable ExternalParts external) {

  /** The faults of processes and their machines. */
  record Nodes(
      ProcessFaults processes,
      NewMemberFault newMember,
      MachineFaults machines,
      SilentProcessMonitor silent) {}

  /** The faults that keep nodes from reaching or trusting each other. */
  record Network(LinkFaults links, ConnectionFaults connections, IdentityFaults identities) {}

  /** The faults of what a node stores, on its disk or in memory. */
  record Storage(FileFaults files, StateFaults state, DiskFaults disks) {}

  CompletableFuture<Outcome> handle(CommandId id, NemesisCommand command) {
    return switch (command) {
      case NemesisCommand.KillNode c ->
          nodes.processes().kill(id, context.nodeHandle(c.node()), c.durationMs());
      case NemesisCommand.KillNewMember(long durationMs) ->
          nodes.newMember().prepare(id, durationMs);
      case NemesisCommand.FreezeNode c ->
          nodes.processes().freeze(id, context.nodeHandle(c.node()), c.durationMs());
      case NemesisCommand.UnfreezeNode(NodeId node) ->
          faults.revertAll(
              id, context.nodeHandle(node).node(), FaultKind.FREEZE, Explanation.NOT_FROZEN);
      case NemesisCommand.IsolateNode c -> network.links().isolate(id, c.node(), c.durationMs());
      case NemesisCommand.RejoinNode(NodeId node) ->
          faults.revertAll(
              id, context.nodeHandle(node).node(), FaultKind.ISOLATE, Explanation.NOT_ISOLATED);
      case NemesisCommand.PartitionNodes c -> network.links().partition(id, c);
      case NemesisCommand.BridgeNodes c -> network.links().bridge(id, c.bridge(), c.durationMs());
      case NemesisCommand.MajoritiesRing c -> network.links().majoritiesRing(id, c.durationMs());
      case NemesisCommand.DisturbLinks c -> network.links().disturb(id, c);
      case NemesisCommand.HoldMessages c -> network.links().hold(id, c);
      case NemesisCommand.CatchMessage c -> network.links().interceptNext(id, c);
      case NemesisCommand.ActOnMessage(long message, MessageAction action) ->
          network.links().applyMessageAction(id, message, action);
      case NemesisCommand.StepDown c -> leadership.stepDown(id, context.nodeHandle(c.node()));
      case NemesisCommand.ForceElection c ->
          leadership.forceElection(id, context.nodeHandle(c.node()));
      case NemesisCommand.SplitVote c -> leadership.splitVote(id, c.durationMs());
      case NemesisCommand.FlapLeader c -> leadership.flap(id, c.periodMs(), c.durationMs());
      case NemesisCommand.LoadBurst c -> load.burst(id, c);
      case NemesisCommand.Overload c -> load.overload(id, c);
      case NemesisCommand.SlowClient c -> network.links().slowClient(id, c);
      case NemesisCommand.HotKey c -> load.hotKey(id, c);
      case NemesisCommand.DamageFiles c ->
          storage.files().damage(id, context.nodeHandle(c.node()), c);
      case NemesisCommand.SlowDisk c ->
          storage.disks().slowDown(id, context.nodeHandle(c.node()), c);
      case NemesisCommand.WipeDisk c -> storage.disks().wipe(id, context.nodeHandle(c.node()), c);
      case NemesisCommand.StarveHost c -> Objects.requireNonNull(external).hosts().starve(id, c);
      case NemesisCommand.TearStore c ->
          Objects.requireNonNull(external).stores().tear(id, context.nodeHandle(c.node()));
      case NemesisCommand.DeleteWal c ->
          Objects.requireNonNull(external).stores().deleteLog(id, c.node());
      case NemesisCommand.GrowStore c -> Objects.requireNonNull(external).stores().grow(id, c);
      case NemesisCommand.ChangeState c -> {
        clients.values().onUsedByHand(c.key());
        yield storage
            .state()
            .change(
                id,
                context.nodeHandle(c.node()),
                c,
                value -> clients.requests().write(id, c.key(), value, null));
      }
      case NemesisCommand.ApplyWrongly c ->
          storage.state().corruptNextWrite(id, context.nodeHandle(c.node()), c);
      case NemesisCommand.CauseHazard c ->
          switch (c.hazard()) {
            case LOSE_HOST ->
                nodes.machines().loseHost(id, context.nodeHandle(c.node()), c.durationMs());
            case EXHAUST_MEMORY, FILL_DISK ->
                nodes
                    .machines()
                    .exhaustResource(
                        id, context.nodeHandle(c.node()), c.hazard().fault(), c.durationMs());
            case REFUSE_CONNECTIONS ->
                network.connections().refuse(id, context.nodeHandle(c.node()), c.durationMs());
            case CORRUPT_STORE ->
                Objects.requireNonNull(external).stores().corrupt(id, context.nodeHandle(c.node()));
            case SMALL_QUOTA ->
                Objects.requireNonNull(external)
                    .quotas()
                    .inject(id, context.nodeHandle(c.node()), c.durationMs());
            case EXPIRE_CERTIFICATE ->
                external == null
                    ? network.identities().inject(id, c)
                    : external.hosts().expireCertificate(id, c);
            case SKEW_CLOCK, REPLACE_KEY, STRANGER -> network.identities().inject(id, c);
          };
      case NemesisCommand.RevertFault(String fault) -> faults.revert(fault, id);
      case NemesisCommand.HealAll(String reason) -> {
        nodes.silent().resumeAll();
        nodes.newMember().cancel();
        yield faults.healAll(id, reason);
      }
      case NemesisCommand.RearmFaults() -> faults.unlock(id);
    };
  }
}
