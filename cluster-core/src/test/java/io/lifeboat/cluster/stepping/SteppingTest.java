package io.lifeboat.cluster.stepping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.StepEvent;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.process.Driven;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("integration")
@Timeout(180)
@ParameterizedClass
@CsvSource({"ATOMIX,SIMULATED", "PAXOS,SIMULATED", "ATOMIX,REAL", "PAXOS,REAL"})
class SteppingTest {
  private static final String KEY = "seat/A12";

  private final Driven run;

  SteppingTest(EngineKind engine, TimeMode time) {
    run = new Driven(ClusterConfig.defaults(7).withEngine(engine).withTime(time));
    // A node that is still catching up would lose votes, and get no copy.
    run.facts.awaitAfter(
        run.facts.lastSequence(), Fact.ReplicaDigest.class, _ -> haveAllNodesApplied());
    run.ok(new ClockCommand.Pause());
  }

  private boolean haveAllNodesApplied() {
    return run.cluster.report().nodes().stream().allMatch(node -> node.appliedIndex() > 1);
  }

  @AfterEach
  void closeWhilePaused() {
    run.close();
  }

  private StepEvent step() {
    return stepUpTo(null);
  }

  private StepEvent stepUpTo(@Nullable StepEvent event) {
    ok(new ClockCommand.Step(event));
    return last(Fact.ClockStepped.class).event();
  }

