package io.lifeboat.cluster.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.hunt.Symptom.Kind;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.OperationConflict;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.scenario.AlarmWatch;
import io.lifeboat.cluster.scenario.ScenarioReport;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each oracle gets a planted fault, and the nearest history without one. */
class OraclesTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final CommandId REPAIR = new CommandId("repair-1");
  private static final CommandId COMMAND = new CommandId("c1");
  private static final BreakerView CLOSED =
      new BreakerView(BreakerState.CLOSED, 0, null, null, 10_000, 20, null);
  private static final Outcome REFUSED = new Outcome.Fail(FailReason.UNSAFE, Phrase.verbatim("no"));

  private final List<FactRecord> facts = new ArrayList<>();
  private final List<AnswerOracle.Answer> answers = new ArrayList<>();
  private long announced = 100;
  private AlarmWatch alarms = AlarmWatch.NONE;

  @BeforeEach
  void startCluster() {
    add(new Fact.ClusterStarting(List.of(N1, N2, N3), 300, 60, false, 1, EngineKind.ATOMIX, false));
    Stream.of(N1, N2, N3).forEach(node -> add(new Fact.NodeStarting(node)));
    add(new Fact.LeaderElected(N1, 1));
    add(new Fact.NodeLevels(N1, 1, N1, 10, 10, 10));
  }

  @ParameterizedTest
  @CsvSource({
    "ETCD, none, true",
    "ETCD, replace, false",
    "ETCD, rebuild, false",
    "ATOMIX, none, false"
  })
  void onlyEtcdIsExcusedForStartingWipedMemberUnderItsOldId(
      EngineKind engine, String cure, boolean isExcused) {
    facts.clear();
    add(new Fact.ClusterStarting(List.of(N1, N2, N3), 300, 60, false, 1, engine, false));
    add(fault(FaultKind.WIPED_DISK, N2, FaultPhase.RUNNING));
    add(new Fact.NodeStarted(N3, 1, 10));
    assertThat(Amnesia.find(facts)).isEmpty();

    if (cure.equals("replace")) {
      add(new Fact.NodeRemoved(N2));
    } else if (cure.equals("rebuild")) {
      add(new Fact.RepairChanged(N2, RepairKind.REBUILD, RepairPhase.STARTED, Phrase.EMPTY, null));
    }
    add(new Fact.NodeStarted(N2, 1, 0));

    assertThat(Amnesia.find(facts).isPresent()).isEqualTo(isExcused);
  }

  @Test
  void repairMustNotStopNeededNode() {
    cutOffN3();
    add(new Fact.DamageFound(N2, ScanOccasion.ON_DEMAND, List.of(), 1));
    add(REPAIR, new Fact.NodeStopped(N2));
    assertThat(found()).containsExactly(Kind.REPAIR_COST_QUORUM);

    add(new Fact.FactsDropped(1));
    assertThat(found()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"n2, 1, 2, true", "n1, 1, 2, false", "n2, -1, 2, false", "n2, 1, 1000, false"})
  void outvotedReplicaMustAnswerNoClientUntilItAgreesAgain(
      String node, long askedMs, long answeredMs, boolean isFinding) {
    long at = outvoteN2();
    addAt(at + 1_000_000, new Fact.ReplicasAgree(20, "a", List.of(N1, N2, N3)));

    answers.add(
        new AnswerOracle.Answer(new NodeId(node), at + askedMs * 1_000, at + answeredMs * 1_000));

    assertThat(found()).isEqualTo(isFinding ? List.of(Kind.WRONG_REPLICA_ANSWERED) : List.of());
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void wrongReplicaThatIsAskedByNameMustSaySo(boolean saysSo, boolean isFinding) {
    long at = outvoteN2();
    addAt(
        at + 1,
        new Fact.CommandRequested(
            COMMAND, new OperatorCommand.LocalRead(N2, "k"), Actor.OPERATOR, null));
    addAt(
        at + 2,
        new Fact.CommandCompleted(
            COMMAND, new Outcome.Ok(new ReadAnswer("321", 5, N2, saysSo).toPhrase())));
    addAt(at + 1_000_000, new Fact.NodeLevels(N1, 1, N1, 10, 10, 10));

    assertThat(found()).isEqualTo(isFinding ? List.of(Kind.WRONG_REPLICA_ANSWERED) : List.of());
  }

  private long outvoteN2() {
    List<DigestGroup> groups =
        List.of(new DigestGroup("a", List.of(N1, N3)), new DigestGroup("b", List.of(N2)));
    add(new Fact.ReplicasDiffer(10, groups, List.of(N2)));
    return facts.getLast().atMicros();
  }

  private void addAt(long atMicros, Fact fact) {
    facts.add(new FactRecord(facts.size() + 1, atMicros, FactRecord.CONDUCTOR, null, fact));
  }

  @Test
  void repairMustNotRemoveNeededNode() {
    cutOffN3();
    startRebuild(N2);
    configure(N1, N3);
    assertThat(found()).containsExactly(Kind.REPAIR_COST_QUORUM);
  }

  @Test
  void faultWhileNodeStopsIsNotTheRepairsDoing() {
    add(new Fact.DamageFound(N2, ScanOccasion.ON_DEMAND, List.of(), 1));
    cutOffN3();
    add(REPAIR, new Fact.NodeStopped(N2));
    assertThat(found()).isEmpty();
  }

  @Test
  void faultDuringRebuildIsNotTheRepairsDoing() {
    startRebuild(N2);
    cutOffN3();
    configure(N1, N3);
    assertThat(found()).isEmpty();
  }

  @Test
  void repairMayReplaceCopyOfWrongStateButNotCorrectOne() {
    add(fault(FaultKind.WRONG_APPLY, N1, FaultPhase.VERIFIED));
    add(new Fact.MessageSent(N1, N2, MessageKind.INSTALL, 1));
    startRebuild(N2);
    add(REPAIR, new Fact.NodeRemoved(N2));
    assertThat(found()).isEmpty();

    startRebuild(N3);
    add(REPAIR, new Fact.NodeRemoved(N3));
    assertThat(found()).containsExactly(Kind.REPAIR_COST_COPY);
  }

  @ParameterizedTest
  @CsvSource({"9, false, true", "10, false, false", "9, true, false"})
  void learnerIsCopyOnceItHasCaughtUp(long index, boolean confirmed, boolean unsafe) {
    configure(N1, N3);
    add(new Fact.NodeRemoved(N2));
    add(new Fact.NodeStarting(N2));
    add(new Fact.NodeLevels(N2, 1, N1, index, index, index));
    wipeN3(confirmed);
    assertThat(found()).isEqualTo(unsafe ? List.of(Kind.UNSAFE_DAMAGE) : List.of());
  }

  @Test
  void damagedNodeIsNoCopy() {
    add(fault(FaultKind.FILES, N2, FaultPhase.RUNNING));
    wipeN3(false);
    assertThat(found()).containsExactly(Kind.UNSAFE_DAMAGE);
  }

  @Test
  void quarantineNeedsInjectedDamage() {
    add(fault(FaultKind.FILES, N2, FaultPhase.VERIFIED));
    add(new Fact.NodeQuarantined(N2, Phrase.verbatim("damaged")));
    assertThat(found()).isEmpty();

    add(fault(FaultKind.SLOW_DISK, N3, FaultPhase.VERIFIED));
    add(new Fact.NodeQuarantined(N3, Phrase.verbatim("damaged")));
    assertThat(found()).containsExactly(Kind.FALSE_QUARANTINE);
  }

  @Test
  void refusedCommandMustNotEndAnotherFault() {
    add(new CommandId("c0"), fault(FaultKind.KILL, N2, FaultPhase.RUNNING));
    add(COMMAND, fault(FaultKind.KILL, N2, FaultPhase.COMPLETED));
    assertThat(found()).isEmpty();

    add(new Fact.CommandCompleted(COMMAND, REFUSED));
    assertThat(found()).containsExactly(Kind.REFUSAL_HAD_EFFECT);
  }

  @Test
  void startMayFailBecauseItsProcessExited() {
    startN2(new OperatorCommand.StartNode(N2));
    add(new Fact.NodeDied(N2, Phrase.EMPTY));
    add(new Fact.CommandCompleted(COMMAND, REFUSED));
    assertThat(found()).isEmpty();

    add(COMMAND, new Fact.NodeStarted(N2, 0, 0));
    assertThat(found()).containsExactly(Kind.REFUSAL_HAD_EFFECT);
  }

  @Test
  void failedStartMustNotLeaveNodeRunning() {
    add(new Fact.NodeDied(N2, Phrase.EMPTY));
    startN2(new OperatorCommand.StartNode(N2));
    add(new Fact.NodeDied(N3, Phrase.EMPTY));
    add(new Fact.CommandCompleted(COMMAND, REFUSED));
    add(new Fact.NodeDied(N2, Phrase.EMPTY));
    assertThat(found()).containsExactly(Kind.REFUSAL_HAD_EFFECT);
  }

  @Test
  void exitExcusesNoOtherChangeOfStart() {
    add(new CommandId("c0"), fault(FaultKind.KILL, N2, FaultPhase.RUNNING));
    startN2(new OperatorCommand.StartNode(N2));
    add(COMMAND, fault(FaultKind.KILL, N2, FaultPhase.COMPLETED));
    add(new Fact.NodeDied(N2, Phrase.EMPTY));
    add(new Fact.CommandCompleted(COMMAND, REFUSED));
    assertThat(found()).containsExactly(Kind.REFUSAL_HAD_EFFECT);
  }

  @Test
  void exitExcusesNoOtherCommand() {
    startN2(new OperatorCommand.AddNode(N2));
    add(new Fact.NodeDied(N2, Phrase.EMPTY));
    add(new Fact.CommandCompleted(COMMAND, REFUSED));
    assertThat(found()).containsExactly(Kind.REFUSAL_HAD_EFFECT);
  }

  private void startN2(OperatorCommand command) {
    add(new Fact.CommandRequested(COMMAND, command, null, null));
    add(COMMAND, new Fact.NodeStarted(N2, 0, 0));
  }

  @Test
  void isolationMayExtendToRefusedMember() {
    add(new Fact.CommandRequested(COMMAND, new OperatorCommand.AddNode(NodeId.of(4)), null, null));
    add(COMMAND, new Fact.LinkCut(N1, NodeId.of(4)));
    add(new Fact.CommandCompleted(COMMAND, REFUSED));
    assertThat(found()).isEmpty();
  }

  @Test
  void refusedCommandMustNotActLater() {
    add(COMMAND, fault(FaultKind.FILES, N2, FaultPhase.FAILED));
    add(new Fact.CommandCompleted(COMMAND, REFUSED));
    assertThat(found()).isEmpty();

    add(COMMAND, new Fact.NodeRemoved(N2));
    assertThat(found()).containsExactly(Kind.REFUSAL_HAD_EFFECT);
  }

  @ParameterizedTest
  @CsvSource({"2, 2,", "1, 2, LOSS_MISCOUNTED", "3, 2, LOSS_MISCOUNTED", "2, 1, LOSS_UNANNOUNCED"})
  void lossIsAnnouncedAndCountedExactly(long counted, long preview, @Nullable Kind expected) {
    announced = preview;
    write("kept", 1L);
    write("a", 1L);
    write("a", 2L);
    write("lost", 1L);
    recover(counted);
    write("a", 2L);
    assertThat(found()).isEqualTo(Stream.ofNullable(expected).toList());
  }

  @Test
  void unansweredWriteMayStandInForLostOne() {
    write("a", null);
    write("a", 1L);
    recover(1);
    write("a", 2L);
    assertThat(found()).isEmpty();
  }

  @Test
  void recoveryExplainsOnlyTheLossThatItCounted() {
    recover(2);
    LossOracle oracle = new LossOracle(facts);
    assertThat(oracle.explains(PlanGenerator.WRITES_READABLE, audit(2, 0))).isTrue();
    assertThat(oracle.explains(PlanGenerator.WRITES_READABLE, audit(3, 0))).isFalse();
    assertThat(oracle.explains(PlanGenerator.WRITES_READABLE, audit(2, 1))).isFalse();
    assertThat(oracle.explains("log-matching", audit(2, 0))).isFalse();
  }

  @Test
  void recoveryExplainsOnlyConflictsAcrossIt() {
    ClientOperation first = write("a", 1L);
    ClientOperation second = write("a", 1L);
    recover(2);
    ClientOperation third = write("a", 1L);
    assertThat(isExplained(first, third)).isTrue();
    assertThat(isExplained(first, second)).isFalse();
    assertThat(isExplained(third, write("a", 1L))).isFalse();
  }

  private boolean isExplained(ClientOperation one, ClientOperation other) {
    OperationConflict conflict = new OperationConflict(List.of(one, other), List.of(), "", 1, 0);
    add(new Fact.OperationsJudged(false, 2, 1, 0, null, conflict, now()));
    return new LossOracle(facts).explains("linearizable", audit(2, 0));
  }

  private static ScenarioReport.Operations audit(long lost, long doubled) {
    return new ScenarioReport.Operations(9, 0, 0, 0, lost, 0, 9, doubled);
  }

  /** A write without a revision has no answer. */
  private ClientOperation write(String key, @Nullable Long revision) {
    ClientOperation write =
        new ClientOperation(
            "load",
            key,
            ClientAction.WRITE,
            "v" + now(),
            null,
            null,
            revision == null ? OperationEnding.NOT_KNOWN : OperationEnding.OK,
            now(),
            revision == null ? null : now() + 1,
            revision,
            N1);
    add(new Fact.OperationHistory(1, List.of(write), now(), 0));
    return write;
  }

  private void recover(long counted) {
    add(new Fact.NodeLevels(N1, 1, N1, 20, 20, 20));
    add(COMMAND, new Fact.QuorumRecovered(N3, 12, List.of(N1, N2), counted, "old", null));
  }

  private void wipeN3(boolean confirmed) {
    add(new Fact.CommandRequested(COMMAND, new NemesisCommand.WipeDisk(N3, confirmed), null, null));
    add(COMMAND, fault(FaultKind.WIPED_DISK, N3, FaultPhase.INJECTING));
  }

  private void cutOffN3() {
    add(new Fact.LinkCut(N1, N3));
    add(new Fact.LinkCut(N3, N2));
  }

  @ParameterizedTest
  @CsvSource({
    "STALE_READS, FORCED_OFF, LINEARIZABLE_READ, NORMAL, STALE_READ, true",
    "STALE_READS, FORCED_OFF, LOCAL_READ, NORMAL, STALE_READ, false",
    "STALE_READS, FORCED_ON, SCAN, NORMAL, FULL, true",
    "STALE_READS, AUTO, SCAN, NORMAL, STALE_READ, false",
    "SHED_BATCH, FORCED_ON, SCAN, BATCH, STALE_READ, true",
    "SHED_NORMAL, FORCED_ON, WRITE, NORMAL, FULL, true",
    "SHED_NORMAL, FORCED_ON, WRITE, CRITICAL, FULL, false",
    "SHED_NORMAL, FORCED_ON, ADMIN, NORMAL, FULL, false",
    "READ_ONLY, FORCED_ON, WRITE, CRITICAL, FULL, true",
    "READ_ONLY, FORCED_OFF, WRITE, CRITICAL, FULL, false",
    "QUEUE_WRITES, FORCED_OFF, WRITE, NORMAL, QUEUED, true",
    "PAUSE_SCANS, FORCED_ON, SCAN, CRITICAL, FULL, true"
  })
  void answerMustNotContradictForcedSwitch(
      DegradeSwitch degradeSwitch,
      SwitchPosition position,
      RequestKind kind,
      RequestPriority priority,
      Treatment got,
      boolean isFinding) {
    turn(degradeSwitch, position);
    report();
    report(
        new ClassFigures(
            kind,
            priority,
            got == Treatment.FULL ? 1 : 0,
            got == Treatment.STALE_READ ? 1 : 0,
            got == Treatment.QUEUED ? 1 : 0,
            0,
            0,
            0,
            1L));
    report();

    assertThat(found()).isEqualTo(isFinding ? List.of(Kind.SWITCH_CONTRADICTED) : List.of());
  }

  @ParameterizedTest
  @CsvSource({"60000, true", "500, false"})
  void acknowledgedSwitchMustActUntilItExpires(long durationMs, boolean isFinding) {
    add(
        new Fact.CommandRequested(
            COMMAND,
            new SwitchCommand.ForceSwitch(
                DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON, "ada", "", durationMs, false),
            null,
            null));
    add(new Fact.CommandCompleted(COMMAND, Outcome.Ok.PLAIN));
    report();
    report(writes(1, 1));
    report();

    assertThat(found()).isEqualTo(isFinding ? List.of(Kind.SWITCH_CONTRADICTED) : List.of());
  }

  @Test
  void requestsBeforeAndAfterSwitchDoNotContradictIt() {
    report(writes(3, 0));
    turn(DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON);
    report(writes(1, 1));
    report(writes(0, 3));
    report(writes(1, 1));
    turn(DegradeSwitch.READ_ONLY, SwitchPosition.AUTO);
    report(writes(1, 1));

    assertThat(found()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "12, NORMAL, 0, 5, requests-failing, 99, true",
    "12, NORMAL, 0, 5, requests-failing, 6, false",
    "20, NORMAL, 0, 5, requests-failing, 15, true",
    "12, NORMAL, 0, 5, node-down, 1, true",
    "9, NORMAL, 0, 10, requests-failing, 99, false",
    "12, NORMAL, 0, 4, requests-failing, 99, false",
    "12, NORMAL, 10, 0, shed-rate, 6, false",
    "12, NORMAL, 10, 0, shed-rate, 99, true",
    "12, CRITICAL, 10, 0, shed-rate, 6, true"
  })
  void clientsMustNotFailForTenSecondsWithoutAlarm(
      int seconds,
      RequestPriority priority,
      long refused,
      long notKnown,
      String alarm,
      long raisedAtSecond,
      boolean isFinding) {
    alarms = raising(alarm, raisedAtSecond);
    load(seconds, priority, refused, notKnown);

    assertThat(found()).isEqualTo(isFinding ? List.of(Kind.FAILURE_UNANNOUNCED) : List.of());
  }

  @Test
  void pauseOfMachineExcusesMissingAlarm() {
    alarms = raising("requests-failing", 99);
    load(6, RequestPriority.NORMAL, 0, 10);
    add(new Fact.MachinePaused(250));
    load(6, RequestPriority.NORMAL, 0, 10);

    assertThat(found()).isEmpty();
  }

  /** Ten requests in each slot. */
  private void load(int seconds, RequestPriority priority, long refused, long notKnown) {
    RequestCounts counts =
        new RequestCounts(10, 10 - refused - notKnown, 0, refused, 0, notKnown, 0);
    for (int slot = 0; slot < 4 * seconds; slot++) {
      DueRequests due =
          new DueRequests(now() / 1_000, priority, counts, Latencies.NONE, null, null);
      add(
          new Fact.GatewayFigures(
              250, List.of(), List.of(), CLOSED, 0, 0, 0, 0, List.of(due), null, null));
    }
  }

  private static AlarmWatch raising(String alarm, long atSecond) {
    return new AlarmWatch() {
      private boolean isActive;

      @Override
      public void onFact(FactRecord record) {
        isActive = record.atMicros() >= atSecond * 1_000_000;
      }

      @Override
      public AlarmWatch.Seen since(long atMicros) {
        return new AlarmWatch.Seen(Set.of(), isActive ? Set.of(alarm) : Set.of());
      }
    };
  }

  private void turn(DegradeSwitch degradeSwitch, SwitchPosition position) {
    add(
        new Fact.DegradeSwitchChanged(
            degradeSwitch, position, false, false, false, "ada", "", 1L, null));
  }

  private static ClassFigures writes(long arrived, long served) {
    return new ClassFigures(
        RequestKind.WRITE, RequestPriority.NORMAL, served, 0, 0, 0, 0, 0, arrived);
  }

  private void report(ClassFigures... classes) {
    add(
        new Fact.GatewayFigures(
            250, List.of(classes), List.of(), CLOSED, 0, 0, 0, 0, List.of(), null, null));
  }

  private void startRebuild(NodeId node) {
    add(
        REPAIR,
        new Fact.RepairChanged(node, RepairKind.REBUILD, RepairPhase.STARTED, Phrase.EMPTY, null));
  }

  private void configure(NodeId... voters) {
    add(
        new Fact.ConfigurationChanged(
            N1, 11, 1, Stream.of(voters).map(node -> new Member(node, MemberType.VOTER)).toList()));
  }

  private static Fact fault(FaultKind kind, NodeId node, FaultPhase phase) {
    return new Fact.FaultChanged(kind + " " + node, kind, List.of(node), phase, null, Phrase.EMPTY);
  }

  private void add(Fact fact) {
    add(null, fact);
  }

  private void add(@Nullable CommandId cause, Fact fact) {
    facts.add(new FactRecord(facts.size() + 1L, now(), FactRecord.CONDUCTOR, cause, fact));
  }

  private long now() {
    return facts.size() * 250_000L;
  }

  private List<Kind> found() {
    return Oracles.judge(facts, answers, (_, _) -> announced, alarms).stream()
        .map(Symptom::kind)
        .toList();
  }
}
