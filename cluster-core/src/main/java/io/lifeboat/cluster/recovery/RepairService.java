package io.lifeboat.cluster.recovery;

import io.lifeboat.cluster.checksum.ReplicaArbiter;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.datadir.ReplacedFiles;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.filescan.BackgroundScanner;
import io.lifeboat.cluster.filescan.ScanFindings;
import io.lifeboat.cluster.membership.MembershipChanges;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.nemesis.DamagedReplicas;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Repairs replicas, one at a time: single records where that is provably safe ({@link
 * RecordRepairer}), or the whole replica, which leaves the cluster, loses its files and joins again
 * as a learner. It starts only if its {@link RepairPreconditions} hold, and keeps the files that it
 * replaces. Runs on the conductor's thread, except for work with files.
 */
public final class RepairService {
  private final ClusterContext context;
  private final MembershipChanges membership;
  private final NodeProcesses processes;
  private final BackgroundScanner scrubbing;
  private final ScanFindings scans;
  private final DamagedReplicas injected;
  private final ReplicaArbiter arbiter;
  private final StateCopyGuard states;
  private final RepairPreconditions preconditions;
  private final RemovalGuard removals;
  private final Map<NodeId, Long> outvotedMicros = new ConcurrentHashMap<>();

  private final Map<NodeId, Long> suspects = new ConcurrentHashMap<>();

  private @Nullable NodeId underWay;

  public RepairService(
      ClusterContext context,
      MembershipChanges membership,
      NodeProcesses processes,
      BackgroundScanner scrubbing,
      ScanFindings scans,
      DamagedReplicas injected,
      ReplicaArbiter arbiter,
      StateCopyGuard states) {
    this.context = context;
    this.membership = membership;
    this.processes = processes;
    this.scrubbing = scrubbing;
    this.scans = scans;
    this.injected = injected;
    this.arbiter = arbiter;
    this.states = states;
    this.preconditions = new RepairPreconditions(context, arbiter);
    this.removals = new RemovalGuard(context, membership, scrubbing, scans, injected, arbiter);
  }

  public RemovalGuard removals() {
    return removals;
  }

  private CompletableFuture<Outcome> rejectAsBusy() {
    return Outcomes.fail(
        FailReason.WRONG_STATE, Explanation.REPAIR_IN_PROGRESS, String.valueOf(underWay));
  }

  private void publishPhase(
      NodeHandle slot,
      RepairKind kind,
      RepairPhase phase,
      Phrase detail,
      CommandId id,
      @Nullable Long found) {
    context.publish(new Fact.RepairChanged(slot.node, kind, phase, detail, found), id);
  }

  /** When the node's damage was found; null when no damage is known. */
  private @Nullable Long foundMicros(NodeId node) {
    Long suspected = suspects.getOrDefault(node, outvotedMicros.get(node));
    return scans.damage(node).map(ScanFindings.Damage::foundMicros).orElse(suspected);
  }

  /** Runs one repair from its first fact to its last. No other repair runs meanwhile. */
  private CompletableFuture<Outcome> trackRepair(
      CommandId id,
      NodeHandle slot,
      RepairKind kind,
      CompletableFuture<Outcome> repair,
      @Nullable Long found) {
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    repair.whenComplete(
        (outcome, error) ->
            context.run(
                () -> {
                  Outcome end =
                      error == null ? outcome : new Outcome.Info(Outcomes.reasonOf(error));
                  underWay = null;
                  boolean done = end instanceof Outcome.Ok;
                  if (done) {

                    var _ = states.settle();
                  }
                  publishPhase(
                      slot,
                      kind,
                      done ? RepairPhase.COMPLETED : RepairPhase.FAILED,
                      end.explanation(),
                      id,
                      found);
                  result.complete(end);
                }));
    return result;
  }

  // Rebuild

  /** Rebuilds a node at an operator's request. */
  public CompletableFuture<Outcome> rebuild(CommandId id, NodeHandle slot) {
    return awaitLeader(context.config.electionTimeoutMs())
        .thenCompose(led -> states.settle())
        .thenCompose(settled -> removals.scanOthers(slot.node))
        .thenCompose(scanned -> startRebuild(id, slot, injected.isStateDamaged(slot.node)));
  }

