package io.lifeboat.console.application.training.drill.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.terminal.TerminalReply;
import io.lifeboat.console.application.terminal.TerminalReply.Result;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.PlayedCluster;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.oncall.OnCall;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** On a cluster that is played and a clock that is moved by hand. */
@Timeout(120)
class TaskServiceTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final Drill DRILL = BuiltInDrills.load("the-leader-dies");

  private final AtomicLong nanos = new AtomicLong(1);
  private final PlayedCluster cluster = new PlayedCluster(() -> nanos.get() / 1_000);
  private DrillSession session;
  private TaskService tasks;

  private void open(Drill drill) {
    session = DrillSession.of(cluster, drill, 7, nanos::get, false);
    tasks = new TaskService(session, cluster, () -> session.reducer().traineeState());
  }

  private void start(Drill drill) {
    open(drill);
    cluster.start();
    passUntil(() ->
        session.status().tasks().stream().anyMatch(each -> each.task().id().equals("diagnose")));
  }

  private void passUntil(BooleanSupplier condition) {
    await()
        .pollInterval(Duration.ofMillis(20))
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          nanos.addAndGet(250_000_000);
          cluster.beat();
          return condition.getAsBoolean();
        });
  }

  private TerminalReply task(String line) {
    return tasks.answer(line.isEmpty() ? List.of() : List.of(line.split(" ")), ENGLISH);
  }

  @AfterEach
  void close() {
    session.close();
    cluster.close();
  }

  @Test
  void sheetShowsPagesClockTasksAndChecklist() {
    start(DRILL);
    assertThat(task("").output()).contains("PAGE", " left", "4. Something is wrong", "Checklist");
    assertThat(tasks.answer(List.of(), Messages.strict(Language.CHINESE)).output()).contains("呼叫");
    assertThat(task("ack").output()).startsWith("Acknowledged: ");
    assertThat(task("ack").output()).startsWith("No page");
  }

  @Test
  void mistakesNeverReachTheCluster() {
    start(DRILL);
    int asked = cluster.asked().size();
    for (String line :
        List.of(
            "answer node-kiled n1",
            "answer node-killed",
            "answer node-killed n8",
            "answer n1",
            "answer ,",
            "hint 9",
            "hint x",
            "ack all",
            "finish later",
            "dance")) {
      assertThat(task(line).result()).as(line).isEqualTo(Result.MISTAKE);
    }
    assertThat(task("answer").output()).contains("node-killed NODE");
    assertThat(cluster.asked()).hasSize(asked);
  }

  @Test
  void onlyPlannedChangeCanBePostponed() {
    start(DRILL);

    assertThat(task("postpone node-killed n1").result()).isEqualTo(Result.REFUSED);
  }

  @Test
  void postponingNeedsReasonAndEndsTheDrill() throws Exception {
    String text = BuiltInDrills.load("patch-all-nodes").text();
    open(DrillParser.parse("mine", text.replace("nonePercent\": 50", "nonePercent\": 100")));
    cluster.start();
    passUntil(() -> session.status().mayPostpone());

    assertThat(task("postpone").output()).contains("node-behind NODE");
    assertThat(task("postpone node-behind").result()).isEqualTo(Result.MISTAKE);
    assertThat(task("postpone node-behind n2").output()).contains("Not passed", "was healthy");
  }

  @Test
  void answerPrintsItsOwnVerdict() {
    start(DRILL);
    assertThat(task("answer node killed n2,n3").output()).contains("Wrong", "n2 and n3");
    assertThat(task("answer Killed-Node N1").output()).contains("Correct");
  }

  @Test
  void hintsComeInTurnUntilNoneIsLeft() {
    start(DRILL);
    assertThat(task("hint").output()).contains("3 points", "no longer running");
    assertThat(task("hint 4").output()).contains("5 points");
    assertThat(task("hint 4").result()).isEqualTo(Result.REFUSED);
  }

  @Test
  void actionsAreRefusedBeforeTheStart() {
    open(DRILL);
    assertThat(task("").output()).contains("starting");
    assertThat(task("finish").result()).isEqualTo(Result.REFUSED);
  }

  @Test
  void actionsAreRefusedDuringHold() {
    start(DRILL);
    session.clock().hold(true);
    assertThat(task("answer node-killed n1").result()).isEqualTo(Result.REFUSED);
  }

  @Test
  void finishRightAfterRepairLetsGoalHold() {
    start(DRILL);
    task("ack");
    task("answer node-killed n1");
    cluster.submit(new OperatorCommand.StartNode(NodeId.of(1)));
    CompletableFuture<Text> wait = new CompletableFuture<>();
    tasks.setOnWait(wait::complete);
    CompletableFuture<TerminalReply> reply = CompletableFuture.supplyAsync(() -> task("finish"));
    assertThat(wait).succeedsWithin(Duration.ofMinutes(1));
    passUntil(reply::isDone);
    assertThat(reply.join().output()).contains("Passed, 70 of 70");
  }

  @Test
  void finishNeedsNowWhileAnotherTeamWorks() throws Exception {
    start(
        DrillParser.parse(
            "d.json", DRILL.text().replace("\"steps\"", "\"repairedAfterMs\": 60000, \"steps\"")));
    assertThat(task("answer node-killed n1").output()).contains("another team");
    assertThat(task("").output()).contains("another team");
    assertThat(task("finish").result()).isEqualTo(Result.REFUSED);
    assertThat(task("finish now").output()).startsWith("Not passed");
  }

  @Test
  void newsComeOnce() {
    start(DRILL);
    Pager pager = new Pager(session, () -> session.reducer().traineeState());
    assertThat(pager.takeNewPages()).isNotEmpty();
    assertThat(pager.takeNewPages()).isEmpty();
    assertThat(pager.takeNewTasks()).hasSize(4);
    assertThat(pager.takeNewTasks()).isEmpty();
  }

  @Test
  void busyMachineIsNamedOnSheetAndWithNewPages() {
    start(DRILL);
    assertThat(task("").output()).doesNotContain("computer is busy");
    cluster.tell(new Fact.MachineBusy(400, 1_000));
    passUntil(() -> task("").output().contains("computer is busy"));

    Pager pager = new Pager(session, () -> session.reducer().traineeState());
    assertThat(ENGLISH.format(pager.takeNewPages().getLast())).contains("computer is busy");
    assertThat(pager.takeNewPages()).isEmpty();
  }

  @Test
  void complaintComesAloneWithoutPage() {
    OnCall cases = OnCall.IN_CONSOLE;
    start(
        LongStream.range(0, 500)
            .mapToObj(cases::draw)
            .filter(each -> each.id().equals(DRILL.idOnCall()))
            .findFirst()
            .orElseThrow());
    Pager withoutAlarms = new Pager(session, DrillReducer.initial()::traineeState);
    assertThat(withoutAlarms.isTraineeNeeded()).isFalse();
    passUntil(withoutAlarms::isTraineeNeeded);
  }
}
