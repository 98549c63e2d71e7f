package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check {@code recovers}, with a planted fault for each thing that it requires. */
@Timeout(300)
class RecoversCheckTest {
  private static final RunLimits LIMITS =
      new RunLimits(20_000, 20_000, 300, 20_000, 0, 0, 300, 1_000, 0);
  private static final String KILL_LEADER =
      "{\"atMs\": 0, \"do\": \"kill\", \"target\": \"leader\"}";
  private static final int PATIENT_MS = 60_000;
  private static final int SHORT_MS = 200;

  private ScriptedCluster cluster;
  private Algorithm algorithm = Algorithm.RAFT;
  private List<Integer> applying = List.of(1, 2, 3);
  private Outcome written = new Outcome.Ok(Explanation.READ_VALUE.of("v", 7));

  @Test
  void holdsWhileMinorityStaysDown() throws Exception {
    applying = List.of(2, 3);

    CheckResult check = run(KILL_LEADER, PATIENT_MS, _ -> {}).report().checks().getFirst();

    assertThat(check.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(check.evidence()).contains("n2 was the leader").endsWith("n1 was down or isolated.");
    assertThat(cluster.asked().getLast()).isInstanceOf(OperatorCommand.ClientWrite.class);
  }

  @Test
  void detectsMajorityThatElectsNoLeader() throws Exception {
    RunResult result = run(KILL_LEADER, SHORT_MS, c -> c.afterStart = () -> c.elects = false);

    assertFailed(result, RecoveryResult.Stage.NO_LEADER, "there was no leader.");
  }

  @Test
  void detectsLeaderThatAcceptsNoWrites() throws Exception {
    written = new Outcome.Fail(FailReason.ENGINE, Phrase.verbatim("stuck"));

    assertFailed(
        run("", SHORT_MS, _ -> {}), RecoveryResult.Stage.NO_WRITE, "no write was acknowledged");
  }

  @Test
  void detectsMemberDroppedOnlyByLeader() throws Exception {
    applying = List.of(1, 2);

    RunResult result = run("", 2_000, c -> c.afterStart = () -> configure(c, 2, 3, 3));

    assertFailed(
        result,
        RecoveryResult.Stage.MEMBER_BEHIND,
        "but n2 had a different configuration and n3 was at index 0.");
  }

  @Test
  void detectsMemberThatCannotVote() throws Exception {
    List<Member> members =
        List.of(
            new Member(NodeId.of(1), MemberType.VOTER),
            new Member(NodeId.of(2), MemberType.VOTER),
            new Member(NodeId.of(3), MemberType.PROMOTABLE));
    Runnable demote =
        () ->
            members.forEach(
                each -> cluster.tell(new Fact.ConfigurationChanged(each.node(), 1, 1, members)));

    RunResult result = run("", 2_000, c -> c.afterStart = demote);

    assertFailed(result, RecoveryResult.Stage.MEMBER_BEHIND, "but n3 could not vote yet.");
  }

  @Test
  void detectsNodeThatRebuildHasLeftOutside() throws Exception {
    applying = List.of(1, 2);
    NodeId node = NodeId.of(3);
    CommandId id = new CommandId("repair-1");
    Runnable interrupt =
        () -> {
          cluster.tell(
              new Fact.RepairChanged(
                  node, RepairKind.REBUILD, RepairPhase.STARTED, Phrase.EMPTY, null),
              id);
          cluster.tell(new Fact.NodeRemoved(node), id);
          cluster.tell(
              new Fact.RepairChanged(
                  node, RepairKind.REBUILD, RepairPhase.FAILED, Phrase.EMPTY, null),
              id);
        };

    RunResult result = run("", 2_000, c -> c.afterStart = interrupt);

    assertFailed(result, RecoveryResult.Stage.MEMBER_BEHIND, "but n3 had not joined again.");
  }

  @Test
  void removedNodeNeedNotCatchUp() throws Exception {
    applying = List.of(1, 2);

    RunResult result = run("", PATIENT_MS, c -> c.afterStart = () -> configure(c, 2, 2, 3));

    assertThat(result.report().checks().getFirst().verdict()).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void failureAtStepCountsDespiteLaterRecovery() throws Exception {
    String steps =
        KILL_LEADER
            + """
            , {"atMs": 0, "do": "await-recovery", "ms": 200, "expect": "any"},
            {"atMs": 0, "do": "heal-all"}\
            """;

    RunResult result = run(steps, PATIENT_MS, c -> c.afterStart = () -> c.elects = false);

    assertThat(result.recoveries())
        .extracting(RecoveryResult::reached)
        .containsExactly(RecoveryResult.Stage.NO_LEADER, RecoveryResult.Stage.RECOVERED);
    assertThat(result.report().checks().getFirst().verdict()).isNotEqualTo(Verdict.HOLDS);
  }

  @Test
  void failureEvidenceListsRemainingFaults() throws Exception {
    RunResult down =
        run(
            "{\"atMs\": 0, \"do\": \"kill\", \"target\": [\"n1\", \"n2\"]}",
            SHORT_MS,
            c -> c.afterStart = () -> c.elects = false);
    applying = List.of(1, 2);
    Fact cut =
        new Fact.FaultChanged(
            "f1", FaultKind.PARTITION, List.of(), FaultPhase.RUNNING, null, Phrase.EMPTY);
    RunResult split = run("", SHORT_MS, c -> c.afterStart = () -> c.tell(cut));

    assertThat(down.report().checks().getFirst().verdict()).isEqualTo(Verdict.BROKEN);
    assertThat(down.recoveries().getFirst().evidence())
        .endsWith("No majority is up: 1 of 3 voters.");
    assertThat(split.recoveries().getFirst().evidence())
        .endsWith("Faults are still active: partition.");
    assertThat(List.of(down, split))
        .flatExtracting(RunResult::recoveries)
        .noneMatch(RecoveryResult::isViolation);
  }

  @Test
  void damagedNodeDoesNotCountTowardMajority() throws Exception {
    Fact damage =
        new Fact.FaultChanged(
            "f1", FaultKind.FILES, List.of(NodeId.of(2)), FaultPhase.VERIFIED, null, Phrase.EMPTY);

    RunResult result =
        run(
            KILL_LEADER,
            SHORT_MS,
            c ->
                c.afterStart =
                    () -> {
                      c.elects = false;
                      c.tell(damage);
                    });

    assertThat(result.recoveries().getFirst().isViolation()).isFalse();
    assertThat(result.recoveries().getFirst().evidence())
        .endsWith("No majority with intact files is up: 1 of 3 voters.");
  }

  @ParameterizedTest
  @CsvSource({"PAXOS, false", "RAFT, true"})
  void disputeExplainsLaggingMemberOnlyOnPaxos(Algorithm kind, boolean isViolation)
      throws Exception {
    algorithm = kind;
    applying = List.of(1, 2);
    Fact dispute =
        new Fact.ReplicasDiffer(
            5,
            List.of(
                new DigestGroup("a", List.of(NodeId.of(1))),
                new DigestGroup("b", List.of(NodeId.of(2)))),
            List.of());

    RunResult result = run("", 2_000, c -> c.afterStart = () -> c.tell(dispute));

    assertThat(result.recoveries().getFirst().evidence()).contains("n3 was at index 0");
    assertThat(result.recoveries().getFirst().isViolation()).isEqualTo(isViolation);
  }

  @Test
  void damageDuringRebuildOutlastsIt() throws Exception {
    NodeId node = NodeId.of(2);
    Fact damage =
        new Fact.FaultChanged(
            "f1", FaultKind.FILES, List.of(node), FaultPhase.VERIFIED, null, Phrase.EMPTY);
    Fact rebuilt =
        new Fact.RepairChanged(node, RepairKind.REBUILD, RepairPhase.COMPLETED, Phrase.EMPTY, null);

    RunResult result =
        run(
            KILL_LEADER,
            SHORT_MS,
            c ->
                c.afterStart =
                    () -> {
                      c.elects = false;
                      c.tell(damage);
                      c.tell(rebuilt);
                    });

    assertThat(result.recoveries().getFirst().evidence())
        .endsWith("No majority with intact files is up: 1 of 3 voters.");
  }

  @Test
  void damagedMemberNeedNotCatchUpWithoutAutomaticRepair() throws Exception {
    applying = List.of(1, 2);
    Fact damage =
        new Fact.FaultChanged(
            "f1", FaultKind.FILES, List.of(NodeId.of(3)), FaultPhase.VERIFIED, null, Phrase.EMPTY);

    RunResult result = run("", PATIENT_MS, c -> c.afterStart = () -> c.tell(damage));

    assertThat(result.report().checks().getFirst().verdict()).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void failureOnOverloadedMachineIsInconclusive() {
    RecoveryResult idle =
        new RecoveryResult(RecoveryResult.Stage.NO_LEADER, "No leader.", false, 10_000, 999, false);
    RecoveryResult busy =
        new RecoveryResult(
            RecoveryResult.Stage.NO_LEADER, "No leader.", false, 10_000, 1_000, false);

    assertThat(idle.verdict()).isEqualTo(Verdict.BROKEN);
    assertThat(busy.verdict()).isEqualTo(Verdict.NOT_KNOWN);
    assertThat(busy.isViolation()).isFalse();
    assertThat(busy.describe()).contains("too busy", "1000 ms late");
  }

  /** The verdict is "broken" unless the machine of the test is overloaded. */
  private static void assertFailed(RunResult result, RecoveryResult.Stage stage, String text) {
    RecoveryResult recovery = result.recoveries().getFirst();
    assertThat(recovery.reached()).isEqualTo(stage);
    assertThat(recovery.explained()).isFalse();
    CheckResult check = result.report().checks().getFirst();
    assertThat(check.verdict()).isEqualTo(recovery.verdict()).isNotEqualTo(Verdict.HOLDS);
    assertThat(check.evidence()).contains(text);
  }

  /** Gives n1, n2 and n3 configurations with this many members, from n1 on. */
  private static void configure(ScriptedCluster cluster, int... sizes) {
    for (int i = 0; i < sizes.length; i++) {
      List<Member> members =
          IntStream.rangeClosed(1, sizes[i])
              .mapToObj(n -> new Member(NodeId.of(n), MemberType.VOTER))
              .toList();
      cluster.tell(new Fact.ConfigurationChanged(NodeId.of(i + 1), 1, 1, members));
    }
  }

  private RunResult run(String steps, int limitMs, Consumer<ScriptedCluster> change)
      throws Exception {
    Scenario scenario =
        ScenarioParser.parse(
            "x.json",
            """
            {"name": "x", "nodes": 3, "durationMs": 100, "settleMs": 0, "steps": [%s],
             "algorithm": "%s", "checks": [{"name": "recovers", "ms": %d}]}
            """
                .formatted(steps, algorithm.word(), limitMs));
    ScenarioRunner runner =
        new ScenarioRunner(
            config -> {
              cluster = new ScriptedCluster(config);
              cluster.answers =
                  command -> {
                    if (command instanceof NemesisCommand.HealAll) {
                      cluster.tell(new Fact.LeaderReady(NodeId.of(2), 9, 1));
                    }
                    if (!(command instanceof OperatorCommand.ClientWrite)) {
                      return CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
                    }
                    applying.forEach(
                        n -> cluster.tell(new Fact.NodeLevels(NodeId.of(n), 1, null, 7, 7, 7)));
                    return CompletableFuture.completedFuture(written);
                  };
              change.accept(cluster);
              return cluster;
            },
            LIMITS);
    return runner.runWithDetails(scenario, scenario.config(1), _ -> {}, false);
  }
}
