package io.lifeboat.console.application.training.drill.play;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.ActOnAlarm;
import io.lifeboat.cluster.command.LogbookCommand.AlarmAct;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.PlayOutcome;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.PaxosMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.PlayedCluster;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.CommandNames;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.play.DrillStatus.Phase;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.PlayOutcomes;
import io.lifeboat.console.application.training.drill.score.ScoreCalculator;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** On a cluster that is played and a clock that is moved by hand. */
@Timeout(300)
class DrillSessionTest {
  private static final NodeId N1 = NodeId.of(1);

  private final AtomicLong nanos = new AtomicLong(1);
  private PlayedCluster cluster;
  private DrillSession session;

  @BeforeEach
  void open() {
    cluster = new PlayedCluster(() -> nanos.get() / 1_000);
    session = DrillSession.of(cluster, BuiltInDrills.load("the-leader-dies"), 7, nanos::get, false);
  }

  @AfterEach
  void close() {
    session.close();
    cluster.close();
  }

  @Test
  void rejectsUnsupportedStepBeforeStart() throws BadScenarioException {
    String text = session.drill().text().replace("\"do\": \"kill\"", "\"do\": \"fill-disk\"");
    try (DrillSession refused =
        DrillSession.of(cluster, DrillParser.parse("d.json", text), 7, nanos::get, false)) {
      until("the refusal", () -> refused.status().phase() == Phase.FAILED);

      assertThat(refused.status().obstacle())
          .extracting(Text::key)
          .isEqualTo(PaxosMsg.STEP_NOT_OFFERED);
    }
  }

  private void pass(long ms) {
    nanos.addAndGet(ms * 1_000_000);
    cluster.beat();
  }

  private static void until(String what, BooleanSupplier condition) {
    await(what).atMost(Duration.ofMinutes(1)).until(condition::getAsBoolean);
  }

  private boolean asked(Object command) {
    return cluster.asked().contains(command);
  }

  private void begin() {
    assertThat(session.status().phase()).isEqualTo(Phase.WAITING);
    cluster.start();
    until("preparing", () -> session.status().phase() == Phase.PREPARING);
    pass(2_000);
    until("running", () -> session.status().phase() == Phase.RUNNING);
    until("the tasks that hold throughout", () -> openTasks() == 2);
  }

  private long openTasks() {
    return session.status().tasks().stream().filter(task -> task.stage() == Stage.OPEN).count();
  }

  private void breakIt() {
    pass(6_100);
    until("the leader is killed", () -> asked(new KillNode(N1, 0)));
    assertThat(
            cluster
                .asked()
                .indexOf(new LogbookCommand.BeginMalfunction("leader-killed", List.of(N1))))
        .as("the truth is noted before it happens")
        .isBetween(0, cluster.asked().indexOf(new KillNode(N1, 0)));
    pass(1_100);
    until("the alarm's cue", () -> asked(new LogbookCommand.GiveCue("acknowledge")));
    pass(2_000);
    until("the cue to say what it is", () -> asked(new LogbookCommand.GiveCue("diagnose")));
  }

  @Test
  void runsDrillFromStartToScore() throws Exception {
    begin();
    assertThat(session.status().remainingMicros()).isBetween(179_000_000L, 180_000_000L);
    breakIt();
    until("alarm and diagnosis are asked for", () -> openTasks() == 4);
    cluster.submit(new ActOnAlarm(null, AlarmAct.ACKNOWLEDGE, 0));
    session.takeHint("diagnose");
    until("the hint", () -> asked(new LogbookCommand.TakeHint("diagnose", 1)));
    session.diagnose(MalfunctionKind.LEADER_KILLED, List.of(N1));
    until("the cue to start it", () -> asked(new LogbookCommand.GiveCue("restore")));
    cluster.submit(new StartNode(N1));
    pass(1_500);
    pass(1_500);
    until("the end", () -> session.status().phase() == Phase.OVER);

    assertThat(session.status().end()).isEqualTo(DrillEnd.DONE);
    DrillScore live = Objects.requireNonNull(session.status().score());
    assertThat(live.points()).isEqualTo(67);
    assertThat(cluster.asked()).containsOnlyOnce(new LogbookCommand.FinalScore(67, 70, true));
    DrillReducer reducer = DrillReducer.initial();
    for (FactRecord record : cluster.told()) {
      reducer = reducer.next(record);
    }
    assertThat(ScoreCalculator.of(reducer.progress())).isEqualTo(live);
  }

  @Test
  void doesNotEndOnAChecklistThatWaitingFactsReopen() {
    begin();
    breakIt();
    cluster.submit(new ActOnAlarm(null, AlarmAct.ACKNOWLEDGE, 0));
    session.diagnose(MalfunctionKind.LEADER_KILLED, List.of(N1));
    until("the cue to start it", () -> asked(new LogbookCommand.GiveCue("restore")));

    // On the drill's thread, so that more facts pile up than it takes at once.
    session.setOnChange(() -> {
      session.setOnChange(() -> {});
      cluster.submit(new StartNode(N1));
      pass(3_000);
      for (int i = 0; i < 2_100; i++) {
        cluster.beat();
      }
      cluster.submit(new KillNode(N1, 0));
      cluster.submit(new LogbookCommand.TakeHint("restore", 1));
    });
    until(
        "the last fact",
        () -> session.status().tasks().stream().anyMatch(task -> task.hints() > 0));
    assertThat(asked(new LogbookCommand.EndDrill(DrillEnd.DONE))).isFalse();

    cluster.submit(new StartNode(N1));
    until("the end", () -> session.status().phase() == Phase.OVER);
    assertThat(session.status().score().passed()).isTrue();
  }

