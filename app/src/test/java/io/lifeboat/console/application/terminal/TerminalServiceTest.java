package io.lifeboat.console.application.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.DamageRun;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.terminal.TerminalReply.Result;
import io.lifeboat.console.application.terminal.TerminalRequest.Kind;
import io.lifeboat.console.application.terminal.TerminalService.Restriction;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.trainee.TraineeCluster;
import io.lifeboat.console.application.training.instructor.InstructorLedExercise;
import io.lifeboat.console.gui.ScriptedCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("integration")
class TerminalServiceTest {
  private static final ClusterConfig CONFIG =
      ClusterConfig.defaults(90).withSize(3).withTimeouts(1_000, 100);
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private Cluster cluster;
  private ConsoleStore store;
  private TerminalService service;
  private Restriction restriction = Restriction.NONE;

  private void start(Cluster real, Cluster visible) {
    cluster = real;
    store =
        visible instanceof TraineeCluster
            ? ConsoleStore.ofTrainee(visible)
            : ConsoleStore.of(visible);
    ClientPort clients =
        real instanceof ClientPort port
            ? port
            : ClientPort.unavailable(Phrase.verbatim("no ledger"));
    service = new TerminalService(visible, store, clients, () -> restriction);
    expect(Result.DONE, Kind.STATUS, "");
    real.start().toCompletableFuture().join();
  }

  private void start(Cluster real) {
    start(real, real);
  }

  @AfterEach
  void close() {
    if (cluster != null) {
      cluster.close();
      store.close();
    }
  }

  private TerminalReply ask(Kind kind, String line) {
    return service.answer(
        new TerminalRequest(kind, Language.ENGLISH, Path.of(""), List.of(line.split(" ", -1))));
  }

  private String expect(Result result, Kind kind, String line) {
    TerminalReply reply = ask(kind, line);
    assertThat(reply.result()).as("%s: %s", line, reply).isEqualTo(result);
    return reply.output() + String.join("\n", reply.notes());
  }

  private String status() {
    return expect(Result.DONE, Kind.STATUS, "");
  }

  private void awaitWrite(String value) {
    await()
        .atMost(LIMIT)
        .until(() -> ask(Kind.STEP, "client-write k " + value).result() == Result.DONE);
  }

  @Test
  void ledgerJudgesReportsAndPlanOffersFencing() {
    start(new EmbeddedCluster(CONFIG));
    awaitWrite("1");
    expect(Result.DONE, Kind.WORK, "new 9");
    expect(Result.DONE, Kind.WORK, "old 7");
    await()
        .atMost(LIMIT)
        .until(() ->
            expect(Result.DONE, Kind.WORK, "old 7").isEmpty()
                && status().contains("lifeboat do switch fencing on"));
    assertThat(status()).contains("Worker old: working, token 7", "Ledger, without fencing");
    assertThat(expect(Result.DONE, Kind.STATUS_AS_JSON, "")).contains("staleWritesAccepted");

    expect(Result.DONE, Kind.STEP, "switch fencing on");
    assertThat(expect(Result.REFUSED, Kind.WORK, "old 7")).contains("older than 9");
    assertThat(expect(Result.REFUSED, Kind.WORK, "old seven")).contains("whole number");
    assertThat(expect(Result.REFUSED, Kind.STEP, "start-workers")).contains("own program");
  }

  @Test
  void pausesAndFollowsWriteButRefusesClients() {
    start(new EmbeddedCluster(CONFIG));
    awaitWrite("1");

    expect(Result.DONE, Kind.STEP, "pause-clock");
    assertThat(status()).startsWith("The cluster is paused.");
    assertThat(expect(Result.REFUSED, Kind.CLIENT_REQUEST, "client-read k")).contains("paused");
    assertThat(expect(Result.NOT_KNOWN, Kind.STEP, "client-write k 2")).contains("waits for");
    assertThat(expect(Result.DONE, Kind.STEP, "step-clock")).contains("has stored the write");
    assertThat(expect(Result.DONE, Kind.STEP, "step-clock write-safe")).contains("2 of 3");
    expect(Result.DONE, Kind.STEP, "kill leader");
    expect(Result.REFUSED, Kind.STEP, "kill leader");
    expect(Result.MISTAKE, Kind.STEP, "set-speed percent=0");
    expect(Result.DONE, Kind.STEP, "set-speed percent=25");
    expect(Result.DONE, Kind.STEP, "resume-clock");

    assertThat(status()).startsWith("The cluster runs at 25 %");
    expect(Result.DONE, Kind.STEP, "set-speed 100");
    assertThat(expect(Result.VALUE, Kind.CLIENT_REQUEST, "client-read k")).isEqualTo("2");
  }

