package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.MemberMetric;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.StoreUse;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.WorkState;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.WorkerMsg;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of tasks that a trainee can observe. The state from all facts decides a task, and
 * the trainee's state explains it.
 */
public record TaskConditions(ConsoleState now, DrillProgress progress) {
  private static final int PERCENTILE = 99;

  /** The first condition that does not hold. */
  public Optional<Text> findMissing(Standard.Timed standard) {
    return switch (standard) {
      case Standard.Level level ->
          require(level.levels().contains(level()), DrillMsg.MISSING_LEVEL);
      case Standard.QueueShort _ ->
          require(
              TrafficSummary.of(now).filter(TrafficSummary::isCoping).isPresent(),
              DrillMsg.MISSING_QUEUE);
      case Standard.Restore _, Standard.ValuesRight _ -> checkService();
      case Standard.Mitigate asks ->
          checkService()
              .or(() -> ServiceCheck.findObstacle(progress, now).map(Checklist.Finding::detail))
              .or(() -> asks.mostMs() == 0 ? Optional.empty() : checkLatency(asks.mostMs()))
              .or(() ->
                  requireEach(
                      external().exceeding(MemberMetric.LEADERLESS).keySet(),
                      _ -> false,
                      DrillMsg.MISSING_NODE))
              .or(this::checkAction);
      case Standard.NodesRunning _ -> checkAllRunning();
      case Standard.Margin margin -> checkService().or(() -> checkMargin(margin.least()));
      case Standard.Voters voters -> checkVoters(voters).or(this::checkService);
      case Standard.Leader leader -> checkService().or(() -> checkLeader(leader.nodes()));
      case Standard.LeaderNear _ -> checkService().or(this::checkLeaderNear);
      case Standard.WorkerActive asks -> checkWork(asks.fenced());
      case Standard.LeaseFits asks -> checkLease(asks);
      case Standard.Latency latency -> checkLatency(latency.mostMs());
      case Standard.Answered asks ->
          Shares.findMissing(asks.share(), recent(asks.share().mostMs()))
              .or(() -> checkControl(asks.switchedBy()));
      case Standard.KeyHas key ->
          require(
              key.value().equals(external().keys().get(key.key())),
              DrillMsg.MISSING_VALUE,
              key.key());
      case Standard.Members members -> checkMembers(members);
      case Standard.HasSpace _ -> checkSpace().or(this::checkService);
      case Standard.Healthy _ -> checkHealth();
      case Standard.Changed asks ->
          new ChangeConditions(asks, now, progress).findMissing().or(this::checkAfterChange);
      case Standard.Acknowledge _,
          Standard.Diagnose _,
          Standard.Act _,
          Standard.ReadValue _,
          Standard.KeyNames _,
          Standard.ReplicasAgree _,
          Standard.NothingBroken _ ->
          Optional.empty();
    };
  }

  private static Optional<Text> require(boolean holds, MessageKey missing, Object... arguments) {
    return holds ? Optional.empty() : Optional.of(Text.of(missing, arguments));
  }

  private static Optional<Text> requireEach(
      Collection<NodeId> nodes, Predicate<NodeId> holds, MessageKey missing) {
    return nodes.stream()
        .filter(holds.negate())
        .sorted()
        .findFirst()
        .map(node -> Text.of(missing, node));
  }

  private ExternalState external() {
    return now.run().deployment().external();
  }

  private ServiceLevel level() {
    DegradationState.LevelState level = now.degradation().level();
    return level == null ? ServiceLevel.NORMAL : level.level();
  }

  private Optional<Text> checkService() {
    ServiceStatus status = now.service().status();
    boolean isOnlySlow =
        status != ServiceStatus.UP
            && BusyMachine.excusesSlowAnswers(now, progress)
            && ServiceCheck.findObstacle(progress, now).isEmpty();
    return status == ServiceStatus.DEGRADED || isOnlySlow
        ? require(!external().refusesWrites(), ChecklistMsg.WRITES_REFUSED)
        : require(status == ServiceStatus.UP, DrillMsg.MISSING_SERVICE);
  }

  private Optional<Text> checkAction() {
    return require(
        progress.drill().needsTerminal()
            || progress.drill().isMixed()
            || progress.response().actions().stream()
                .anyMatch(each -> each.isChange() && each.outcome() != null),
        DrillMsg.MISSING_ACTION);
  }

  private Optional<Text> checkMargin(int least) {
    int margin = now.service().margin();
    return require(margin >= least, DrillMsg.MISSING_MARGIN, margin, least);
  }

  private Optional<Text> checkLeader(Set<NodeId> wanted) {
    NodeId leader = now.service().leader();
    return leader == null
        ? Optional.of(Text.of(DrillMsg.SPAN_NO_LEADER))
        : require(wanted.contains(leader), DrillMsg.MISSING_LEADER, leader);
  }