  /** A transfer of leadership leaves the cluster without a leader for a few milliseconds. */
  private CompletableFuture<Void> awaitLeader(long limitMs) {
    return context.waitUntil(
        () -> context.leader().isPresent() || !context.topology().hasQuorum(), limitMs);
  }

  CompletableFuture<Outcome> startRebuild(CommandId id, NodeHandle slot) {
    return startRebuild(id, slot, false);
  }

  /**
   * @param undoesFault whether the node's state was damaged on purpose, which ends a dispute
   */
  private CompletableFuture<Outcome> startRebuild(
      CommandId id, NodeHandle slot, boolean undoesFault) {
    if (underWay != null) {
      return rejectAsBusy();
    }
    if (slot.status == NodeStatus.REMOVED) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.REMOVED_SO_ADD, slot.node);
    }
    boolean endsDispute = undoesFault && arbiter.disputed().contains(slot.node);
    Optional<Phrase> risk =
        endsDispute ? preconditions.riskToLastCopy(slot.node) : preconditions.riskToData(slot.node);
    if (risk.isPresent()) {
      return CompletableFuture.completedFuture(new Outcome.Fail(FailReason.UNSAFE, risk.get()));
    }
    boolean copiesState = context.engine.has(Engine.Capability.STATE_COPY);
    StateCopyRebuild copy = new StateCopyRebuild(context, processes, this::forgetDamage);
    CompletableFuture<Outcome> refused =
        copiesState ? copy.validate(slot) : membership.validateRemove(slot.node);
    if (refused != null) {
      return refused;
    }
    Outcome stillNeeded = removals.refusal(slot.node);
    if (stillNeeded != null) {
      return CompletableFuture.completedFuture(stillNeeded);
    }
    Optional<Phrase> obstacle = preconditions.obstacleToRejoining(slot.node);
    if (obstacle.isPresent()) {
      return CompletableFuture.completedFuture(new Outcome.Fail(FailReason.UNSAFE, obstacle.get()));
    }
    if (endsDispute) {
      // No other wrong replica may become the source of the repair.
      arbiter.disputed().stream().filter(injected::isStateDamaged).forEach(arbiter::decideAgainst);
      states.tick();
    }
    Long found = foundMicros(slot.node);
    underWay = slot.node;
    Phrase why =
        scans
            .damage(slot.node)
            .map(damage -> ScanFindings.refusalReason(damage.scan()))
            .orElse(Phrase.EMPTY);
    publishPhase(slot, RepairKind.REBUILD, RepairPhase.STARTED, why, id, found);
    CompletableFuture<Outcome> rebuilt =
        copiesState
            ? copy.rebuild(id, slot)
            : membership
                .remove(id, slot.node, () -> joinAsNewMember(id, slot, found, true))
                .thenCompose(
                    removed ->
                        removed instanceof Outcome.Ok
                            ? joinAsNewMember(id, slot, found, false)
                            : CompletableFuture.completedFuture(removed));
    return trackRepair(id, slot, RepairKind.REBUILD, rebuilt, found);
  }

  private void forgetDamage(NodeId node) {
    scans.clearDamage(node);
    injected.markStateIntact(node);
    onNodeRestarted(node);
  }

  /**
   * The rebuilt node has forgotten its earlier votes, so it joins as a new member.
   *
   * @param isLate whether the rebuild has already been reported as failed
   */
  private CompletableFuture<Outcome> joinAsNewMember(
      CommandId id, NodeHandle slot, @Nullable Long found, boolean isLate) {
    boolean cameLater = slot.added;
    return runOnConductor(
        () -> {
          forgetDamage(slot.node);
          RejoinTask rejoining =
              new RejoinTask(
                  slot.node,
                  () -> slot.status == NodeStatus.REMOVED,
                  () -> slot.status == NodeStatus.RUNNING && !slot.learning,
                  () -> membership.add(id, slot.node),
                  context::schedule);
          // It has the committed configuration on disk and starts with it as before.
          rejoining.whenJoined().thenRun(() -> slot.added = cameLater);
          return rejoining
              .start()
              .whenComplete(
                  (outcome, error) -> {
                    if (isLate || !(outcome instanceof Outcome.Ok)) {
                      Phrase joined = Explanation.JOINED_AGAIN.of();
                      rejoining
                          .whenJoined()
                          .thenRun(
                              () ->
                                  publishPhase(
                                      slot,
                                      RepairKind.REBUILD,
                                      RepairPhase.COMPLETED,
                                      joined,
                                      id,
                                      found));
                    }
                  });
        });
  }

  // Records

  public CompletableFuture<Outcome> repairRecords(CommandId id, NodeHandle slot) {
    if (underWay != null) {
      return rejectAsBusy();
    }
    boolean ended =
        slot.status == NodeStatus.QUARANTINED
            || slot.status == NodeStatus.STOPPED
            || slot.status == NodeStatus.KILLED;
    if (!ended || slot.life != null || slot.busyWith != null || !slot.filesFree.isDone()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.MUST_BE_STOPPED, slot.node);
    }
    Long found = foundMicros(slot.node);
    underWay = slot.node;
    publishPhase(slot, RepairKind.RECORDS, RepairPhase.STARTED, Phrase.EMPTY, id, found);
    return trackRepair(id, slot, RepairKind.RECORDS, writeRecords(id, slot), found);
  }

  private CompletableFuture<Outcome> writeRecords(CommandId id, NodeHandle slot) {
    List<RecordRepairer.Peer> peers =
        context.runningNodes().stream()
            .filter(other -> other != slot && scans.damage(other.node).isEmpty())
            .map(
                other ->
                    new RecordRepairer.Peer(
                        context.data.of(other.node), other.report().commitIndex()))
            .toList();
    int members = context.members().size();
    return scrubbing
        .scan(slot, ScanOccasion.ON_DEMAND, id)
        .thenCompose(
            scan ->
                scan.verdict() == ScanVerdict.DAMAGED
                    ? scrubbing.runOnScanThread(() -> repairFromPeers(slot, scan, peers, members))
                    : CompletableFuture.completedFuture(
                        new RecordRepairer.Result(0, null, Explanation.NO_DAMAGE.of())))
        .thenCompose(
            written -> {
              Phrase refused = written.refused();
              if (refused != null) {
                return CompletableFuture.completedFuture(
                    (Outcome)
                        new Outcome.Fail(
                            FailReason.UNSAFE, Explanation.REBUILD_INSTEAD.of(refused)));
              }
              context.effects.recordChange(id, Explanation.DID_WRITE_RECORDS, slot.node);
              return runOnConductor(() -> scrubbing.scan(slot, ScanOccasion.ON_DEMAND, id))
                  .thenApply(scan -> liftQuarantine(id, slot, scan, written));
            });
  }

  private RecordRepairer.Result repairFromPeers(
      NodeHandle slot, ScanResult scan, List<RecordRepairer.Peer> peers, int members)
      throws IOException {

    return RecordRepairer.repair(
        context.data.of(slot.node),
        scan,
        peers,
        members,
        () -> ReplacedFiles.copy(context.data, slot.node));
  }

  <T> CompletableFuture<T> runOnConductor(Supplier<CompletableFuture<T>> task) {
    CompletableFuture<T> result = new CompletableFuture<>();
    context.run(
        () ->
            task.get()
                .whenComplete(
                    (value, error) -> {
                      if (error == null) {
                        result.complete(value);
                      } else {
                        result.completeExceptionally(error);
                      }
                    }));
    return result;
  }

  private Outcome liftQuarantine(
      CommandId id, NodeHandle slot, ScanResult scan, RecordRepairer.Result written) {
    if (scan.verdict() == ScanVerdict.DAMAGED) {
      return new Outcome.Fail(
          FailReason.ENGINE, Explanation.STILL_DAMAGED.of(ScanFindings.refusalReason(scan)));
    }
    if (slot.status == NodeStatus.QUARANTINED) {
      slot.status = NodeStatus.STOPPED;
      context.publish(new Fact.NodeStopped(slot.node), id);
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
        || scans.damage(node).isPresent();
  }

  /** The node was restarted, so its memory was rebuilt from its log. */
  void onNodeRestarted(NodeId node) {
    suspects.remove(node);
    arbiter.onStateReplaced(node);
  }

  /** Notes when a comparison outvotes a replica. Callable from any thread. */
  public void onFact(Fact fact) {
    if (fact instanceof Fact.ReplicasDiffer differ) {
      differ
          .suspects()
          .forEach(node -> outvotedMicros.putIfAbsent(node, context.facts.nowMicros()));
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
