package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(300)
class ScenarioRunnerTest {
  private static final RunLimits SHORT = new RunLimits(300, 300, 300, 300, 100, 0, 300, 1_000, 0);

  /** For what must not be given up on a slow machine. */
  private static final RunLimits PATIENT =
      new RunLimits(20_000, 20_000, 20_000, 20_000, 100, 0, 300, 1_000, 0);

  private static final String KILL_LEADER =
      "{\"atMs\": 20, \"do\": \"kill\", \"target\": \"leader\"}";

  private final List<FactRecord> facts = new CopyOnWriteArrayList<>();
  private ScriptedCluster cluster;

  @Test
  void healthyRunPassesAllChecks() throws Exception {
    ScenarioReport report =
        run(3, 200, KILL_LEADER + ", {\"atMs\": 60, \"do\": \"start\", \"target\": \"killed\"}");

    assertThat(report.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(cluster.asked())
        .containsExactly(
            new NemesisCommand.KillNode(NodeId.of(1), 0),
            new OperatorCommand.StartNode(NodeId.of(1)));
    assertThat(report.failovers()).hasSize(1);
    assertThat(report.failovers().getFirst().cause()).isEqualTo(FailoverCause.KILL);
    assertThat(report.unavailableMs()).isBetween(100L, 200L);
    assertThat(report.durationMs()).isBetween(200L, 2_000L);
    assertThat(cluster.closed).isTrue();
  }

  @Test
  void stepWaitsForPreviousCommandOnSameNode() throws Exception {
    CompletableFuture<Outcome> stopping = new CompletableFuture<>();
    List<Integer> askedBefore = new CopyOnWriteArrayList<>();
    ScenarioReport report =
        run(
            3,
            250,
            """
            {"atMs": 10, "do": "stop", "target": "n2"},
            {"atMs": 20, "do": "start", "target": "all-stopped"}\
            """,
            PATIENT,
            c ->
                c.answers =
                    command -> {
                      if (!(command instanceof OperatorCommand.StopNode)) {
                        return CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
                      }
                      CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS)
                          .execute(() -> {
                            askedBefore.add(c.asked().size());
                            c.tell(new Fact.NodeStopped(NodeId.of(2)));
                            stopping.complete(Outcome.Ok.PLAIN);
                          });
                      return stopping;
                    });

    assertThat(askedBefore).as("commands given until it had stopped").containsExactly(1);
    assertThat(cluster.asked())
        .containsExactly(
            new OperatorCommand.StopNode(NodeId.of(2)),
            new OperatorCommand.StartNode(NodeId.of(2)));
    assertThat(verdict(report, "steps-carried-out")).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void clockStartsAfterOneSecondOfClientResponses() throws Exception {
    RunLimits limits = new RunLimits(20_000, 20_000, 300, 300, 100, 0, 300, 1_000, 20_000);
    ScenarioReport report =
        run(
            3,
            100,
            "",
            limits,
            c ->
                c.afterStart =
                    () -> {
                      c.tell(new Fact.ClientOperations(1_000, 9, 9, 3, 0, 0, 0, 900, 1_000, 1_100));
                      CompletableFuture.delayedExecutor(150, TimeUnit.MILLISECONDS)
                          .execute(() ->
                              c.tell(
                                  new Fact.ClientOperations(
                                      1_000, 9, 9, 0, 0, 0, 0, 900, 1_000, 1_100)));
                    });

    assertThat(report.startupMs()).isGreaterThanOrEqualTo(140);
  }

  @Test
  void removesMultipleNodesSequentially() throws Exception {
    List<CompletableFuture<Outcome>> removals = new CopyOnWriteArrayList<>();
    run(
        5,
        200,
        """
        {"atMs": 10, "do": "kill", "target": ["n4", "n5"]},
        {"atMs": 20, "do": "remove-node", "target": "killed"}\
        """,
        PATIENT,
        c ->
            c.answers =
                command -> {
                  if (!(command instanceof OperatorCommand.RemoveNode)) {
                    return CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
                  }
                  assertThat(removals).allMatch(CompletableFuture::isDone);
                  CompletableFuture<Outcome> removal = new CompletableFuture<>();
                  removals.add(removal);
                  CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS)
                      .execute(() -> removal.complete(Outcome.Ok.PLAIN));
                  return removal;
                });

    assertThat(cluster.asked())
        .endsWith(
            new OperatorCommand.RemoveNode(NodeId.of(4)),
            new OperatorCommand.RemoveNode(NodeId.of(5)));
  }