  private Optional<Text> checkLatency(long mostMs) {
    if (BusyMachine.isOnlySlow(now, progress)) {
      return Optional.empty();
    }
    // All mixed cases have this goal, and in an overload the other requests must be shed.
    boolean mayShed = progress.drill().isMixed() && progress.left().isOverloaded();
    Requests due = mayShed ? recent(mostMs).only(RequestPriority.CRITICAL) : recent(mostMs);
    OptionalLong percent = Shares.percentInTime(due, mostMs, /* fresh= */ false);
    return percent.isEmpty()
        ? Optional.of(Text.of(DrillMsg.MISSING_REQUESTS))
        : require(
            percent.getAsLong() >= PERCENTILE,
            DrillMsg.MISSING_LATENCY,
            percent.getAsLong(),
            mostMs);
  }

  private Optional<Text> checkControl(Standard.Answered.@Nullable Control wanted) {
    DegradationState degradation = now.degradation();
    boolean hasPolicy = degradation.tolerance() != null && degradation.tolerance().degrades();
    boolean isForced =
        degradation.switches().values().stream().anyMatch(DegradationState.SwitchState::isForced)
            || (degradation.level() != null && degradation.level().chosen() != null);
    return switch (wanted) {
      case null -> Optional.empty();
      case OPERATOR ->
          require(!hasPolicy || isSwitchedByHand(degradation), DrillMsg.MISSING_OPERATOR_CONTROL);
      case POLICY -> require(hasPolicy && !isForced, DrillMsg.MISSING_POLICY_CONTROL);
    };
  }

  /** A policy may be in force, as long as it adds nothing to the operator's choice. */
  private static boolean isSwitchedByHand(DegradationState degradation) {
    List<DegradationState.SwitchState> on =
        degradation.switches().values().stream().filter(DegradationState.SwitchState::on).toList();
    return !on.isEmpty() && on.stream().allMatch(DegradationState.SwitchState::isForced);
  }

  private Requests recent(long mostMs) {
    return Shares.recent(now, now.nowMicros(), mostMs);
  }

  private Optional<Text> checkWork(boolean fenced) {
    WorkState work = now.work();
    return require(!work.acceptsStaleWrites(now.nowMicros()), WorkerMsg.MISSING_NO_STALE)
        .or(() ->
            require(
                !work.isIdle()
                    && work.recentWrites(now.nowMicros()).anyMatch(Fact.LedgerWritten::accepted),
                WorkerMsg.MISSING_WORK))
        .or(() -> require(!fenced || now.isFencing(), WorkerMsg.MISSING_FENCING));
  }

  private Optional<Text> checkLease(Standard.LeaseFits asks) {
    LeaseTimes times = now.work().workers().times();
    return times == null
        ? Optional.of(Text.of(WorkerMsg.MISSING_WORK))
        : require(times.renewDeadlineMs() >= asks.leastDeadlineMs(), WorkerMsg.MISSING_DEADLINE)
            .or(() -> require(times.leaseMs() <= asks.mostLeaseMs(), WorkerMsg.MISSING_TAKEOVER));
  }

  private Optional<Text> checkSpace() {
    return progress.data().store().sizes().values().stream()
        .filter(size -> 2 * size.bytes() > size.quotaBytes())
        .min(Comparator.comparing(Fact.StoreMeasured::node))
        .map(size ->
            Text.of(
                DrillMsg.MISSING_ROOM,
                size.node(),
                Math.ceil(100.0 * size.bytes() / size.quotaBytes())))
        .or(() -> require(!external().isOutOfSpace(), DrillMsg.MISSING_DISARM));
  }

  private Optional<Text> checkHealth() {
    return checkFaultsOver()
        .or(this::checkAllRunning)
        .or(() -> requireEach(now.members().voters(), this::followsLeader, DrillMsg.MISSING_NODE))
        .or(() ->
            require(!progress.data().store().hasDifferentHashes(), ChecklistMsg.HASHES_DIFFER))
        .or(() -> requireOfFaulty(this::remembersItsVotes, DrillMsg.MISSING_ID))
        .or(this::checkSpace)
        .or(() ->
            requireEach(
                progress.data().store().sizes().keySet(),
                this::fitsFirstQuota,
                DrillMsg.MISSING_DEFRAGMENTATION))
        .or(this::checkService);
  }

  /** Says what is left to do only if that answers no question of the drill. */
  private Optional<Text> checkFaultsOver() {
    return progress.left().remainingFaults().stream()
        .findFirst()
        .map(fault -> isCauseKnown() ? describeRemaining(fault) : Text.of(DrillMsg.MISSING_REPAIR))
        .or(() -> require(progress.data().copies().lacking().isEmpty(), DrillMsg.MISSING_REPAIR));
  }

  private static Text describeRemaining(InjectedFault fault) {
    return switch (fault.kind()) {
      case SLOW_DISK, STARVED_HOST -> Text.of(DrillMsg.MISSING_MACHINE, fault.targets());
      case CERTIFICATE -> Text.of(DrillMsg.MISSING_CERTIFICATE, fault.targets());
      case GROWTH -> Text.of(DrillMsg.MISSING_STOP, NemesisCommand.GrowStore.STOP_KEY);
      default -> Text.of(DrillMsg.MISSING_REPAIR);
    };
  }

