package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.account.AccountSamples;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Steps that wait for events, and steps that never run. */
@Timeout(300)
class WaitingStepsTest {
  private static final RunLimits LIMITS =
      new RunLimits(20_000, 20_000, 300, 300, 0, 0, 300, 1_000, 0);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  private ScriptedCluster cluster;

  @Test
  void stepTargetsNodesOfEventCausedByPreviousStep() throws Exception {
    ScenarioReport report =
        run(
            """
            {"atMs": 10, "do": "step-down"},
            {"when": "election-started", "whenNode": "n3", "do": "isolate", "target": "event-node"},
            {"when": "vote-granted", "do": "freeze", "target": "event-node"},
            {"atMs": 20, "do": "kill", "target": "event-peer"}\
            """,
            c ->
                onStepDown(
                    c,
                    () -> {
                      c.tell(new Fact.MessageAnswered(N2, NodeId.of(1), MessageKind.VOTE, 2, true));
                      c.tell(new Fact.RoleChanged(N2, Role.CANDIDATE, 2));
                      c.tell(new Fact.RoleChanged(N3, Role.CANDIDATE, 3));
                      c.tell(
                          new Fact.MessageAnswered(N3, NodeId.of(1), MessageKind.VOTE, 3, false));
                      c.tell(new Fact.MessageAnswered(N3, N2, MessageKind.VOTE, 3, true));
                    }));

    assertThat(cluster.asked().stream().skip(1))
        .containsExactly(
            new NemesisCommand.IsolateNode(N3, 0),
            new NemesisCommand.FreezeNode(N2, 0),
            new NemesisCommand.KillNode(N3, 0));
    assertThat(report.steps()).extracting(StepReport::asExpected).containsOnly(Verdict.HOLDS);
  }

  @Test
  void stepWithoutTimeFollowsThePreviousOneAndKeepsItsEvent() throws Exception {
    AtomicBoolean hasIsolationEnded = new AtomicBoolean();
    List<Boolean> seenByKill = new CopyOnWriteArrayList<>();

    run(
        """
        {"do": "step-down"},
        {"when": "election-started", "do": "isolate", "target": "event-node"},
        {"do": "kill", "target": "event-node"}, // a comment, and a trailing comma
        """,
        c ->
            c.answers =
                command -> {
                  if (command instanceof NemesisCommand.IsolateNode) {
                    return CompletableFuture.<Outcome>supplyAsync(
                        () -> {
                          hasIsolationEnded.set(true);
                          return Outcome.Ok.PLAIN;
                        },
                        CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS));
                  } else if (command instanceof NemesisCommand.KillNode) {
                    seenByKill.add(hasIsolationEnded.get());
                  } else if (command instanceof NemesisCommand.StepDown) {
                    c.tell(new Fact.RoleChanged(N3, Role.CANDIDATE, 2));
                  }
                  return CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
                });