  @Test
  void waitsInBriefingHoweverLongItTakes() {
    session.close();
    session = DrillSession.of(cluster, session.drill(), 7, nanos::get, true);
    cluster.start();
    passAndAwait(2_000);
    passAndAwait(600_000);
    assertThat(session.status().phase()).isEqualTo(Phase.BRIEFING);

    session.begin();
    pass(2_000);

    until("running", () -> session.status().phase() == Phase.RUNNING);
    assertThat(session.status().choices()).hasSize(6).contains(MalfunctionKind.NODE_KILLED);
  }

  @Test
  void faultThatNeverAppearsLeavesNoScore() {
    begin();
    cluster.refuse(KillNode.class);

    pass(6_100);

    until("the end", () -> session.status().phase() == Phase.FAILED);
    assertThat(session.status().score()).isNull();
    assertThat(session.status().obstacle()).isEqualTo(Text.of(DrillMsg.END_NO_FAULT));
    assertThat(new RecordedScore(session.reducer(), null, null, 0, false).result()).isEmpty();
  }

  @Test
  void stepWaitsForSlowKillAndAlarmThatNeverComesLeavesNoScore() {
    session.close();
    session =
        DrillSession.of(
            cluster, BuiltInDrills.load("after-the-power-failure"), 7, nanos::get, false);
    begin();
    cluster.delay(KillNode.class);
    passAndAwait(9_000);

    cluster.catchUp();

    // A waiting step is tried again only when the clock moves after its predecessor's outcome.
    until(
        "the start",
        () -> {
          pass(20);
          return cluster.asked().stream().anyMatch(StartNode.class::isInstance);
        });
    assertThat(cluster.asked().stream().map(CommandNames::of))
        .containsSubsequence("kill", "damage-files", "start");
    passAndAwait(100);
    pass(16_000);
    until("the end", () -> session.status().phase() == Phase.FAILED);
  }

  @Test
  void slowFaultIsNotTakenForMissingOne() {
    begin();
    cluster.delay(KillNode.class);
    passAndAwait(6_100);
    passAndAwait(30_000);
    assertThat(session.status().phase()).isEqualTo(Phase.RUNNING);

    cluster.catchUp();
    pass(1_100);

    until("the alarm's cue", () -> asked(new LogbookCommand.GiveCue("acknowledge")));
  }

  @Test
  void taskAboutFaultWaitsUntilItIsInjected() {
    begin();
    cluster.delay(KillNode.class);
    passAndAwait(6_100);
    passAndAwait(10_000);
    assertThat(cluster.asked()).doesNotContain(new LogbookCommand.GiveCue("diagnose"));

    cluster.catchUp();
    pass(100);

    until("the cue", () -> asked(new LogbookCommand.GiveCue("diagnose")));
  }

  @Test
  void repeatsPreparedWriteThatFailed() {
    session.close();
    session = DrillSession.of(cluster, BuiltInDrills.load("the-article"), 7, nanos::get, false);
    cluster.refuse(OperatorCommand.ClientWrite.class);

    cluster.start();

    Command write = new OperatorCommand.ClientWrite("ledger", "1000");
    until("a second write", () -> Collections.frequency(cluster.asked(), write) == 2);
  }

  @Test
  void hidesTitleOfIncident() {
    Drill incident = BuiltInIncidents.all().getFirst().drill();
    try (DrillSession played = DrillSession.withBriefing(cluster, incident, 7)) {
      assertThat(played.status().title().english()).isEqualTo("On call: a real incident");
    }
  }

  private void hold(boolean on) {
    session.clock().hold(on);
    until("the hold", () -> session.reducer().isHeld() == on);
  }

  /** Returns when the session has acted on the new time. */
  private void passAndAwait(long ms) {
    for (long step : List.of(ms - 1, 1L)) {
      long target = session.status().nowMicros() + step * 1_000;
      pass(step);
      until("the time", () -> session.status().nowMicros() >= target);
    }
  }

  @Test
  void holdStopsClockAndComingMalfunctions() {
    begin();
    long left = session.status().remainingMicros();
    hold(true);

    passAndAwait(600_000);

    assertThat(cluster.asked()).noneMatch(KillNode.class::isInstance);
    assertThat(session.status().remainingMicros()).isBetween(left - 1_000, left);
    hold(false);
    passAndAwait(5_000);
    assertThat(cluster.asked()).noneMatch(KillNode.class::isInstance);
    pass(1_100);
    until("the leader is killed", () -> asked(new KillNode(N1, 0)));
  }

