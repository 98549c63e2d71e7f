package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.detection.files.BackgroundScanner;
import io.lifeboat.cluster.detection.files.ScanFindings;
import io.lifeboat.cluster.detection.replicas.ReplicaArbiter;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.membership.MembershipChanges;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.nemesis.DamagedReplicas;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.datadir.ReplacedFiles;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Repairs replicas, one at a time: single records where that is provably safe ({@link
 * RecordRepairer}), or the whole replica, which leaves the cluster, loses its files and joins again
 * as a learner. It starts only if its {@link RepairPreconditions} hold, and keeps the files that it
 * replaces. Runs on the conductor's thread, except for work with files.
 */
public final class RepairService {
  private static final long VOTE_POLL_MS = 100;

  private final ClusterContext context;
  private final MembershipChanges membership;
  private final NodeProcesses processes;
  private final BackgroundScanner scanner;
  private final ScanFindings findings;
  private final DamagedReplicas injected;
  private final ReplicaArbiter arbiter;
  private final StateCopyGuard guard;
  private final RepairPreconditions preconditions;
  private final RemovalGuard removals;
  private final Map<NodeId, Long> outvotedMicros = new ConcurrentHashMap<>();

  private final Map<NodeId, Long> suspects = new ConcurrentHashMap<>();

  /** The command of each node's latest repair. An earlier one no longer reports. */
  private final Map<NodeId, CommandId> latest = new ConcurrentHashMap<>();

  private @Nullable NodeId underWay;

  public RepairService(
      ClusterContext context,
      MembershipChanges membership,
      NodeProcesses processes,
      BackgroundScanner scanner,
      ScanFindings findings,
      DamagedReplicas injected,
      ReplicaArbiter arbiter,
      StateCopyGuard guard) {
    this.context = context;
    this.membership = membership;
    this.processes = processes;
    this.scanner = scanner;
    this.findings = findings;
    this.injected = injected;
    this.arbiter = arbiter;
    this.guard = guard;
    this.preconditions = new RepairPreconditions(context, arbiter);
    this.removals = new RemovalGuard(context, membership, scanner, findings, injected, arbiter);
  }

  public RemovalGuard removals() {
    return removals;
  }

  private CompletableFuture<Outcome> rejectAsBusy() {
    return Outcomes.fail(
        FailReason.WRONG_STATE, Explanation.REPAIR_IN_PROGRESS, String.valueOf(underWay));
  }

  private void publishPhase(
      NodeHandle handle,
      RepairKind kind,
      RepairPhase phase,
      Phrase detail,
      CommandId id,
      @Nullable Long found) {
    if (phase == RepairPhase.STARTED) {
      latest.put(handle.node(), id);
    } else if (!id.equals(latest.get(handle.node()))) {
      return;
    }
    if (phase == RepairPhase.COMPLETED) {
      guard.confirmRepair();
    }
    context.publish(new Fact.RepairChanged(handle.node(), kind, phase, detail, found), id);
  }

  /** When the node's damage was found; null when no damage is known. */
  private @Nullable Long foundMicros(NodeId node) {
    Long suspected = suspects.getOrDefault(node, outvotedMicros.get(node));
    return findings.damage(node).map(ScanFindings.Damage::foundMicros).orElse(suspected);
  }

  /** Runs one repair from its first fact to its last. No other repair runs meanwhile. */
  private CompletableFuture<Outcome> trackRepair(
      CommandId id,
      NodeHandle handle,
      RepairKind kind,
      CompletableFuture<Outcome> repair,
      @Nullable Long found) {
    return repair.handleAsync(
        (outcome, error) -> {
          Outcome end = error == null ? outcome : new Outcome.Info(Outcomes.reasonOf(error));
          underWay = null;
          boolean done = end instanceof Outcome.Ok;
          publishPhase(
              handle,
              kind,
              done ? RepairPhase.COMPLETED : RepairPhase.FAILED,
              end.explanation(),
              id,
              found);
          return end;
        },
        context::run);
  }

  // Rebuild

  /** Rebuilds a node at an operator's request. */
  public CompletableFuture<Outcome> rebuild(CommandId id, NodeHandle handle) {
    return awaitLeader(context.config.electionTimeoutMs())
        .thenCompose(led -> guard.settle())
        .thenCompose(settled -> removals.scanOthers(handle.node()))
        .thenCompose(scanned -> startRebuild(id, handle, injected.isStateDamaged(handle.node())));
  }

  /** A transfer of leadership leaves the cluster without a leader for a few milliseconds. */
  private CompletableFuture<Void> awaitLeader(long limitMs) {
    return context.waitUntil(
        () -> context.leader().isPresent() || !context.topology().hasQuorum(), limitMs);
  }

  CompletableFuture<Outcome> startRebuild(CommandId id, NodeHandle handle) {
    return startRebuild(id, handle, false);
  }

