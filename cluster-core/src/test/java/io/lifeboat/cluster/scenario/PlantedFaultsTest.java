package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.DigestAgreement;
import io.lifeboat.cluster.checker.SafetyProperty;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.checker.linearizability.CheckLimits;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityChecker;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityFacts;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityResult;
import io.lifeboat.cluster.checker.linearizability.StartingValue;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.workload.WriteLedger;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** For each check of a scenario there are faults that it has to find. */
class PlantedFaultsTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  /** A fault and what the check says of the run in which it happened. */
  record Planted(String fault, CheckResult found) {
    @Override
    public String toString() {
      return found.name() + ": " + fault;
    }
  }

  static Stream<Planted> faults() {
    return Stream.of(
            safetyFaults(),
            digestFaults(),
            writeFaults(),
            operationFaults(),
            serviceFaults(),
            recoveryFaults(),
            repairFaults(),
            symptomFaults(),
            workFaults())
        .flatMap(each -> each);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("faults")
  void detectsPlantedFault(Planted planted) {
    assertThat(planted.found.verdict()).as(planted.found.evidence()).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void everyCheckHasPlantedFault() {
    Set<String> checks = new TreeSet<>(Checks.names());
    checks.add(RunReporter.STEPS_CARRIED_OUT);
    assertThat(faults().map(each -> each.found.name()).collect(Collectors.toSet()))
        .containsExactlyInAnyOrderElementsOf(checks);
  }

  private static Stream<Planted> symptomFaults() {
    RunEvidence calm =
        SymptomChecksTest.evidence(
            new Symptoms(0, 0, new AlarmWatch.Seen(Set.of(), Set.of()), ServiceAccount.EMPTY, 0),
            0);
    RunEvidence outage = SymptomChecksTest.evidence(ClientChecksTest.RUN, 0);
    RequestSelection all = new RequestSelection(null, 0, null);
    return Stream.of(
        new Planted("requests are not sent", new ServedAtLeast(60, all).evaluate(outage)),
        new Planted("only few answers are fast", new LatencyAtMost(500, 99, all).evaluate(outage)),
        new Planted("an alarm", new AlarmNotRaised(List.of("node-down")).evaluate(outage)),
        new Planted("the leader stays", new Check.LeaderChanges(1, 9, 0).evaluate(calm)),
        new Planted("no alarm", new Check.AlarmRaised(List.of("no-leader"), false).evaluate(calm)));
  }

  private static Stream<Planted> workFaults() {
    RunEvidence run =
        SymptomChecksTest.evidence(ClientChecksTest.RUN, 0, new WorkCheck.Work(50, 1, 0, 5_001));
    return Stream.of(
        new Planted("a stale write", new WorkCheck(WorkCheck.Figure.STALE_WRITES, 0).evaluate(run)),
        new Planted(
            "the work stands still",
            new WorkCheck(WorkCheck.Figure.WITHOUT_WORKER, 5_000).evaluate(run)));
  }

  // Safety properties

  private static Stream<Planted> safetyFaults() {
    Fact leads = new Fact.LeaderElected(N1, 1);
    return Stream.of(
        safety(SafetyProperty.ELECTION_SAFETY, "two leaders", leads, new Fact.LeaderElected(N2, 1)),
        safety(
            SafetyProperty.LEADER_APPEND_ONLY,
            "a leader's log becomes shorter",
            leads,
            new Fact.NodeLevels(N1, 1, N1, 5, 5, 10),
            new Fact.NodeLevels(N1, 1, N1, 5, 5, 9)),
        safety(
            SafetyProperty.LOG_MATCHING,
            "committed entries differ",
            new Fact.LogBlock(N1, 1, 64, 1, "a"),
            new Fact.LogBlock(N2, 1, 64, 1, "b")),
        safety(
            SafetyProperty.ONE_DECREE_PER_SLOT,
            "a slot has two decrees",
            new Fact.ClusterStarting(List.of(N1, N2), 500, 100, false, 1, EngineKind.PAXOS, false),
            new Fact.LogBlock(N1, 1, 16, 0, "a"),
            new Fact.LogBlock(N2, 1, 16, 0, "b")),
        safety(
            SafetyProperty.LEADER_COMPLETENESS,
            "a leader lacks a committed entry",
            leads,
            new Fact.LeaderReady(N1, 1, 10),
            new Fact.LeaderElected(N2, 2),
            new Fact.LeaderReady(N2, 2, 9)),
        safety(
            SafetyProperty.STATE_MACHINE_SAFETY,
            "an entry is applied differently",
            new Fact.ReplicaDigest(N1, 9, "a"),
            new Fact.ReplicaDigest(N2, 9, "b")));
  }

  private static Planted safety(SafetyProperty property, String fault, Fact... facts) {
    return new Planted(fault, new Check.Safety(property).evaluate(run(facts)));
  }

  // States

  private static Stream<Planted> digestFaults() {
    Fact starting =
        new Fact.ClusterStarting(List.of(N1, N2, N3), 500, 100, false, 1, EngineKind.ATOMIX, false);
    return Stream.of(
        digests(
            "an entry is applied differently",
            starting,
            new Fact.ReplicaDigest(N1, 9, "a"),
            new Fact.ReplicaDigest(N2, 9, "b")),
        digests(
            "memory changes by itself",
            starting,
            new Fact.ReplicasDiffer(
                9,
                List.of(new DigestGroup("a", List.of(N1, N2)), new DigestGroup("b", List.of(N3))),
                List.of(N3))));
  }

  private static Planted digests(String fault, Fact... facts) {
    CheckResult found = new Check.DigestsAgree().evaluate(run(facts));
    assertThat(found.name()).isEqualTo(DigestAgreement.NAME);
    return new Planted(fault, found);
  }

  // Writes

  private static Stream<Planted> writeFaults() {
    return Stream.of(
        writes("a write is lost", new Versioned("a", 1, 1), "a", "b"),
        writes("the key is gone", null, "a"),
        writes("a write takes effect twice", new Versioned("a", 2, 2), "a"),
        writes("a write is replaced by another", new Versioned("a", 9, 1), "a"),
        writes("a wrong value is applied", new Versioned("54321", 1, 1), "12345"));
  }

  private static Planted writes(String fault, @Nullable Versioned found, String... written) {
    WriteLedger ledger = new WriteLedger();
    for (int i = 1; i <= written.length; i++) {
      Versioned entry = new Versioned(written[i - 1], i, i);
      ledger.recordWrite("k", written[i - 1], new OperationResult.Ok(entry, N1, 1));
    }
    WriteAudit audit = ledger.audit(Map.of("k", new WriteLedger.ReadBack.Found(found)));
    return new Planted(
        fault, new Check.AcknowledgedWritesReadable().evaluate(run(audit, null, List.of())));
  }

  // Operations

  private static Stream<Planted> operationFaults() {
    return Stream.of(
        operations("a stale read", write("a", 1, 2), write("b", 3, 4), read("a", 5, 6)),
        operations("a lost write", write("a", 1, 2), read(null, 3, 4)),
        operations("a wrong value", write("12345", 1, 2), read("54321", 3, 4)),
        operations(
            "a read that goes back",
            write("a", 1, 2),
            write("b", 3, 9),
            read("b", 4, 5),
            read("a", 6, 7)));
  }

  private static Planted operations(String fault, ClientOperation... history) {
    LinearizabilityResult result =
        LinearizabilityChecker.check(List.of(history), CheckLimits.STANDARD, StartingValue.ABSENT);
    Fact.OperationsJudged judged = LinearizabilityFacts.asFact(result, 0, false, 10);
    assertThat(LinearizabilityFacts.conflict(judged).orElseThrow()).isEqualTo(result.conflict());
    return new Planted(fault, new Check.Linearizable().evaluate(run(null, judged, List.of())));
  }

  private static ClientOperation write(String value, long called, long ended) {
    return new ClientOperation(
        "client-" + called,
        "k",
        ClientAction.WRITE,
        value,
        null,
        null,
        OperationEnding.OK,
        called,
        ended,
        null,
        N1);
  }

  private static ClientOperation read(@Nullable String value, long called, long ended) {
    return new ClientOperation(
        "client-" + called,
        "k",
        ClientAction.READ,
        null,
        null,
        value,
        OperationEnding.OK,
        called,
        ended,
        null,
        N2);
  }

  // The service

  private static Stream<Planted> serviceFaults() {
    Fact leaderless =
        new Fact.HealthMeasured(
            new Health(false, false, 0, 0, 0, 0, true, 0, 0, 0, 0, 1, ServiceLevel.NORMAL, 0),
            null);
    Fact inVain = figures(RequestKind.LINEARIZABLE_READ, RequestKind.WRITE);
    RunEvidence unserved = run(leaderless, inVain, inVain);
    RunEvidence away = run(new Fact.ServiceUnavailable(1_000), new Fact.ServiceAvailable(2_000));
    StepRun refused =
        new StepRun(
            1,
            new Step(0, "revert", new StepAction.Revert(1), Step.Expectation.OK, null, null),
            Phrase::toString);
    refused.markNoOp("no such fault");
    return Stream.of(
        new Planted("an outage", new Check.UnavailableAtMost(1_000).evaluate(away)),
        new Planted("reads in vain", new Check.LeaderlessReads(90).evaluate(unserved)),
        new Planted("writes in vain", new Check.LeaderlessWrites(90).evaluate(unserved)),
        new Planted("a refused step", RunReporter.checkStepsExecuted(List.of(refused))));
  }

  @Test
  void doesNotBlameClusterForBusyMachine() {
    RunEvidence away = run(new Fact.ServiceUnavailable(1_000), new Fact.ServiceAvailable(2_000));
    Check.UnavailableAtMost check = new Check.UnavailableAtMost(1_000);

    assertThat(check.evaluate(onBusyMachine(away, 1_200)).verdict()).isEqualTo(Verdict.NOT_KNOWN);
    assertThat(check.evaluate(onBusyMachine(away, 1_200)).evidence())
        .endsWith("threads ran a total of 1200 ms late.");
    assertThat(check.evaluate(onBusyMachine(away, 900)).verdict()).isEqualTo(Verdict.BROKEN);
    assertThat(new Check.UnavailableAtMost(2_000).evaluate(onBusyMachine(away, 900)).verdict())
        .isNotEqualTo(Verdict.BROKEN);
  }

  private static RunEvidence onBusyMachine(RunEvidence run, long threadsLateMs) {
    return new RunEvidence(
        run.safety(),
        run.digests(),
        run.audit(),
        run.auditMissing(),
        run.unavailableMs(),
        run.operations(),
        run.leaderless(),
        run.factsMissing(),
        run.clientHistory(),
        run.clientHistoryMissing(),
        threadsLateMs,
        List.of(),
        false,
        List.of(),
        null,
        new WorkCheck.Work(0, 0, 0, 0));
  }

  /** A period in which ten requests of each kind were left to time out. */
  private static Fact figures(RequestKind... kinds) {
    return new Fact.GatewayFigures(
        250,
        Stream.of(kinds)
            .map(kind -> new ClassFigures(kind, RequestPriority.NORMAL, 0, 0, 0, 0, 0, 10, 10))
            .toList(),
        List.of(),
        new BreakerView(BreakerState.CLOSED, 0, null, null, 10_000, 20, null),
        0,
        32,
        0,
        10,
        null,
        null,
        null);
  }

  // Recovery

  /** {@link RecoversCheckTest} plants these in a cluster. */
  private static Stream<Planted> recoveryFaults() {
    return Stream.of(
            RecoveryResult.Stage.NO_LEADER,
            RecoveryResult.Stage.NO_WRITE,
            RecoveryResult.Stage.MEMBER_BEHIND)
        .map(stage -> new Planted(stage.name(), new Check.Recovers(1).evaluate(endingAt(stage))));
  }

  private static RunEvidence endingAt(RecoveryResult.Stage stage) {
    RunEvidence run = run();
    return new RunEvidence(
        run.safety(),
        run.digests(),
        null,
        "",
        null,
        run.operations(),
        run.leaderless(),
        0,
        null,
        "",
        0,
        List.of(new RecoveryResult(stage, "", false, 1, 0, false)),
        true,
        List.of(),
        null,
        new WorkCheck.Work(0, 0, 0, 0));
  }

  private static Stream<Planted> repairFaults() {
    return Stream.of(
        new Planted("no repair", repaired()),
        new Planted("a failed repair", repaired(RepairPhase.STARTED, RepairPhase.FAILED)),
        new Planted(
            "a failed repair, begun again", repaired(RepairPhase.FAILED, RepairPhase.STARTED)));
  }

  @Test
  void repairCheckHoldsOnceRepairCompletes() {
    assertThat(repaired(RepairPhase.STARTED).verdict()).isEqualTo(Verdict.NOT_KNOWN);
    assertThat(repaired(RepairPhase.FAILED, RepairPhase.STARTED, RepairPhase.COMPLETED).verdict())
        .isEqualTo(Verdict.HOLDS);
  }

  private static CheckResult repaired(RepairPhase... phases) {
    return new Check.Repaired()
        .evaluate(
            run(
                Stream.of(phases)
                    .map(phase ->
                        new Fact.RepairChanged(N1, RepairKind.REBUILD, phase, Phrase.EMPTY, null))
                    .toArray(Fact[]::new)));
  }

  // Runs

  private static RunEvidence run(Fact... facts) {
    return run(null, null, List.of(facts));
  }

  private static RunEvidence run(
      @Nullable WriteAudit audit, Fact.@Nullable OperationsJudged judged, List<Fact> facts) {
    RunState state = new RunState(Environment.system(), new Random(1));
    for (int i = 0; i < facts.size(); i++) {
      state.onFact(
          new FactRecord(i + 1L, (i + 1) * 1_000L, FactRecord.CONDUCTOR, null, facts.get(i)));
    }
    return new RunEvidence(
        state.safety(),
        state.digests(),
        audit,
        "",
        state.unavailableMs(0, 60_000_000),
        state.operations(),
        state.leaderless(),
        state.missingFactCount(),
        judged,
        "",
        0,
        List.of(),
        false,
        state.repairs(),
        null,
        new WorkCheck.Work(0, 0, 0, 0));
  }
}