  @Test
  void multiNodeStepCountsFailedCommands() throws Exception {
    Outcome refused = new Outcome.Fail(FailReason.WRONG_STATE, Phrase.verbatim("n3 is busy"));
    ScenarioReport report =
        run(
            3,
            100,
            "{\"atMs\": 10, \"do\": \"stop\", \"target\": [\"n2\", \"n3\"]}",
            PATIENT,
            c ->
                c.answers =
                    command ->
                        CompletableFuture.completedFuture(
                            command.equals(new OperatorCommand.StopNode(NodeId.of(3)))
                                ? refused
                                : Outcome.Ok.PLAIN));

    assertThat(report.steps().getFirst().detail()).startsWith("1 of 2 commands failed: ");
  }

  @Test
  void reportJsonFieldNamesAreStable() throws Exception {
    ScenarioReport report = run(3, 100, KILL_LEADER);
    JsonNode json = JsonMapper.shared().readTree(report.toJson());

    assertThat(json.propertyNames())
        .startsWith(
            "scenario",
            "seed",
            "nodes",
            "durationMs",
            "operations",
            "failovers",
            "unavailableMs",
            "digests",
            "checks",
            "verdict");
    assertThat(json.get("operations").toString())
        .isEqualTo(
            "{\"acknowledged\":70,\"refused\":1,\"failed\":0,\"notKnown\":2,"
                + "\"lostAcknowledged\":0,\"acknowledgedReads\":30,\"acknowledgedWrites\":40,"
                + "\"doubled\":0}");
    assertThat(json.get("failovers").get(0).propertyNames())
        .contains(
            "cause", "detectedMs", "electedMs", "firstCommitMs", "firstClientSuccessMs", "gap");
    assertThat(json.get("failovers").get(0).get("cause").stringValue()).isEqualTo("kill");
    assertThat(json.get("digests").toString()).isEqualTo("{\"agree\":true,\"index\":99}");
    assertThat(json.get("checks").get(0).toString())
        .startsWith("{\"name\":\"one-leader-per-term\",\"verdict\":\"holds\",\"evidence\":\"");
    assertThat(json.get("steps").get(0).toString())
        .isEqualTo(
            "{\"step\":1,\"atMs\":20,\"do\":\"kill\",\"nodes\":[\"n1\"],\"outcome\":\"ok\","
                + "\"asExpected\":\"holds\",\"detail\":\"\"}");
    assertThat(json.get("verdict").stringValue()).isEqualTo("holds");
  }

  @Test
  void lostAndDuplicateWritesFailCheck() throws Exception {
    ScenarioReport lost =
        run(c -> c.audit = audit(new WriteAudit(40, 2, 3, 0, 1, 0, 0, List.of("k1: …"))));
    assertThat(verdict(lost, "acknowledged-writes-readable")).isEqualTo(Verdict.BROKEN);
    assertThat(lost.operations().lostAcknowledged()).isEqualTo(3);
    assertThat(lost.verdict()).isEqualTo(Verdict.BROKEN);

    ScenarioReport doubled =
        run(c -> c.audit = audit(new WriteAudit(40, 2, 0, 1, 0, 0, 0, List.of())));
    assertThat(verdict(doubled, "acknowledged-writes-readable")).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void unreadableKeysAreInconclusive() throws Exception {
    ScenarioReport report =
        run(c -> c.audit = audit(new WriteAudit(40, 2, 0, 0, 5, 0, 0, List.of())));

    assertThat(verdict(report, "acknowledged-writes-readable")).isEqualTo(Verdict.NOT_KNOWN);
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_KNOWN);
  }

  @Test
  void hangingOrFailingAuditIsInconclusive() throws Exception {
    ScenarioReport endless = run(c -> c.audit = new CompletableFuture<>());
    assertThat(result(endless, "acknowledged-writes-readable"))
        .isEqualTo(
            new CheckResult(
                "acknowledged-writes-readable",
                Verdict.NOT_KNOWN,
                "The writes were not read back within 300 ms."));
    assertThat(endless.operations().lostAcknowledged()).isNull();

    ScenarioReport failed =
        run(c -> c.audit = CompletableFuture.failedFuture(new IllegalStateException("closed")));
    assertThat(result(failed, "acknowledged-writes-readable").evidence())
        .isEqualTo("The writes were not read back: closed.");
  }