  /**
   * @param undoesFault whether the node's state was damaged on purpose, which ends a dispute
   */
  private CompletableFuture<Outcome> startRebuild(
      CommandId id, NodeHandle handle, boolean undoesFault) {
    if (underWay != null) {
      return rejectAsBusy();
    }
    boolean endsDispute = undoesFault && arbiter.disputed().contains(handle.node());
    Optional<Phrase> risk =
        endsDispute ? Optional.empty() : preconditions.riskToData(handle.node());
    if (risk.isPresent()) {
      return Outcomes.fail(FailReason.UNSAFE, risk.get());
    }
    Optional<Outcome.Fail> refused =
        context.refusal(new OperatorCommand.RebuildNode(handle.node()));
    if (refused.isPresent()) {
      return CompletableFuture.completedFuture(refused.get());
    }
    Outcome stillNeeded = removals.refusal(handle.node());
    if (stillNeeded != null) {
      return CompletableFuture.completedFuture(stillNeeded);
    }
    Optional<Phrase> obstacle = preconditions.obstacleToRejoining(handle.node());
    if (obstacle.isPresent()) {
      return Outcomes.fail(FailReason.UNSAFE, obstacle.get());
    }
    if (endsDispute) {
      // No other wrong replica may become the source of the repair.
      arbiter.disputed().stream().filter(injected::isStateDamaged).forEach(arbiter::decideAgainst);
      guard.tick();
    }
    Long found = foundMicros(handle.node());
    underWay = handle.node();
    Phrase reason =
        findings
            .damage(handle.node())
            .map(damage -> ScanFindings.refusalReason(damage.scan()))
            .orElse(Phrase.EMPTY);
    publishPhase(handle, RepairKind.REBUILD, RepairPhase.STARTED, reason, id, found);
    if (context.engine.has(Engine.Capability.STATE_COPY)) {
      return rebuildInPlace(id, handle, found);
    }
    CompletableFuture<Outcome> rebuilt =
        membership
            .remove(id, handle.node(), () -> joinAsNewMember(id, handle, found, true))
            .thenCompose(removed ->
                removed instanceof Outcome.Ok
                    ? joinAsNewMember(id, handle, found, false)
                    : CompletableFuture.completedFuture(removed));
    return trackRepair(id, handle, RepairKind.REBUILD, rebuilt, found);
  }

  private CompletableFuture<Outcome> rebuildInPlace(
      CommandId id, NodeHandle handle, @Nullable Long found) {
    CompletableFuture<Phrase> written = new CompletableFuture<>();
    var copy = new StateCopyRebuild(context, processes, this::forgetDamage, written::complete);
    return trackRepair(id, handle, RepairKind.REBUILD, copy.rebuild(id, handle), found)
        .thenApply(outcome -> {
          if (!(outcome instanceof Outcome.Ok) && written.isDone()) {
            completeOnceVoting(id, handle, written.resultNow(), found);
          }
          return outcome;
        });
  }

  private void completeOnceVoting(
      CommandId id, NodeHandle handle, Phrase detail, @Nullable Long found) {
    if (StateCopyRebuild.isActiveVoter(handle) && !isKnownDamaged(handle.node())) {
      publishPhase(handle, RepairKind.REBUILD, RepairPhase.COMPLETED, detail, id, found);
    } else if (id.equals(latest.get(handle.node()))) {
      context.schedule(VOTE_POLL_MS, () -> completeOnceVoting(id, handle, detail, found));
    }
  }

  private void forgetDamage(NodeId node) {
    findings.clearDamage(node);
    injected.markStateIntact(node);
    onNodeRestarted(node);
  }

  /**
   * The rebuilt node has forgotten its earlier votes, so it joins as a new member.
   *
   * @param isLate whether the rebuild has already been reported as failed
   */
  private CompletableFuture<Outcome> joinAsNewMember(
      CommandId id, NodeHandle handle, @Nullable Long found, boolean isLate) {
    boolean wasAdded = handle.wasAdded();
    RejoinTask rejoining =
        new RejoinTask(
            handle.node(),
            handle::isRemoved,
            () -> handle.isRunning() && !handle.isLearner(),
            () -> membership.add(id, handle.node()),
            context::schedule);
    rejoining.whenJoined().thenRun(() -> handle.completeRejoin(wasAdded));
    Phrase joined = Explanation.JOINED_AGAIN.of();
    Runnable reportLate =
        () -> publishPhase(handle, RepairKind.REBUILD, RepairPhase.COMPLETED, joined, id, found);
    return context
        .call(() -> {
          forgetDamage(handle.node());
          return rejoining.start();
        })
        .whenComplete((outcome, error) -> {
          if (isLate || !(outcome instanceof Outcome.Ok)) {
            rejoining.whenJoined().thenRunAsync(reportLate, context::run);
          }
        });
  }