  @ParameterizedTest
  @EnumSource(EngineKind.class)
  void writesReadsAndShowsEachChangeAtOnce(EngineKind engine) {
    assumeTrue(CommandSupport.of(engine).unavailableReason().isEmpty());
    start(new EmbeddedCluster(CONFIG.withEngine(engine)));
    String value = "-@价\n\033[2J".repeat(500) + ".";
    awaitWrite(value);
    assertThat(expect(Result.VALUE, Kind.STEP, "client-read k")).isEqualTo(value);
    expect(Result.NO_SUCH_KEY, Kind.STEP, "client-read other");
    String longest = "k".repeat(KeyLimits.MAX_KEY_CHARS);
    expect(Result.DONE, Kind.STEP, "client-write " + longest + " value=");
    assertThat(expect(Result.VALUE, Kind.STEP, "client-read " + longest)).isEmpty();
    assertThat(expect(Result.MISTAKE, Kind.STEP, "client-read k" + longest)).contains("1,024");
    for (Kind kind : List.of(Kind.STEP, Kind.PREVIEW)) {
      assertThat(expect(Result.REFUSED, kind, "client-write k " + "v".repeat(70_000)))
          .contains(engine == EngineKind.ATOMIX ? "65,472" : "65,536");
    }
    assertThat(expect(Result.NO_SUCH_KEY, Kind.STEP, "local-read n3 other"))
        .contains("n3", "stale");
    if (NotOffered.offers(engine, SwitchName.QUORUM_READS)) {
      expect(Result.DONE, Kind.STEP, "switch quorum-reads off");
      assertThat(expect(Result.NO_SUCH_KEY, Kind.STEP, "client-read other")).contains("stale");
    }

    expect(Result.DONE, Kind.STEP, "force-switch read-only on");
    assertThat(status()).contains("read-only (forced on)");
    expect(Result.REFUSED, Kind.STEP, "client-write k 2");

    expect(Result.DONE, Kind.STEP, "kill leader");
    assertThat(status()).containsOnlyOnce("Killed");
    assertThat(
            JsonMappers.ONE_LINE
                .readTree(ask(Kind.STATUS_AS_JSON, "").output())
                .findValuesAsString("status"))
        .containsExactlyInAnyOrder("killed", "running", "running");
    assertThat(expect(Result.DONE, Kind.STEP, "heal-all")).contains("do rearm");
    assertThat(status()).doesNotContain("Killed");
    assertThat(expect(Result.REFUSED, Kind.STEP, "kill n1")).contains("do rearm");
  }

  @Test
  void healAllSaysThatDamageIsLeft() {
    ScriptedCluster scripted = new ScriptedCluster(3, true);
    start(scripted);
    expect(Result.DONE, Kind.STEP, "kill n2");
    scripted.tell(DamageRun.differ(30, List.of(NodeId.of(3))));
    assertThat(expect(Result.DONE, Kind.STEP, "heal-all")).contains("left to do");
  }

  @Test
  void previewChangesNothingAndNamesNodeOfStep() {
    ScriptedCluster scripted = new ScriptedCluster(9, true);
    start(scripted);
    String preview = expect(Result.DONE, Kind.PREVIEW, "kill follower");
    assertThat(scripted.asked()).isEmpty();
    expect(Result.DONE, Kind.STEP, "kill follower");
    assertThat(preview)
        .contains(((NemesisCommand.KillNode) scripted.asked().getFirst()).node().value());
  }

  @Test
  void lossOfDataNeedsYes() {
    ScriptedCluster scripted = new ScriptedCluster(3, true);
    start(scripted);
    expect(Result.DONE, Kind.STEP, "kill n2 n3");
    assertThat(expect(Result.REFUSED, Kind.STEP, "recover-quorum n1")).contains("--yes");
    assertThat(expect(Result.REFUSED, Kind.STEP, "wipe-disk n2 evenIfLast=true")).contains("--yes");
    assertThat(scripted.asked()).hasSize(2);
    expect(Result.DONE, Kind.CONFIRMED_STEP, "recover-quorum n1");
  }

