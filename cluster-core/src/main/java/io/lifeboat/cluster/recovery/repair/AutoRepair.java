package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.detection.files.BackgroundScanner;
import io.lifeboat.cluster.detection.files.ScanFindings;
import io.lifeboat.cluster.detection.replicas.ReplicaArbiter;
import io.lifeboat.cluster.detection.replicas.WrongReplicas;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.membership.MembershipChanges;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.cluster.text.Phrase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Starts repairs while the switch is on, as soon as they are safe. Runs on the conductor's thread.
 */
public final class AutoRepair {
  private static final long FIRST_PAUSE_MICROS = 2_000_000;
  private static final long LONGEST_PAUSE_MICROS = 60_000_000;

  private final ClusterContext context;
  private final RepairService repairs;
  private final MembershipChanges membership;
  private final NodeProcesses processes;
  private final BackgroundScanner scanner;
  private final ScanFindings findings;
  private final ReplicaArbiter arbiter;
  private final WrongReplicas wrong;
  private final StateCopyGuard guard;
  private final Predicate<SwitchName> isOn;
  private final RepairPreconditions preconditions;
  private final Map<NodeId, Backoff> backoffs = new HashMap<>();
  private final Set<NodeId> evenWithoutSwitch = new HashSet<>();
  private int repairCount;
  private boolean repairing;

  /** The pause after a failed repair, which doubles each time. */
  private record Backoff(long untilMicros, long lastMicros) {}

  public AutoRepair(
      ClusterContext context,
      RepairService repairs,
      MembershipChanges membership,
      NodeProcesses processes,
      BackgroundScanner scanner,
      ScanFindings findings,
      ReplicaArbiter arbiter,
      WrongReplicas wrong,
      StateCopyGuard guard,
      Predicate<SwitchName> isOn) {
    this.context = context;
    this.repairs = repairs;
    this.membership = membership;
    this.processes = processes;
    this.scanner = scanner;
    this.findings = findings;
    this.arbiter = arbiter;
    this.wrong = wrong;
    this.guard = guard;
    this.isOn = isOn;
    this.preconditions = new RepairPreconditions(context, arbiter);
  }

  /** A scan found damage. Runs on the conductor's thread. */
  public void onDamageFound(NodeId node) {
    startNext();
  }

  /**
   * Reports that a full disk interrupted writes and damaged this node's files. The cause is known
   * and resolved, so the node is repaired even if automatic repairs are off.
   */
  void onFullDiskDamage(NodeId node) {
    evenWithoutSwitch.add(node);
  }

  /**
   * Reports that a node could not send or apply a record. It cannot lead again before a repair, so
   * it is repaired even if automatic repairs are off. If no scan finds the damage, it is rebuilt.
   */
  public void onRecordWithheld(NodeId node) {
    NodeHandle handle = context.nodeHandle(node);
    long generation = handle.generation();
    CompletableFuture<?> scanned =
        context.config.hosting().placement() == Placement.HOSTS
            ? CompletableFuture.completedFuture(null)
            : scanner.scan(handle, ScanOccasion.ON_DEMAND, null);
    context.whenDone(
        scanned,
        (result, error) -> {
          if (handle.generation() == generation && !repairs.isKnownDamaged(node)) {
            repairs.markSuspect(node, context.facts.nowMicros());
          }
          evenWithoutSwitch.add(node);
          startNext();
        });
  }

  /** Whether a node is being repaired, so that a member may be missing for now. */
  boolean isRepairInProgress() {
    return repairs.underWay() != null || repairing;
  }

  /** Call this a few times a second. */
  public void tick() {
    repairs.forgetSettledVerdicts();
    backoffs
        .keySet()
        .removeIf(node ->
            context.find(node).filter(this::needsRepair).isEmpty() && !isRepairInProgress());

    preconditions.tick(node -> isDue(context.nodeHandle(node)));
    startNext();
  }

  /** Whether the leader's state is wrong, and an intact voter is ready to take over. */
  boolean shouldHandOver(NodeHandle leader) {
    if (!wrong.barred().contains(leader.node())
        || !arbiter.outvoted().contains(leader.node())
        || leader.node().equals(repairs.underWay())) {
      return false;
    }
    Topology topology = preconditions.replicating();
    return topology.sourcesFor(leader.node()).stream().anyMatch(topology::canReachQuorum);
  }