  // Records

  public CompletableFuture<Outcome> repairRecords(CommandId id, NodeHandle handle) {
    if (underWay != null) {
      return rejectAsBusy();
    }
    Optional<Outcome.Fail> refused =
        context.refusal(new OperatorCommand.RepairRecords(handle.node()));
    if (refused.isPresent()) {
      return CompletableFuture.completedFuture(refused.get());
    }
    if (!handle.filesFree().isDone()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FILES_IN_USE, handle.node());
    }
    Long found = foundMicros(handle.node());
    underWay = handle.node();
    publishPhase(handle, RepairKind.RECORDS, RepairPhase.STARTED, Phrase.EMPTY, id, found);
    return trackRepair(id, handle, RepairKind.RECORDS, writeRecords(id, handle), found);
  }

  private CompletableFuture<Outcome> writeRecords(CommandId id, NodeHandle handle) {
    List<PeerLog> peers =
        context.nodeHandles().stream()
            .filter(other -> other != handle && !other.isRemoved())
            .map(other -> new PeerLog(context.data.of(other.node()), other.report().commitIndex()))
            .toList();
    int members = context.members().size();
    return scanner
        .scan(handle, ScanOccasion.ON_DEMAND, id)
        .thenCompose(scan ->
            scan.verdict() == ScanVerdict.DAMAGED
                ? scanner.runOnScanThread(() -> repairFromPeers(handle, scan, peers, members))
                : CompletableFuture.completedFuture(
                    new RecordRepairer.Result(0, null, Explanation.NO_DAMAGE.of())))
        .thenCompose(written -> {
          Phrase refused = written.refused();
          if (refused != null) {
            return Outcomes.fail(FailReason.UNSAFE, Explanation.REBUILD_INSTEAD.of(refused));
          }
          context.effects.recordChange(id, Explanation.DID_WRITE_RECORDS, handle.node());
          return context
              .call(() -> scanner.scan(handle, ScanOccasion.ON_DEMAND, id))
              .thenApply(scan -> liftQuarantine(id, handle, scan, written));
        });
  }

  private RecordRepairer.Result repairFromPeers(
      NodeHandle handle, ScanResult scan, List<PeerLog> peers, int members) throws IOException {

    return RecordRepairer.repair(
        context.data.of(handle.node()),
        scan,
        peers,
        members,
        () -> ReplacedFiles.copy(context.data, handle.node()));
  }

  private Outcome liftQuarantine(
      CommandId id, NodeHandle handle, ScanResult scan, RecordRepairer.Result written) {
    if (scan.verdict() == ScanVerdict.DAMAGED) {
      return new Outcome.Fail(
          FailReason.ENGINE, Explanation.STILL_DAMAGED.of(ScanFindings.refusalReason(scan)));
    }
    if (handle.isQuarantined()) {
      handle.liftQuarantine();
      context.publish(new Fact.NodeStopped(handle.node()), id);
    }
    return new Outcome.Ok(
        written.repaired() == 0
            ? Explanation.NO_LONGER_DAMAGED.of()
            : Explanation.RECORDS_REPAIRED.of(written.repaired(), written.detail()));
  }

  // Known damage

  /** A replica has found damage in itself. Runs on the conductor's thread. */
  void markSuspect(NodeId node, long foundMicros) {
    suspects.putIfAbsent(node, foundMicros);
  }

  /**
   * Whether its files are known to be damaged or its state is known to differ. Callable from any
   * thread.
   */
  public boolean isKnownDamaged(NodeId node) {
    return suspects.containsKey(node)
        || arbiter.outvoted().contains(node)
        || findings.damage(node).isPresent();
  }

  /** The node was restarted, so its memory was rebuilt from its log. */
  void onNodeRestarted(NodeId node) {
    suspects.remove(node);
    arbiter.onStateReplaced(node);
  }

  /**
   * Notes when a replica is outvoted, and when its damage ends with its cluster or membership.
   * Callable from any thread.
   */
  public void onFact(Fact fact) {
    if (fact instanceof Fact.ReplicasDiffer differ) {
      differ
          .suspects()
          .forEach(node -> outvotedMicros.putIfAbsent(node, context.facts.nowMicros()));
    } else if (fact instanceof Fact.NodeRemoved removed) {
      forgetDamage(removed.node());
    } else if (fact instanceof Fact.QuorumRecovered recovered) {
      forgetDamage(recovered.node());
    }
  }

  /** Forgets when the replicas that agree again were outvoted. */
  void forgetSettledVerdicts() {
    outvotedMicros.keySet().retainAll(arbiter.outvoted());
  }

  /** The node that is being repaired, or null. */
  @Nullable NodeId underWay() {
    return underWay;
  }
}