  /** A wiped member may return only under a new ID, or in a new cluster. */
  private boolean remembersItsVotes(NodeId node) {
    return progress.malfunctions().stream()
            .noneMatch(
                each -> each.kind() == MalfunctionKind.DISK_WIPED && each.nodes().contains(node))
        || !now.members().isMember(node)
        || progress.data().store().hasNewId(node, now)
        || progress.data().store().restartedMicros() != null;
  }

  /** A start without flags raises the quota, and that frees nothing. */
  private boolean fitsFirstQuota(NodeId node) {
    StoreUse first = progress.left().start().quota().databases().get(node);
    Fact.StoreMeasured size = progress.data().store().sizes().get(node);
    return first == null || size == null || 2 * size.bytes() <= first.quotaBytes();
  }

  /** A weakness is for the checklist to judge, so that the task does not name it. */
  private Optional<Text> checkAfterChange() {
    int voters = now.members().voters().size();
    int wanted = progress.drill().initialCluster().nodes();
    return require(voters == wanted, DrillMsg.MISSING_COUNT, voters, wanted)
        .or(() ->
            requireEach(
                now.members().voters(),
                node ->
                    !progress.change().started().contains(node)
                        || ChangeCheck.weakMembers(progress).contains(node)
                        || followsLeader(node),
                DrillMsg.MISSING_NODE))
        .or(this::checkService);
  }

  // Members

  private Optional<Text> checkAllRunning() {
    int voters = now.members().voters().size();
    int wanted = progress.drill().initialCluster().nodes();
    return checkVotersRun()
        .or(() -> require(voters >= wanted, ChecklistMsg.MEMBERS_TOO_FEW, voters, wanted));
  }

  private Optional<Text> checkVotersRun() {
    return requireEach(
        now.members().voters(),
        node -> now.node(node).map(this::isRunning).orElse(true),
        DrillMsg.MISSING_NODE);
  }

  /** To a trainee, a hung or isolated node is only unreachable. */
  private boolean isRunning(ObservedNode node) {
    return node.status() == NodeStatus.RUNNING
        && !node.cutOff()
        && !(now.ledger().hidden() && node.unreachable());
  }

  private Optional<Text> checkLeaderNear() {
    NodeId leader = now.service().leader();
    return require(
        leader != null && now.system().roundTripMs(NodeId.CLIENT, leader) == 0,
        isCauseKnown() ? SiteMsg.MISSING_NEAR : SiteMsg.MISSING_SPEED);
  }

  private Optional<Text> checkVoters(Standard.Voters asks) {
    Set<NodeId> voters = now.members().voters();
    return require(
            asks.count() == 0 || asks.count() == voters.size(),
            DrillMsg.MISSING_COUNT,
            voters.size(),
            asks.count())
        .or(() ->
            asks.without() == Standard.Voters.Unwanted.DOWN
                ? checkVotersRun()
                : requireOfFaulty(node -> !voters.contains(node), DrillMsg.MISSING_REMOVAL));
  }

  private Optional<Text> checkMembers(Standard.Members asks) {
    return require(hasContinuedAsAsked(asks), DrillMsg.MISSING_ORIGIN)
        .or(() ->
            requireEach(
                asks.without(),
                node -> !now.members().all().contains(node),
                DrillMsg.MISSING_REMOVAL))
        .or(() ->
            requireEach(asks.nodes(), now.members().voters()::contains, DrillMsg.MISSING_VOTE))
        .or(() -> requireEach(asks.nodes(), this::followsLeader, DrillMsg.MISSING_NODE))
        .or(() ->
            require(!progress.data().store().hasDifferentHashes(), ChecklistMsg.HASHES_DIFFER))
        .or(() ->
            requireOfFaulty(
                node -> !asks.newIds() || progress.data().store().hasNewId(node, now),
                DrillMsg.MISSING_ID))
        .or(this::checkService);
  }

  private boolean followsLeader(NodeId node) {
    return now.node(node)
        .filter(card -> card.isAvailable() && !card.cutOff() && card.leaderBelief() != null)
        .isPresent();
  }

  private boolean hasContinuedAsAsked(Standard.Members asks) {
    Long restarted = progress.data().store().restartedMicros();
    return asks.from().isEmpty()
        || (restarted != null
            && !progress.malfunctions().isEmpty()
            && restarted >= progress.malfunctions().getFirst().atMicros()
            && asks.from().contains(external().origin()));
  }

  /** Names the node only if that answers no question of the drill. */
  private Optional<Text> requireOfFaulty(Predicate<NodeId> holds, MessageKey missing) {
    List<NodeId> faulty =
        progress.malfunctions().stream().flatMap(each -> each.nodes().stream()).toList();
    return requireEach(faulty, holds, missing)
        .map(named -> isCauseKnown() ? named : Text.of(missing, Text.of(DrillMsg.MISSING_UNNAMED)));
  }

  boolean isCauseKnown() {
    return progress.tasks().stream()
        .filter(task -> task.task().standard().asksForCause())
        .allMatch(task -> TaskEvaluator.isAnswered(task, progress));
  }
}