  @Test
  void hiddenClusterGivesOneAnswerToEverything() {
    start(new ScriptedCluster(3, true));
    restriction = Restriction.CLUSTER_HIDDEN;
    for (Kind kind : EnumSet.complementOf(EnumSet.of(Kind.ENGINE, Kind.TASK, Kind.WORK))) {
      assertThat(expect(Result.REFUSED, kind, "stop n9")).startsWith("This drill hides");
    }
    // The trainee's program must reach the ledger, which is outside the cluster.
    assertThat(expect(Result.REFUSED, Kind.WORK, "a 1")).contains("no ledger");
    // The tasks are not hidden, so this request goes on to the drill.
    assertThat(expect(Result.MISTAKE, Kind.TASK, "ack")).startsWith("No drill is open");
  }

  @Test
  void demonstrationTakesOnlyClientRequests() {
    start(new ScriptedCluster(3, true));
    restriction = Restriction.DEMONSTRATION;
    expect(Result.REFUSED, Kind.STEP, "kill n1");
    expect(Result.DONE, Kind.STEP, "client-write k v");
  }

  @Test
  void viewersAttemptIsRefusedAndRecorded() {
    start(
        new EmbeddedCluster(
            CONFIG.withSize(1).withAccess(CONFIG.access().withRole(AccessRole.VIEWER))));
    expect(Result.REFUSED, Kind.STEP, "stop n1");
    assertThat(store.latest().commands())
        .extracting(LoggedCommand::command)
        .contains(new OperatorCommand.StopNode(NodeId.of(1)));
  }

  @Test
  void traineeLearnsNothingOfFrozenNode() {
    Cluster real = new EmbeddedCluster(CONFIG);
    InstructorLedExercise exercise = new InstructorLedExercise(real);
    start(real, exercise.traineeCluster());
    awaitWrite("v");
    String before = expect(Result.REFUSED, Kind.PREVIEW, "unfreeze frozen");
    assertThat(
            exercise
                .instructorCluster()
                .submit(new NemesisCommand.FreezeNode(NodeId.of(2), 0))
                .outcome()
                .toCompletableFuture()
                .join())
        .isInstanceOf(Outcome.Ok.class);

    for (String step : List.of("stop n2", "start n2", "compact n2", "local-read n2 k")) {
      assertThat(ask(Kind.STEP, step).toString()).doesNotContainIgnoringCase("frozen");
    }
    assertThat(expect(Result.REFUSED, Kind.PREVIEW, "unfreeze frozen")).isEqualTo(before);
    assertThat(status() + ask(Kind.STATUS_AS_JSON, "")).doesNotContainIgnoringCase("frozen");
    expect(Result.REFUSED, Kind.STEP, "heal-all");
    exercise.setTraineePaused(true);
    expect(Result.REFUSED, Kind.STEP, "client-write k w");
  }

  @Test
  void wrongReplicaIsLabelledOnlyAfterTraineeHasCompared() {
    Cluster real = new EmbeddedCluster(CONFIG);
    start(real, new TraineeCluster(real));
    awaitWrite("123");
    // A leader that is found to be wrong would step down.
    NodeId wrong = NodeId.of(store.latest().service().leader().number() % 3 + 1);
    String read = "local-read " + wrong + " k";
    // Otherwise the fault below could hit this write, and the next write would correct the value.
    await().atMost(LIMIT).until(() -> ask(Kind.STEP, read).output().equals("123"));
    String drill = BuiltInDrills.load("since-yesterday").text();
    for (Command command :
        List.of(
            new LogbookCommand.BeginDrill("since-yesterday", 7, drill, null),
            new NemesisCommand.ApplyWrongly(wrong, false, "k"),
            new OperatorCommand.ClientWrite("k", "123"),
            new OperatorCommand.CompareReplicas())) {
      assertThat(real.submit(command, Actor.SCRIPT).outcome().toCompletableFuture().join())
          .isInstanceOf(Outcome.Ok.class);
    }

    assertThat(expect(Result.VALUE, Kind.STEP, read))
        .contains("321", "may be stale")
        .doesNotContain("wrong");
    assertThat(store.latest().commands().toString()).doesNotContain("known to be wrong");

    expect(Result.DONE, Kind.STEP, "compare");

    assertThat(expect(Result.VALUE, Kind.STEP, read))
        .contains("321", "known to be wrong")
        .doesNotContain("stale");
  }
}