  @Test
  void holdCostsNeitherPointsNorTime() {
    begin();
    breakIt();
    until("alarm and diagnosis are asked for", () -> openTasks() == 4);
    hold(true);
    passAndAwait(600_000);
    hold(false);

    cluster.submit(new ActOnAlarm(null, AlarmAct.ACKNOWLEDGE, 0));
    session.diagnose(MalfunctionKind.LEADER_KILLED, List.of(N1));
    until("the cue to start it", () -> asked(new LogbookCommand.GiveCue("restore")));
    cluster.submit(new StartNode(N1));
    hold(true);
    passAndAwait(600_000);
    hold(false);
    until("the end", () -> session.status().phase() == Phase.OVER);

    DrillScore score = Objects.requireNonNull(session.status().score());
    assertThat(score.points()).isEqualTo(70);
    assertThat(score.times().diagnoseMicros()).isBetween(3_000_000L, 4_000_000L);
    assertThat(score.times().acknowledgeMicros()).isLessThan(4_000_000L);
  }

  @Test
  void drillDoesNotStartDuringHold() {
    session.clock().hold(true);
    cluster.start();
    until("the hold", () -> session.reducer().isHeld());

    passAndAwait(600_000);

    assertThat(session.status().phase()).isEqualTo(Phase.PREPARING);
    hold(false);
    until("running", () -> session.status().phase() == Phase.RUNNING);
  }

  @Test
  void scoreCarriesNameGivenDuringDrill() {
    begin();
    session.setTrainee("Ada");
    until("the name", () -> asked(new LogbookCommand.Attend("Ada", true)));
    session.giveUp();

    until("the end", () -> session.status().phase() == Phase.OVER);
    assertThat(Objects.requireNonNull(session.status().score()).attendance().trainees())
        .containsExactly("Ada");
  }

  @Test
  void endsAtTimeLimit() {
    begin();
    breakIt();
    pass(180_000);
    until("the end", () -> session.status().phase() == Phase.OVER);
    assertThat(session.status().end()).isEqualTo(DrillEnd.TIME_OVER);
  }

  @Test
  void givingUpEndsAndScoresDrill() {
    begin();
    session.giveUp();
    until("the end", () -> session.status().phase() == Phase.OVER);
    assertThat(session.status().end()).isEqualTo(DrillEnd.GIVEN_UP);
    assertThat(Objects.requireNonNull(session.status().score()).of()).isEqualTo(70);
  }

  @Test
  void hidesUnassignedTasksAndTheirHints() {
    begin();
    assertThat(session.status().tasks())
        .extracting(task -> task.task().id())
        .containsExactly("serve", "data");
    session.takeHint("diagnose");
    assertThat(cluster.asked()).noneMatch(LogbookCommand.TakeHint.class::isInstance);
  }

  @Test
  void failsWhenClusterNeverBecomesReady() {
    pass(91_000);
    until("it failed", () -> session.status().phase() == Phase.FAILED);
    assertThat(session.status().obstacle()).isNotNull();
    assertThat(cluster.asked()).isEmpty();
  }

  @Test
  void closeIsIdempotent() {
    begin();
    session.close();
    session.close();
    assertThat(session.status().phase()).isEqualTo(Phase.RUNNING);
  }

  @Test
  void preparedBackupWaitsForEndOfBriefing() {
    session.close();
    session = DrillSession.of(cluster, BuiltInDrills.load("stop-the-damage"), 7, nanos::get, true);
    cluster.start();
    passAndAwait(5_000);
    passAndAwait(600_000);
    assertThat(session.status().phase()).isEqualTo(Phase.BRIEFING);
    assertThat(asked(new OperatorCommand.BackUp())).isFalse();

    session.begin();

    until("preparing", () -> session.status().phase() == Phase.PREPARING);
    pass(3_000);
    until("the backup", () -> asked(new OperatorCommand.BackUp()));
  }

  @Test
  void resultWaitsForReferencePlays() {
    CompletableFuture<Optional<LogbookCommand.ReferencePlays>> plays = new CompletableFuture<>();
    session.compareWith(
        new ReferenceSource() {
          @Override
          public void follow(long elapsedMs) {}

          @Override
          public CompletableFuture<Optional<LogbookCommand.ReferencePlays>> finish(long elapsedMs) {
            return plays;
          }

          @Override
          public int percentDone() {
            return 40;
          }
        });
    begin();
    session.giveUp();
    until("comparing", () -> session.status().phase() == Phase.COMPARING);
    assertThat(session.status().comparedPercent()).isEqualTo(40);
    assertThat(session.status().score()).isNull();
    assertThat(session.debrief()).isEmpty();

    PlayOutcome outcome = PlayOutcomes.of(session.reducer().progress());
    plays.complete(Optional.of(new LogbookCommand.ReferencePlays(outcome, outcome)));

    until("the result", () -> session.status().phase() == Phase.OVER);
    assertThat(session.debrief().orElseThrow().cost().note()).isNotNull();
    assertThat(cluster.asked().reversed().subList(0, 2))
        .<Class<?>>extracting(Object::getClass)
        .containsExactly(LogbookCommand.FinalScore.class, LogbookCommand.ReferencePlays.class);
  }
}