    assertThat(cluster.asked()).endsWith(new NemesisCommand.KillNode(N3, 0));
    assertThat(seenByKill).containsExactly(true);
  }

  @Test
  void clockPausesUntilEventOccurs() throws Exception {
    Fact snapshot = new Fact.MessageSent(NodeId.of(1), N3, MessageKind.INSTALL, 1);

    ScenarioReport report =
        run(
            """
            {"atMs": 0, "do": "step-down"},
            {"when": "snapshot-sent", "withinMs": 60000, "do": "kill", "target": "event-peer"}\
            """,
            c ->
                onStepDown(
                    c,
                    () ->
                        CompletableFuture.delayedExecutor(600, TimeUnit.MILLISECONDS)
                            .execute(() -> c.tell(snapshot))));

    assertThat(cluster.asked()).endsWith(new NemesisCommand.KillNode(N3, 0));
    assertThat(report.durationMs()).isGreaterThanOrEqualTo(600);
  }

  @Test
  void comparisonPutsStepsRequestsAndNodesOnScenarioClock() throws Exception {
    Scenario scenario =
        ScenarioParserTest.scenario(
            3,
            100,
"""
{"atMs": 0, "do": "step-down"},
{"when": "snapshot-sent", "withinMs": 60000, "do": "kill", "target": "event-peer"}\
""");
    Fact snapshot = new Fact.MessageSent(NodeId.of(1), N3, MessageKind.INSTALL, 1);
    Fact warmUp = new Fact.ClientOperations(10, 777, 0, 0, 0, 0, 0, 900, 1_000, 1_100);
    ScenarioRunner runner =
        new ScenarioRunner(
            config -> {
              cluster = new ScriptedCluster(config);
              onStepDown(
                  cluster,
                  () ->
                      CompletableFuture.delayedExecutor(600, TimeUnit.MILLISECONDS)
                          .execute(() -> cluster.tell(snapshot)));
              return cluster;
            },
            LIMITS);

    ComparedRun run =
        new Comparison(runner)
            .run(
                scenario,
                scenario.config(42),
                Variant.of(Algorithm.RAFT, ToleranceLevel.LOW),
                record -> {
                  if (record.fact() instanceof Fact.FirstWriteAcknowledged) {
                    cluster.tell(warmUp);
                  }
                });

    assertThat(run.service()).extracting(ServiceMoment::acknowledged).doesNotContain(777L);
    assertThat(run.report().steps().getLast().atMs()).isZero();
    assertThat(run.stepTimesMs())
        .hasEntrySatisfying(2, ms -> assertThat(ms).isGreaterThanOrEqualTo(600));
  }

  @Test
  void comparisonKeepsLateAnswersInSecondInWhichTheyWereDue() throws Exception {
    Scenario scenario =
        ScenarioParserTest.scenario(3, 1_000, "{\"atMs\": 0, \"do\": \"step-down\"}");
    RequestCounts counts = new RequestCounts(10, 10, 0, 0, 0, 0, 0);
    Latencies latencies = new Latencies(Map.of(9L, 6L, 700L, 4L));
    AtomicLong stepMicros = new AtomicLong();
    ScenarioRunner runner =
        new ScenarioRunner(
            config -> {
              cluster = new ScriptedCluster(config);
              onStepDown(
                  cluster,
                  () -> {
                    long slot = DueRequests.slotMsOf(stepMicros.get() + 250_000);
                    DueRequests due =
                        new DueRequests(
                            slot, RequestPriority.NORMAL, counts, latencies, null, null);
                    cluster.tell(AccountSamples.second(List.of(due), 0));
                  });
              return cluster;
            },
            LIMITS);

    ComparedRun run =
        new Comparison(runner)
            .run(
                scenario,
                scenario.config(42),
                Variant.of(ToleranceLevel.LOW),
                record -> {
                  if (record.fact() instanceof Fact.CommandRequested) {
                    stepMicros.set(record.atMicros());
                  }
                });

    assertThat(run.offered()).containsExactly(new ServiceSecond(0, counts, 4, 0));
  }

  @Test
  void stepWaitsForEarlierStepsToFinish() throws Exception {
    List<Integer> askedBefore = new CopyOnWriteArrayList<>();

    run(
        """
        {"atMs": 0, "do": "add-node", "node": "n4"},
        {"when": "steps-ended", "withinMs": 60000, "do": "isolate", "target": "event-node"}\
        """,
        c ->
            c.answers =
                _ ->
                    CompletableFuture.supplyAsync(
                        () -> {
                          askedBefore.add(c.asked().size());
                          return Outcome.Ok.PLAIN;
                        },
                        CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS)));

    assertThat(askedBefore).startsWith(1, 2);
    assertThat(cluster.asked()).endsWith(new NemesisCommand.IsolateNode(NodeId.of(1), 0));
  }

  @Test
  void missingEventIsInconclusiveAndLaterStepsRun() throws Exception {
    ScenarioReport report =
        run(
            """
            {"when": "leader-elected", "withinMs": 50, "do": "kill", "target": "event-node"},
            {"atMs": 10, "do": "freeze", "target": "event-node", "expect": "any"},
            {"atMs": 20, "do": "isolate", "target": "n2"}\
            """,
            _ -> {});

    assertThat(cluster.asked())
        .as("the first election was before the clock")
        .containsExactly(new NemesisCommand.IsolateNode(N2, 0));
    assertThat(report.steps())
        .extracting(StepReport::asExpected)
        .containsExactly(Verdict.NOT_KNOWN, Verdict.NOT_KNOWN, Verdict.HOLDS);
    assertThat(report.steps().getFirst().detail())
        .isEqualTo("the event \"leader-elected\" did not occur within 50 ms");
  }

  @Test
  void unexecutedStepsAreInconclusiveRegardlessOfExpectation() throws Exception {
    ScenarioReport report =
        run(
            """
            {"atMs": 0, "do": "kill", "target": "all"},
            {"atMs": 10, "do": "step-down", "expect": "any"},
            {"atMs": 10, "do": "step-down", "expect": "fail"},
            {"atMs": 10, "do": "step-down", "expect": "any"},
            {"atMs": 20, "do": "heal-all", "expect": "any"}\
            """,
            c -> c.afterStart = () -> c.elects = false);

    assertThat(cluster.asked()).allMatch(NemesisCommand.KillNode.class::isInstance);
    assertThat(report.steps().stream().skip(1))
        .extracting(StepReport::asExpected)
        .containsOnly(Verdict.NOT_KNOWN);
    assertThat(report.checks().getLast().verdict()).isEqualTo(Verdict.NOT_KNOWN);
  }

  @Test
  void expectAnyAcceptsEveryOutcomeButNoResponseIsInconclusive() throws Exception {
    ScenarioReport report =
        run(
            """
            {"atMs": 0, "do": "start", "target": "all-stopped", "expect": "any"},
            {"atMs": 0, "do": "freeze", "target": "n2", "expect": "any"},
            {"atMs": 0, "do": "isolate", "target": "n2", "expect": "any"}\
            """,
            c ->
                c.answers =
                    command ->
                        command instanceof NemesisCommand.IsolateNode
                            ? new CompletableFuture<>()
                            : CompletableFuture.completedFuture(
                                new Outcome.Info(Phrase.verbatim("timed out"))));

    assertThat(report.steps())
        .extracting(StepReport::asExpected)
        .containsExactly(Verdict.HOLDS, Verdict.HOLDS, Verdict.NOT_KNOWN);
  }

  @Test
  void rejectsEventUnsupportedByPaxosBeforeRun() throws Exception {
    Step step =
        ScenarioParserTest.scenario(
                3, 100, "{\"when\": \"configuration-appended\", \"do\": \"heal-all\"}")
            .steps()
            .getFirst();

    assertThat(step.notOfferedBy(EngineKind.PAXOS, Placement.THREADS)).isPresent();
    assertThat(step.notOfferedBy(EngineKind.ATOMIX, Placement.THREADS)).isEmpty();
  }

  @Test
  void rejectsWaitingStepsInDrills() {
    for (String step :
        List.of(
            "{\"atMs\": 0, \"when\": \"leader-elected\", \"do\": \"heal-all\"}",
            "{\"atMs\": 0, \"do\": \"await-recovery\"}")) {
      StepKinds.Context drill = new StepKinds.Context(3, 100, WorkloadSettings.DEFAULT);
      assertThatThrownBy(() -> StepKinds.read("d.json", Located.parse("d.json", step), drill))
          .isInstanceOf(BadScenarioException.class)
          .hasMessageContaining("unknown");
    }
  }

  private static void onStepDown(ScriptedCluster cluster, Runnable effect) {
    cluster.answers =
        (Command command) -> {
          if (command instanceof NemesisCommand.StepDown) {
            effect.run();
          }
          return CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
        };
  }

  private ScenarioReport run(String steps, Consumer<ScriptedCluster> change) throws Exception {
    ScenarioRunner runner =
        new ScenarioRunner(
            config -> {
              cluster = new ScriptedCluster(config);
              change.accept(cluster);
              return cluster;
            },
            LIMITS);
    return runner.run(ScenarioParserTest.scenario(3, 100, steps), 42, _ -> {});
  }
}