  @Test
  void mismatchedDigestsFailAndMissingDigestsAreInconclusive() throws Exception {
    ScenarioReport differing = run(c -> c.digests = NodeId::value);
    assertThat(verdict(differing, "digests-agree")).isEqualTo(Verdict.BROKEN);
    assertThat(differing.digests().agree()).isFalse();

    ScenarioReport rotten =
        run(c ->
            c.comparison =
                List.of(
                    new Fact.ReplicasDiffer(
                        100,
                        List.of(
                            new DigestGroup("aa", List.of(NodeId.of(1), NodeId.of(2))),
                            new DigestGroup("bb", List.of(NodeId.of(3)))),
                        List.of(NodeId.of(3)))));
    assertThat(verdict(rotten, "digests-agree"))
        .as("equal digests kept step by step, and memory that differs at the end")
        .isEqualTo(Verdict.BROKEN);

    ScenarioReport silent =
        run(c ->
            c.answers =
                command ->
                    CompletableFuture.completedFuture(
                        command instanceof OperatorCommand.SetWorkload
                            ? new Outcome.Info(Phrase.verbatim("no answer yet"))
                            : Outcome.Ok.PLAIN));
    assertThat(verdict(silent, "digests-agree")).isEqualTo(Verdict.NOT_KNOWN);
    assertThat(silent.digests().agree()).isNull();
  }

  @Test
  void excessiveDowntimeFailsCheck() throws Exception {
    ScenarioReport report =
        run(3, 400, "", c -> c.afterStart = () -> c.tell(new Fact.ServiceUnavailable(0)));

    assertThat(verdict(report, "unavailable-at-most")).isEqualTo(Verdict.BROKEN);
    assertThat(report.unavailableMs()).isGreaterThanOrEqualTo(400);
  }

