package io.lifeboat.console.application.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.results.Percent;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.PlayedCluster;
import io.lifeboat.console.application.training.drill.PlayedSession;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A trainee in a class on loopback, with a played cluster and a clock that is moved by hand. */
@Timeout(180)
@Tag("integration")
class TraineeClassControllerTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  @TempDir Path folder;

  private final AtomicLong nanos = new AtomicLong(1);
  private final Queue<Runnable> home = new ConcurrentLinkedQueue<>();
  private final List<DrillSession> sessions = new ArrayList<>();
  private ClassServer server;
  private CuttableNetwork network;
  private TraineeClassController trainee;
  private PlayedCluster cluster;
  private Path recording;
  private boolean blocked;

  @BeforeEach
  void open() throws IOException {
    server = ClassServer.open(InetAddress.getLoopbackAddress(), 0, folder.resolve("classes"));
    network = new CuttableNetwork(server.line());
    trainee = newConsole();
  }

  @AfterEach
  void close() throws IOException {
    trainee.close();
    network.close();
    server.close();
    sessions.forEach(DrillSession::close);
  }

  private TraineeClassController newConsole() {
    return new TraineeClassController(
        folder.resolve("seats"),
        new TraineeClassController.WindowControl() {
          @Override
          public boolean openDrill(Drill drill, long seed) {
            return home.add(() -> play(drill, seed));
          }

          @Override
          public void setBlocked(boolean on) {
            blocked = on;
          }
        },
        Runnable::run,
        home::add);
  }

  private void play(Drill drill, long seed) {
    cluster = new PlayedCluster(() -> nanos.get() / 1_000);
    sessions.add(PlayedSession.of(cluster, drill, seed, nanos::get));
    recording = folder.resolve(sessions.size() + ".lifeboat");
    record("start\n");
    trainee.attach(sessions.getLast(), recording, () -> {});
    cluster.start();
  }

  private void record(String text) {
    try {
      Files.writeString(recording, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void until(String what, BooleanSupplier condition) {
    Awaitility.await(what)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(20))
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          for (Runnable task = home.poll(); task != null; task = home.poll()) {
            task.run();
          }
          return condition.getAsBoolean();
        });
  }

  private void pass(long ms) {
    nanos.addAndGet(ms * 1_000_000);
    cluster.beat();
  }

  private ClassRow row() {
    return server.roster().rows().getFirst();
  }

  private void untilRowSays(String state) {
    until(
        state,
        () ->
            !server.roster().rows().isEmpty()
                && ENGLISH.format(ClassFormatter.state(row())).equals(state));
  }

  private void untilStatus(ClassMsg message) {
    until(message.name(), () -> trainee.statusMessage().key() == message);
  }

  private void startDrill() throws IOException {
    trainee.join(network.line().command(), "Ada");
    server.roster().start(BuiltInDrills.load("the-leader-dies"), 7);
    until("the drill", () -> sessions.size() == 1 && phase() == DrillStatus.Phase.PREPARING);
    pass(2_000);
    untilRowSays("working");
  }

  private DrillStatus.Phase phase() {
    return sessions.getLast().status().phase();
  }

  @Test
  void playsInstructorsDrillUnderTraineesName() throws IOException {
    startDrill();

    assertThat(sessions.getFirst().seed()).isEqualTo(7);
    assertThat(cluster.asked()).contains(new LogbookCommand.Attend("Ada", true));
    assertThat(row().name()).isEqualTo("Ada");
  }

  @Test
  void traineeWithoutNetworkContinuesAndCatchesUp() throws IOException {
    startDrill();
    server.roster().hold(true);
    until("the hold", () -> blocked && sessions.getFirst().reducer().isHeld());

    network.setCut(true);
    until("the hold ends", () -> !blocked && !sessions.getFirst().reducer().isHeld());
    untilRowSays("offline (was: working)");
    assertThat(trainee.banner().key()).isEqualTo(ClassMsg.STATUS_LOST);
    record("x".repeat(3 * ClassMessage.Chunk.MAX_BYTES));
    sessions.getFirst().giveUp();
    until("the end", () -> phase() == DrillStatus.Phase.OVER);
    server.roster().hold(false);
    server.roster().send("Well done.", seat -> true);

    network.setCut(false);
    untilRowSays("ended early");
    assertThat(row().recording()).hasSameBinaryContentAs(recording);
    assertThat(sessions).hasSize(1);
    until("the message", () -> trainee.banner() != null);
    assertThat(ENGLISH.format(trainee.banner())).isEqualTo("Instructor: Well done.");
    trainee.dismissBanner();
    assertThat(trainee.banner()).isNull();
  }

  @Test
  void restartedConsoleReturnsToItsSeatAndSendsWhatIsMissing() throws IOException {
    startDrill();
    network.setCut(true);
    untilStatus(ClassMsg.STATUS_LOST);
    record("written offline\n");
    Path first = recording;
    trainee.close();
    network.setCut(false);

    trainee = newConsole();
    trainee.join(network.line().text(), "Ada");

    untilRowSays("starting, attempt 2");
    assertThat(server.roster().rows()).hasSize(1);
    assertThat(server.folder().resolve("01-Ada_1_the-leader-dies.lifeboat"))
        .hasSameBinaryContentAs(first);
  }

  @Test
  void restartedConsoleDoesNotRepeatFinishedDrill() throws IOException {
    startDrill();
    sessions.getFirst().giveUp();
    untilRowSays("ended early");
    trainee.close();

    trainee = newConsole();
    trainee.join(network.line().text(), "Ada");
    server.roster().send("Welcome back.", seat -> true);

    until("the message", () -> trainee.banner() != null);
    server.roster().start(BuiltInDrills.load("all-processes-run"), 8);
    until("the next drill", () -> sessions.size() > 1);
    assertThat(sessions.get(1).seed()).isEqualTo(8);
  }

  private void resumeAt(int port) throws IOException {
    server = ClassServer.resume(server.roster().folder(), null, port);
  }

  private void finishWithoutInstructor() {
    server.close();
    untilStatus(ClassMsg.STATUS_LOST);
    record("written offline\n");
    sessions.getFirst().giveUp();
    until("the end", () -> phase() == DrillStatus.Phase.OVER);
  }

  @Test
  void resultArrivesWhenClassResumes() throws IOException {
    startDrill();
    server.roster().send("Look at n2.", seat -> true);
    until("the message", () -> trainee.banner() != null);
    trainee.dismissBanner();
    finishWithoutInstructor();

    resumeAt(server.line().port());

    untilRowSays("ended early");
    assertThat(row().recording()).hasSameBinaryContentAs(recording);
    assertThat(sessions).hasSize(1);
    assertThat(trainee.banner()).isNull();
  }

  @Test
  void newAddressIsEnoughAndRunningDrillStaysInClass() throws IOException {
    startDrill();
    server.close();
    network.close();
    untilStatus(ClassMsg.STATUS_LOST);
    resumeAt(0);

    trainee.join("a mistake", "Ada");
    assertThat(trainee.statusMessage().key()).isEqualTo(ClassMsg.BAD_LINE);
    trainee.join(server.line().address(), "Ada");

    untilRowSays("working");
    sessions.getFirst().giveUp();
    untilRowSays("ended early");
    assertThat(sessions).hasSize(1);
  }

  @Test
  void unsentResultSurvivesRestartOfBothConsolesAtNewAddress() throws IOException {
    startDrill();
    finishWithoutInstructor();
    trainee.close();
    resumeAt(0);

    trainee = newConsole();
    trainee.join(server.line().text(), "Ada");

    untilRowSays("ended early");
    assertThat(server.roster().rows()).hasSize(1);
    assertThat(row().recording()).hasSameBinaryContentAs(recording);
    assertThat(sessions).hasSize(1);
  }

  @Test
  void instructorEndsDrillForAll() throws IOException {
    startDrill();

    server.roster().endDrills();

    untilRowSays("ended early");
    assertThat(row().progress().of()).isEqualTo(sessions.getFirst().status().score().of());
    assertThat(trainee.isJoined()).isTrue();
  }

  @Test
  void drillThatHasNotStartedIsLeftWhenInstructorEndsIt() throws IOException {
    trainee.join(network.line().command(), "Ada");
    server.roster().start(BuiltInDrills.load("the-leader-dies"), 7);
    untilRowSays("starting");

    server.roster().endDrills();

    untilRowSays("left the drill");
    assertThat(row().isDone()).isFalse();
  }

  @Test
  void nextDrillKeepsScoreOfUnfinishedOne() throws IOException {
    startDrill();
    Drill first = sessions.getFirst().drill();

    server.roster().start(BuiltInDrills.load("all-processes-run"), 8);

    until("the result", () -> row().resultsIn(first).getFirst().stage().isOver());
    assertThat(row().best(first)).contains(new Percent(0, false, false));
  }

  @Test
  void failedDrillIsNotFinishedAndEitherSideStartsItAgain() throws IOException {
    Drill drill = BuiltInDrills.load("the-leader-dies");
    trainee.join(network.line().command(), "Ada");
    server.roster().start(drill, 7);
    failToStart(1);
    assertThat(row().isDone()).isFalse();
    assertThat(row().best(drill)).isEmpty();

    server.roster().start(drill, 7, Set.of(row().seat()));
    failToStart(2);
    play(drill, 7);

    untilRowSays("starting, attempt 2");
  }

  /** The cluster refuses the drill's fault. */
  private void failToStart(int attempt) {
    until("the drill", () -> sessions.size() == attempt && phase() == DrillStatus.Phase.PREPARING);
    cluster.refuse(KillNode.class);
    pass(2_000);
    untilRowSays("working");
    until(
        "the failure",
        () -> {
          pass(1_000);
          return phase() == DrillStatus.Phase.FAILED;
        });
    untilRowSays("could not start");
  }

  @Test
  void otherDrillsOfTraineeStayPrivate() throws IOException {
    startDrill();

    play(BuiltInDrills.load("all-processes-run"), 1);

    untilRowSays("left the drill");
    assertThat(server.folder().toFile().list())
        .containsOnly(".state", "01-Ada_1_the-leader-dies.lifeboat");
  }

  @Test
  void showsWhoIsStuck() throws IOException {
    startDrill();
    pass(6_100);
    until("the fault", () -> cluster.asked().contains(new KillNode(NodeId.of(1), 0)));
    pass(1_100);
    until("a task", () -> row().progress().task() != null);
    assertThat(ClassFormatter.stuck(row())).isEmpty();
    pass(2_000);
    until("the second task", () -> "diagnose".equals(row().progress().task()));
    cluster.submit(new LogbookCommand.ActOnAlarm(null, LogbookCommand.AlarmAct.ACKNOWLEDGE, 0));
    until("the points", () -> row().progress().points() > 0);

    pass(46_000);
    until("idle", () -> row().progress().stuck() == TraineeProgress.Stuck.IDLE);
    sessions.getFirst().takeHint("diagnose");
    until("active", () -> row().progress().stuck() == TraineeProgress.Stuck.NO);
    assertThat(row().progress().hints()).isEqualTo(1);
    pass(15_000);
    until("overdue", () -> row().progress().stuck() == TraineeProgress.Stuck.OVERDUE);
  }

  @Test
  void drillOutlastsClass() throws IOException {
    startDrill();
    server.roster().hold(true);
    until("the hold", () -> blocked);

    server.end();

    untilStatus(ClassMsg.STATUS_ENDED);
    until("the hold ends", () -> !blocked);
    assertThat(phase()).isEqualTo(DrillStatus.Phase.RUNNING);
  }

  @Test
  void sendsNoSecretToConsoleWithOtherFingerprint() {
    JoinLine line = server.line();

    trainee.join(
        new JoinLine(line.host(), line.port(), "0".repeat(16), line.secret()).text(), "Ada");

    untilStatus(ClassMsg.STATUS_WRONG_FINGERPRINT);
    assertThat(server.roster().rows()).isEmpty();
    assertThat(trainee.isJoined()).isFalse();
  }

  @Test
  void refusesDrillThatNamesFolderOnTraineesMachine() throws BadScenarioException, IOException {
    String text =
        BuiltInDrills.load("the-leader-dies")
            .text()
            .replaceFirst(
                "\"do\": \"kill\",\\s*\"target\": \"leader\"",
                "\"do\": \"restore\", \"backup\": \"../private\"");
    trainee.join(server.line().text(), "Ada");

    server.roster().start(DrillParser.parse("drill", text), 7);

    untilRowSays("could not start");
    assertThat(sessions).isEmpty();
  }

  @Test
  void needsLineAndName() {
    trainee.join("teacher", "Ada");
    assertThat(trainee.statusMessage().key()).isEqualTo(ClassMsg.BAD_LINE);

    trainee.join(server.line().text(), " ");
    assertThat(trainee.statusMessage().key()).isEqualTo(ClassMsg.NO_NAME);
  }
}