  /** Starts the next repair, if there is one and it is allowed. */
  void startNext() {
    context.nodeHandles().stream()
        .filter(NodeHandle::areFilesLost)
        .forEach(handle -> evenWithoutSwitch.add(handle.node()));
    evenWithoutSwitch.removeIf(node -> context.find(node).filter(this::needsRepair).isEmpty());
    // The others are asked even during a repair, so that they report what they wait for.
    context.nodeHandles().stream()
        .filter(handle -> !handle.node().equals(repairs.underWay()) && mayStart(handle))
        .findFirst()
        .filter(next -> !isRepairInProgress())
        .ifPresent(this::startAutomatically);
  }

  private boolean isDue(NodeHandle handle) {
    return needsRepair(handle)
        && (isOn.test(SwitchName.AUTO_REPAIR) || evenWithoutSwitch.contains(handle.node()));
  }

  private boolean needsRepair(NodeHandle handle) {
    boolean up = handle.runningProcess() != null;
    return handle.isQuarantined() || (up && repairs.isKnownDamaged(handle.node()));
  }

  private boolean mayStart(NodeHandle handle) {
    Backoff pause = backoffs.get(handle.node());
    return isDue(handle)
        && !handle.isBusy()
        && preconditions.mayStart(handle.node())
        && (pause == null || context.facts.nowMicros() >= pause.untilMicros)
        && !(membership.isChanging() && needsRebuild(handle));
  }

  /** Whether it is known in advance that copies of single records cannot repair the node. */
  private boolean needsRebuild(NodeHandle handle) {
    return !supportsRecordRepair()
        || findings
            .damage(handle.node())
            .map(damage -> RecordRepairer.findUnrepairableDamage(damage.scan()).isPresent())
            .orElse(!handle.isQuarantined());
  }

  private boolean supportsRecordRepair() {
    return context.config.hosting().placement() != Placement.HOSTS
        && context.engine.has(Engine.Capability.JOURNAL);
  }

  private CompletableFuture<Outcome> repair(CommandId id, NodeHandle handle) {
    if (supportsRecordRepair() && handle.isQuarantined()) {
      return repairRecordsOrRebuild(id, handle);
    }
    if (!supportsRecordRepair() || findings.damage(handle.node()).isEmpty()) {
      return repairs.startRebuild(id, handle);
    }
    return processes
        .stop(id, handle)
        .thenCompose(stopped ->
            stopped instanceof Outcome.Ok
                ? context.call(() -> quarantineAndRepair(id, handle))
                : CompletableFuture.completedFuture(stopped));
  }

  /** The cluster may change while its states are compared, so the conditions are checked again. */
  private void startAutomatically(NodeHandle handle) {
    repairing = true;
    context.whenDone(
        guard
            .settle()
            .thenCompose(settled ->
                repairs.underWay() == null && mayStart(handle)
                    ? repair(new CommandId("repair-" + ++repairCount), handle)
                    : Outcomes.ok()),
        (outcome, error) -> {
          repairing = false;
          if (!(outcome instanceof Outcome.Ok)) {
            backOff(handle.node());
          }
        });
  }

  /**
   * Quarantines a node that ran with damaged files, and repairs it. It stays stopped until then.
   */
  private CompletableFuture<Outcome> quarantineAndRepair(CommandId id, NodeHandle handle) {
    if (handle.status() != NodeStatus.STOPPED) { // an operator was quicker
      return Outcomes.unavailable(handle);
    }
    Phrase reason =
        findings
            .damage(handle.node())
            .map(damage -> ScanFindings.refusalReason(damage.scan()))
            .orElseGet(Explanation.FILES_DAMAGED::of);
    handle.quarantine();
    context.publish(new Fact.NodeQuarantined(handle.node(), reason), id);
    return repairRecordsOrRebuild(id, handle);
  }

  private CompletableFuture<Outcome> repairRecordsOrRebuild(CommandId id, NodeHandle handle) {
    if (needsRebuild(handle)) {
      return repairs.startRebuild(id, handle);
    }
    return repairs
        .repairRecords(id, handle)
        .thenCompose(outcome ->
            context.call(() ->
                outcome instanceof Outcome.Ok
                    ? processes.startManually(id, handle)
                    : repairs.startRebuild(id, handle)));
  }

  private void backOff(NodeId node) {
    Backoff before = backoffs.get(node);
    long length =
        before == null ? FIRST_PAUSE_MICROS : Math.min(LONGEST_PAUSE_MICROS, 2 * before.lastMicros);
    backoffs.put(node, new Backoff(context.facts.nowMicros() + length, length));
  }
}