  /** Also waits for the command's facts. */
  private void ok(Command command) {
    Submission submitted = run.cluster.submit(command);
    Outcome outcome = run.cluster.environment().join(submitted.outcome());
    assertThat(outcome).as("%s", command).isInstanceOf(Outcome.Ok.class);
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> isReported(submitted.id()));
  }

  private boolean isReported(CommandId id) {
    if (run.cluster.config().time() == TimeMode.SIMULATED) {
      run.cluster.environment().awaitQuietly(new CompletableFuture<>(), Duration.ofMillis(1));
    }
    return run.facts.all(Fact.CommandCompleted.class).stream().anyMatch(f -> f.id().equals(id));
  }

  private <F extends Fact> F last(Class<F> kind) {
    return run.facts.all(kind).getLast();
  }

  private List<InFlightMessage> shown() {
    List<Fact.MessagesInFlight> all = run.facts.all(Fact.MessagesInFlight.class);
    return all.isEmpty() ? List.of() : all.getLast().oldest();
  }

  private NodeId killLeader() {
    NodeId leader = run.leader();
    ok(new NemesisCommand.KillNode(leader, 0));
    return leader;
  }

  private CompletableFuture<Outcome> write() {
    return run.cluster
        .submit(new OperatorCommand.ClientWrite(KEY, "sold"))
        .outcome()
        .toCompletableFuture();
  }

  private boolean isWrittenAfterResume() {
    run.ok(new ClockCommand.Resume());
    run.served();
    return run.outcome(new OperatorCommand.ClientRead(KEY, null)).detail().contains("sold");
  }

  @Test
  void pauseStopsClockAndRefusesOutsideClients() throws InterruptedException {
    long nanos = run.cluster.environment().nanoTime();
    int elections = run.facts.all(Fact.LeaderElected.class).size();

    Environment.system().sleep(Duration.ofMillis(2L * run.cluster.config().electionTimeoutMs()));
    ClientAnswer answer =
        run.cluster
            .environment()
            .join(run.cluster.send(new ClientRequest.Get(KEY, RequestPriority.NORMAL)));

    assertThat(answer)
        .isEqualTo(
            new ClientAnswer.Refused(
                ClientAnswer.Cause.UNAVAILABLE, Explanation.CLOCK_PAUSED.of()));
    assertThat(run.cluster.environment().nanoTime()).isEqualTo(nanos);
    assertThat(step()).isEqualTo(StepEvent.NOTHING);
    assertThat(run.cluster.environment().nanoTime() - nanos)
        .isCloseTo(1_000_000_000L, within(1_000_000L));
    assertThat(isWrittenAfterResume()).isFalse();
    assertThat(run.facts.all(Fact.LeaderElected.class)).hasSize(elections);
  }

  @Test
  void commandThatNeedsTimeIsNamedAndEndsAfterResume() {
    Submission read = run.cluster.submit(new OperatorCommand.ClientRead(KEY, null));
    ok(new ClockCommand.Pause());

    assertThat(last(Fact.ClusterAtRest.class).waiting()).containsExactly(read.id());
    run.ok(new ClockCommand.Resume());
    assertThat(run.cluster.environment().join(read.outcome())).isInstanceOf(Outcome.Ok.class);
  }

  @Test
  void stepsTellElectionInOrder() {
    killLeader();
    stepUpTo(StepEvent.READY);

    assertThat(run.facts.all(Fact.ClockStepped.class))
        .extracting(Fact.ClockStepped::event)
        .containsSubsequence(
            StepEvent.TIMER,
            StepEvent.PRE_VOTE,
            StepEvent.CANDIDATE,
            StepEvent.VOTE,
            StepEvent.ELECTED,
            StepEvent.READY);
  }

  @Test
  void anotherNodeWinsIfCandidateDies() {
    NodeId leader = killLeader();
    stepUpTo(StepEvent.VOTE);
    NodeId candidate = shown().getFirst().from();

    ok(new NemesisCommand.KillNode(candidate, 0));
    stepUpTo(StepEvent.ELECTED);

    assertThat(run.leader()).isNotIn(leader, candidate);
  }

  @Test
  void droppedRequestsAreNotAnswered() {
    killLeader();
    stepUpTo(StepEvent.CANDIDATE);
    List<InFlightMessage> requests = shown();
    assertThat(requests).filteredOn(message -> message.kind() == MessageKind.VOTE).hasSize(3);

    requests.forEach(each -> ok(new NemesisCommand.ActOnMessage(each.id(), MessageAction.DROP)));
    ok(new ClockCommand.Pause());

    assertThat(shown()).doesNotContainAnyElementsOf(requests);
  }

  @Test
  void writeIsFollowedToItsAcknowledgement() {
    CompletableFuture<Outcome> written = write();

    assertThat(step()).isEqualTo(StepEvent.WRITE_STORED);
    assertThat(shown()).isEmpty();
    assertThat(step()).isEqualTo(StepEvent.WRITE_SENT);
    assertThat(shown()).hasSize(4);
    assertThat(step()).isEqualTo(StepEvent.WRITE_COPIED);
    assertThat(step()).isEqualTo(StepEvent.WRITE_SAFE);
    assertThat(last(Fact.WriteFollowed.class).holders()).hasSize(3);
    assertThat(step()).isEqualTo(StepEvent.WRITE_APPLIED);
    assertThat(written).isNotDone();
    assertThat(step()).isEqualTo(StepEvent.WRITE_ACKNOWLEDGED);
    assertThat(run.cluster.environment().join(written)).isInstanceOf(Outcome.Ok.class);
  }

  @ParameterizedTest
  @CsvSource({
    "WRITE_STORED,WRITE_LOST,WRITE_LOST",
    "WRITE_SENT,WRITE_KEPT,WRITE_KEPT_BY_CHANCE",
    "WRITE_SAFE,WRITE_KEPT,WRITE_KEPT"
  })
  void verdictAfterLossOfLeaderAgreesWithLaterRead(
      StepEvent killedAt, StepEvent verdict, Explanation reason) {
    CompletableFuture<Outcome> written = write();
    stepUpTo(killedAt);
    killLeader();

    stepUpTo(verdict);

    assertThat(last(Fact.WriteFollowed.class).explanation().template()).isEqualTo(reason);
    assertThat(run.cluster.environment().join(written)).isInstanceOf(Outcome.Info.class);
    assertThat(isWrittenAfterResume()).isEqualTo(verdict == StepEvent.WRITE_KEPT);
  }

  @Test
  void stepsStopWhenWriteEndsDifferently() {
    var _ = write();
    stepUpTo(StepEvent.WRITE_SAFE);
    killLeader();

    Submission steps = run.cluster.submit(new ClockCommand.Step(StepEvent.WRITE_LOST));

    assertThat(run.cluster.environment().join(steps.outcome()).detail())
        .startsWith("the write ended differently. The write is kept");
  }

  @Test
  void leaderThatHasAppliedWriteIsReportedReady() {
    killLeader();
    var _ = write();

    stepUpTo(StepEvent.WRITE_APPLIED);

    assertThat(last(Fact.LeaderReady.class).node())
        .isEqualTo(last(Fact.LeaderElected.class).node());
  }

  @Test
  void verdictAlsoComesAfterResume() {
    var _ = write();
    stepUpTo(StepEvent.WRITE_STORED);
    killLeader();

    assertThat(isWrittenAfterResume()).isFalse();
    run.facts.await(Fact.WriteFollowed.class, f -> f.reached().contains(StepEvent.WRITE_LOST));
  }
}
