package io.lifeboat.console.application.state;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.quorum.Membership;
import io.lifeboat.cluster.quorum.SiteOutlook;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.alarm.AlarmSummary;
import io.lifeboat.console.application.state.timeline.TimelineState;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The whole state of the console at one moment, computed from all facts so far. Immutable. Views
 * draw the latest one.
 *
 * @param lastSequence the sequence number of the last fact
 * @param nowMicros the time of the last fact
 * @param nodes all nodes of this run, including removed ones, ordered by number
 * @param alarms the alarms, which also change without facts
 */
public record ConsoleState(
    RunInfo run,
    long lastSequence,
    long nowMicros,
    List<ObservedNode> nodes,
    ClusterState cluster,
    ServiceState service,
    ElectionsState elections,
    LogsState logs,
    QuotaState quota,
    LinksState links,
    FaultsState ledger,
    Set<SwitchName> switchesOn,
    WorkloadSettings workload,
    ClientRates client,
    TimelineState timeline,
    SafetyState safety,
    DetectionState detection,
    DegradationState degradation,
    WorkState work,
    AlarmSummary alarms,
    RunHistory record) {

  /** The phases of a run. */
  public enum Phase {
    /** There are no facts yet. */
    BLANK,
    /** Nodes are starting, and no leader has been ready yet. */
    STARTING,
    RUNNING,
    STOPPED
  }

  public ConsoleState {
    nodes = List.copyOf(nodes);
    switchesOn = ImmutableSet.copyOf(switchesOn);
  }

  /** The state before the first fact. */
  public static final ConsoleState BLANK = empty(FaultsState.NONE);

  /** The trainee's state before the first fact. */
  public static final ConsoleState BLANK_OF_TRAINEE = empty(FaultsState.OF_TRAINEE);

  private static ConsoleState empty(FaultsState ledger) {
    return new ConsoleState(
        RunInfo.NONE,
        0,
        0,
        List.of(),
        ClusterState.BLANK,
        ServiceState.NONE,
        ElectionsState.NONE,
        LogsState.NONE,
        QuotaState.NONE,
        LinksState.NONE,
        ledger,
        Set.of(),
        WorkloadSettings.DEFAULT,
        ClientRates.NONE,
        TimelineState.NONE,
        SafetyState.NONE,
        DetectionState.NONE,
        DegradationState.NONE,
        WorkState.NONE,
        AlarmSummary.NONE,
        RunHistory.NONE);
  }

  /** Returns a copy with different alarms and their events. */
  @SuppressWarnings("ReferenceEquality") // Unchanged parts are shared between states.
  public ConsoleState withAlarms(AlarmSummary next, Chronicle<ClusterEvent> events) {
    boolean sameEvents = events == record.events();
    if (sameEvents && next == alarms) {
      return this;
    }
    return with(
        nowMicros,
        next,
        sameEvents ? record : new RunHistory(events, record.failovers(), record.commands()));
  }

  /** The state at a moment before the next fact, so that timers run evenly in slow motion. */
  public ConsoleState at(long micros) {
    return with(micros, alarms, record);
  }

  private ConsoleState with(long micros, AlarmSummary nextAlarms, RunHistory nextRecord) {
    return new ConsoleState(
        run,
        lastSequence,
        micros,
        nodes,
        cluster,
        service,
        elections,
        logs,
        quota,
        links,
        ledger,
        switchesOn,
        workload,
        client,
        timeline,
        safety,
        detection,
        degradation,
        work,
        nextAlarms,
        nextRecord);
  }

  /** The alarms to show, one for each cause. A trainee must also acknowledge brief ones. */
  public AlarmSummary visibleAlarms() {
    return alarms.groupedByCause(ledger.hidden());
  }

  public ClockState clock() {
    return run.clock();
  }

  /** The commands that cannot end until the clock moves. */
  public List<LoggedCommand> waitingCommands() {
    return commands().stream()
        .filter(each -> each.outcome() == null && clock().waiting().contains(each.id()))
        .toList();
  }

  public Membership members() {
    return cluster.members();
  }

  public SystemDescription system() {
    return cluster.system();
  }

  /** What the loss of a site would do. A node or a link that is too slow is no reserve. */
  public SiteOutlook sites() {
    return new SiteOutlook(system(), Reserve.of(this).timely(topology()));
  }

  /** Whether the workers' ledger refuses writes with older tokens. */
  public boolean isFencing() {
    return switchesOn.contains(SwitchName.FENCING);
  }

  public Phase phase() {
    return run.phase();
  }

  public int electionTimeoutMs() {
    return run.electionTimeoutMs();
  }

  public int heartbeatMs() {
    return run.heartbeatMs();
  }

  public boolean flushOnCommit() {
    return run.flushOnCommit();
  }

  public long seed() {
    return run.seed();
  }

  public Set<Link> cutLinks() {
    return links.cut();
  }

  public MessageRates traffic() {
    return links.traffic();
  }

  public List<InjectedFault> faults() {
    return ledger.active();
  }

  public @Nullable String lockReason() {
    return ledger.blockedReason();
  }

  public boolean areFaultsLocked() {
    return ledger.blockedReason() != null;
  }

  /** The time since this moment, without the sleeps of this machine. */
  public long awakeMicrosSince(long fromMicros) {
    return nowMicros() - fromMicros - timeline().sleptMicrosSince(fromMicros);
  }

  public List<ClusterEvent> events() {
    return record.events();
  }

  /** How many older events were dropped. */
  public long droppedEventCount() {
    return record.events().droppedCount();
  }

  public List<Failover> failovers() {
    return record.failovers();
  }

  public List<LoggedCommand> commands() {
    return record.commands();
  }

  /** The command that caused a fault, as long as it is in the log. */
  public Optional<Command> commandOf(InjectedFault fault) {
    return commands().stream()
        .filter(each -> each.id().equals(fault.cause()))
        .map(LoggedCommand::command)
        .findFirst();
  }

  /** The command of the visible overload, as long as it is in the log. */
  public Optional<NemesisCommand.Overload> overload() {
    return ledger()
        .overload()
        .flatMap(this::commandOf)
        .map(command -> command instanceof NemesisCommand.Overload c ? c : null);
  }

  /** Whether the clients of an overload send in place of the usual load, even of a hidden one. */
  public boolean isLoadReplaced() {
    return ledger().overload().isPresent()
        || TrafficSummary.of(this).filter(TrafficSummary::isCapacityLimited).isPresent();
  }

  /** Whether requests are deliberately given up, or wait in a long queue. */
  public boolean isDegraded() {
    return degradation().isDegraded()
        || TrafficSummary.of(this).filter(TrafficSummary::isCongested).isPresent();
  }

  public Optional<ObservedNode> node(NodeId id) {
    for (ObservedNode node : nodes) {
      if (node.node().equals(id)) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
  }

  /** The nodes that have not {@linkplain #hasLeft left}, ordered by number. */
  public List<ObservedNode> remainingNodes() {
    return nodes.stream().filter(node -> !hasLeft(node.node())).toList();
  }

  /**
   * Whether a node was removed for good. A repair removes its node only to add it again, so that
   * node is missing, also if the repair fails.
   */
  public boolean hasLeft(NodeId node) {
    DetectionState.RepairState repair = detection.repairs().get(node);
    return cluster.node(node).status() == NodeStatus.REMOVED
        && !isUnderRepair(node)
        && (repair == null || !repair.isOutstanding());
  }

  /** The disks without room for a log. Nothing reports room again for a node that has left. */
  public List<Fact.DiskSpace> fullDisks() {
    return logs.disks().isEmpty()
        ? List.of()
        : logs.disks().values().stream().filter(disk -> !hasLeft(disk.node())).toList();
  }

  /**
   * The use of the quota, if it is known. Of an external engine's databases, the fullest stops the
   * writes first. A trainee does not see it, because it would give a drill's fault away.
   */
  public Optional<StoreUse> storeUse() {
    return quota.store() != null || ledger.hidden()
        ? Optional.ofNullable(quota.store())
        : quota.databases().values().stream().max(Comparator.comparingDouble(StoreUse::share));
  }

  /** The members, their links and their damage, as far as this console may know them. */
  public Topology topology() {
    return cluster.topology();
  }

  /** Whether a node's data is known to be damaged, or a visible fault has damaged it. */
  public boolean isDamaged(ObservedNode node) {
    return cluster.isDamaged(node.node());
  }

  /**
   * Whether a node has an isolation to end. A partition is a different fault. A trainee does not
   * see the faults, so any cut link may be one.
   */
  public boolean isIsolated(ObservedNode node) {
    return ledger.hidden()
        ? node.cutOff() || node.contact().partlyCut()
        : isolationOf(node.node()).isPresent();
  }

  /** The fault that isolates a node, if this console may know it. */
  public Optional<InjectedFault> isolationOf(NodeId node) {
    return faults().stream()
        .filter(fault -> fault.kind() == FaultKind.ISOLATE && fault.targets().contains(node))
        .findFirst();
  }

  /** Whether two running replicas report different digests for one index. */
  public boolean hasDifferentDigests() {
    return nodes.stream()
            .filter(ObservedNode::canParticipate)
            .map(ObservedNode::digest)
            .filter(Objects::nonNull)
            .distinct()
            .count()
        > 1;
  }

  /** The highest commit index of the nodes that can take part. */
  public long highestCommitIndex() {
    return nodes.stream()
        .filter(ObservedNode::canParticipate)
        .mapToLong(ObservedNode::commitIndex)
        .max()
        .orElse(0);
  }

  /** Whether a repair has started and not ended. The node may be no member meanwhile. */
  public boolean isUnderRepair(NodeId node) {
    DetectionState.RepairState repair = detection.repairs().get(node);
    return repair != null && repair.last().phase() == RepairPhase.STARTED;
  }

  /** A node's log. Nodes report at different moments, but none is shown ahead of its leader. */
  public NodeLog logOf(NodeId node) {
    NodeLog log = logs.log(node);
    if (node.equals(service.leader())) {
      for (NodeLog other : logs.logs().values()) {
        log = log.includeReplicated(other, service.term());
      }
      if (!log.isShapeKnown() && service.leaderReady()) {
        log = log.includeCommitted(commitIndexOfFollowers(node));
      }
    }
    return log;
  }

  /** Some engines report no terms of entries, but followers learn of commits from the leader. */
  private long commitIndexOfFollowers(NodeId leader) {
    return nodes.stream()
        .filter(node -> node.term() == service.term() && leader.equals(node.leaderBelief()))
        .mapToLong(ObservedNode::commitIndex)
        .max()
        .orElse(0);
  }
}