  @Test
  void twoLeadersInOneTermFailCheck() throws Exception {
    ScenarioReport report =
        run(c -> c.afterStart = () -> c.tell(new Fact.LeaderElected(NodeId.of(3), 1)));

    assertThat(verdict(report, "one-leader-per-term")).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void clusterStartupFailureIsInconclusive() throws Exception {
    ScenarioReport refused =
        run(c ->
            c.startResult = CompletableFuture.failedFuture(new IllegalStateException("no port")));
    assertThat(refused.verdict()).isEqualTo(Verdict.NOT_KNOWN);
    assertThat(result(refused, "acknowledged-writes-readable").evidence())
        .isEqualTo("The cluster did not start: no port.");
    assertThat(result(refused, "steps-carried-out").verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(refused.startupMs()).isNull();
    assertThat(cluster.closed).isTrue();

    ScenarioReport hanging = run(c -> c.startResult = new CompletableFuture<>());
    assertThat(hanging.verdict()).isEqualTo(Verdict.NOT_KNOWN);

    ScenarioReport leaderless = run(c -> c.elects = false);
    assertThat(result(leaderless, "acknowledged-writes-readable").evidence())
        .isEqualTo("No leader was ready within 300 ms.");

    ScenarioReport unserved = run(c -> c.serves = false);
    assertThat(result(unserved, "acknowledged-writes-readable").evidence())
        .isEqualTo("No write was acknowledged within 300 ms.");
  }

  @Test
  void reportsUnexecutedSteps() throws Exception {
    ScenarioReport failed =
        run(
            3,
            100,
            KILL_LEADER,
            c ->
                c.answers =
                    command ->
                        CompletableFuture.completedFuture(
                            command instanceof NemesisCommand.KillNode
                                ? new Outcome.Fail(
                                    FailReason.FAULTS_BLOCKED, Phrase.verbatim("re-arm first"))
                                : Outcome.Ok.PLAIN));
    assertThat(result(failed, "steps-carried-out"))
        .isEqualTo(
            new CheckResult(
                "steps-carried-out", Verdict.BROKEN, "Step 1 (kill) failed: re-arm first."));

    assertThat(failed.steps().getFirst().detail()).isEqualTo("FAULTS_BLOCKED: re-arm first");

    ScenarioReport nobody = run(3, 100, "{\"atMs\": 1, \"do\": \"start\", \"target\": \"killed\"}");
    assertThat(result(nobody, "steps-carried-out").evidence())
        .isEqualTo("Step 1 (start) failed: no node was found for \"killed\".");
  }

  @Test
  void unansweredCommandIsInconclusive() throws Exception {
    ScenarioReport report =
        run(
            3,
            100,
            KILL_LEADER,
            c ->
                c.answers =
                    command ->
                        command instanceof NemesisCommand.KillNode
                            ? new CompletableFuture<>()
                            : CompletableFuture.completedFuture(Outcome.Ok.PLAIN));

    assertThat(verdict(report, "steps-carried-out")).isEqualTo(Verdict.NOT_KNOWN);
    assertThat(report.durationMs()).as("waited for it, with a limit").isBetween(400L, 3_000L);
  }

  private ScenarioReport read(String expectation, Outcome outcome) throws Exception {
    return run(
        3,
        100,
        "{\"atMs\": 1, \"do\": \"client-read\", \"key\": \"k\"" + expectation + "}",
        c ->
            c.answers =
                command ->
                    CompletableFuture.completedFuture(
                        command instanceof OperatorCommand.ClientRead
                            ? outcome
                            : Outcome.Ok.PLAIN));
  }

  @Test
  void reportsReadResultAndChecksExpectedValue() throws Exception {
    Outcome answer = new Outcome.Ok(Explanation.READ_VALUE.of("54321", 9));
    ScenarioReport free = read("", answer);
    assertThat(free.steps().getFirst().detail()).isEqualTo("returned 54321 (index 9)");
    assertThat(verdict(free, "steps-carried-out")).isEqualTo(Verdict.HOLDS);

    assertThat(verdict(read(", \"expectValue\": \"54321\"", answer), "steps-carried-out"))
        .isEqualTo(Verdict.HOLDS);
    assertThat(result(read(", \"expectValue\": \"12345\"", answer), "steps-carried-out"))
        .isEqualTo(
            new CheckResult(
                "steps-carried-out",
                Verdict.BROKEN,
                "Step 1 (client-read) had an unexpected result: returned 54321 (index 9), but"
                    + " \"12345\" was expected."));
    assertThat(verdict(read(", \"expectValue\": null", answer), "steps-carried-out"))
        .isEqualTo(Verdict.BROKEN);
    assertThat(
            verdict(
                read(", \"expectValue\": null", new Outcome.Ok(Explanation.READ_NOTHING.of())),
                "steps-carried-out"))
        .isEqualTo(Verdict.HOLDS);
    assertThat(
            verdict(
                read(", \"expectValue\": \"v\"", new Outcome.Info(Phrase.verbatim("no answer"))),
                "steps-carried-out"))
        .isEqualTo(Verdict.NOT_KNOWN);
  }

  @Test
  void expectedRejectionPasses() throws Exception {
    String write =
        "{\"atMs\": 1, \"do\": \"client-write\", \"key\": \"k\", \"value\": \"v\","
            + " \"expect\": \"fail\"}";
    ScenarioReport refused =
        run(
            3,
            100,
            write,
            c ->
                c.answers =
                    command ->
                        CompletableFuture.completedFuture(
                            command instanceof OperatorCommand.ClientWrite
                                ? new Outcome.Fail(FailReason.READ_ONLY, Phrase.EMPTY)
                                : Outcome.Ok.PLAIN));
    assertThat(verdict(refused, "steps-carried-out")).isEqualTo(Verdict.HOLDS);

    assertThat(verdict(run(3, 100, write), "steps-carried-out")).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void leaderStepWaitsForLeaderAndBlocksLaterSteps() throws Exception {
    Thread[] elector = new Thread[1];
    ScenarioReport report =
        run(
            3,
            150,
            "{\"atMs\": 10, \"do\": \"stop\", \"target\": \"leader\"},"
                + "{\"atMs\": 20, \"do\": \"isolate\", \"target\": \"leader\"},"
                + "{\"atMs\": 30, \"do\": \"rejoin\", \"target\": \"n2\"}",
            c ->
                c.answers =
                    command -> {
                      if (command instanceof OperatorCommand.StopNode) {
                        c.elects = false;
                        elector[0] =
                            Thread.ofPlatform()
                                .start(() -> {
                                  c.tell(new Fact.LeaderElected(NodeId.of(2), 2));
                                  c.tell(new Fact.LeaderReady(NodeId.of(2), 2, 9));
                                });
                      }
                      return CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
                    });
    elector[0].join(1_000);

    assertThat(verdict(report, "steps-carried-out")).isEqualTo(Verdict.HOLDS);
    assertThat(cluster.asked())
        .containsExactly(
            new OperatorCommand.StopNode(NodeId.of(1)),
            new NemesisCommand.IsolateNode(NodeId.of(2), 0),
            new NemesisCommand.RejoinNode(NodeId.of(2)));
  }

  @Test
  void stopsWaitingWhenNoLeaderIsElected() throws Exception {
    ScenarioReport report =
        run(
            3,
            100,
            "{\"atMs\": 1, \"do\": \"kill\", \"target\": [\"leader\", \"n2\"]},"
                + "{\"atMs\": 2, \"do\": \"kill\", \"target\": \"leader\"}",
            c ->
                c.answers =
                    command -> {
                      c.elects = false;
                      return CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
                    });

    assertThat(result(report, "steps-carried-out").evidence())
        .isEqualTo("Step 2 (kill) failed: no node was found for \"leader\".");
  }

  @Test
  void restartStopsThenStartsNode() throws Exception {
    ScenarioReport report =
        run(3, 100, "{\"atMs\": 90, \"do\": \"restart\", \"target\": \"n3\", \"pauseMs\": 10}");

    assertThat(report.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(cluster.asked())
        .containsExactly(
            new OperatorCommand.StopNode(NodeId.of(3)),
            new OperatorCommand.StartNode(NodeId.of(3)));
  }

  @Test
  void failedRevertBreaksStepThatInjectedFault() throws Exception {
    CheckResult failed = afterFailedRevert(Phrase.verbatim("n1 is quarantined"));

    assertThat(failed.verdict()).isEqualTo(Verdict.BROKEN);
    assertThat(failed.evidence()).contains("Step 1 (kill) failed", "f1", "n1 is quarantined");
    assertThat(afterFailedRevert(Explanation.TIME_RAN_OUT.of()).verdict())
        .isEqualTo(Verdict.NOT_KNOWN);
    assertThat(afterFailedRevert(Explanation.ENDED_WHILE_STARTING.of(NodeId.of(1))).verdict())
        .isEqualTo(Verdict.HOLDS);
  }

  private CheckResult afterFailedRevert(Phrase reason) throws Exception {
    ScenarioReport report =
        run(
            3,
            100,
            KILL_LEADER,
            c ->
                c.answers =
                    command -> {
                      if (command instanceof NemesisCommand.KillNode kill) {
                        for (FaultPhase phase :
                            List.of(
                                FaultPhase.INJECTING, FaultPhase.REVERTING, FaultPhase.FAILED)) {
                          c.tell(
                              new Fact.FaultChanged(
                                  "f1", FaultKind.KILL, List.of(kill.node()), phase, null, reason),
                              new CommandId("c" + c.commands.size()));
                        }
                      }
                      return CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
                    });
    return result(report, "steps-carried-out");
  }

  @Test
  void partitionAssignsEachNodeToOneGroup() throws Exception {
    run(
        5,
        100,
        "{\"atMs\": 1, \"do\": \"partition\", \"groups\": [[\"leader\", \"n5\"],"
            + " [\"rest\", \"client\"]], \"durationMs\": 50}");

    assertThat(cluster.asked())
        .containsExactly(
            new NemesisCommand.PartitionNodes(
                Set.of(NodeId.of(1), NodeId.of(5)),
                Set.of(NodeId.of(2), NodeId.of(3), NodeId.of(4), NodeId.CLIENT),
                50));
  }

  @Test
  void forwardsAllFactsThroughClusterStop() throws Exception {
    run(3, 100, KILL_LEADER);

    assertThat(facts).extracting(FactRecord::sequence).isSorted().startsWith(1L);
    assertThat(facts.getLast().fact()).isInstanceOf(Fact.ClusterStopped.class);
  }

  @Test
  void interruptedRunClosesCluster() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> run(3, 100, "")).isInstanceOf(InterruptedException.class);
    assertThat(cluster.closed).isTrue();
  }

  private ScenarioReport run(int nodes, int durationMs, String steps) throws Exception {
    return run(nodes, durationMs, steps, c -> {});
  }

  private ScenarioReport run(Consumer<ScriptedCluster> change) throws Exception {
    return run(3, 100, "", change);
  }

  private ScenarioReport run(
      int nodes, int durationMs, String steps, Consumer<ScriptedCluster> change) throws Exception {
    return run(nodes, durationMs, steps, SHORT, change);
  }

  private ScenarioReport run(
      int nodes, int durationMs, String steps, RunLimits limits, Consumer<ScriptedCluster> change)
      throws Exception {
    ScenarioRunner runner =
        new ScenarioRunner(
            config -> {
              cluster = new ScriptedCluster(config);
              change.accept(cluster);
              return cluster;
            },
            limits);
    return runner.run(ScenarioParserTest.scenario(nodes, durationMs, steps), 42, facts::add);
  }

  private static CompletableFuture<WriteAudit> audit(WriteAudit audit) {
    return CompletableFuture.completedFuture(audit);
  }

  private static Verdict verdict(ScenarioReport report, String check) {
    return result(report, check).verdict();
  }

  private static CheckResult result(ScenarioReport report, String check) {
    List<CheckResult> found = new ArrayList<>(report.checks());
    found.removeIf(result -> !result.name().equals(check));
    return found.getFirst();
  }
}
