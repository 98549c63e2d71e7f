package io.lifeboat.console.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand.HotKey;
import io.lifeboat.cluster.command.NemesisCommand.LoadBurst;
import io.lifeboat.cluster.command.OperatorCommand.ClientRead;
import io.lifeboat.cluster.command.OperatorCommand.ClientWrite;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.OpenFileRules;
import io.lifeboat.console.application.command.NewClusterSettings;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.terminal.TerminalClient;
import io.lifeboat.console.application.terminal.TerminalReply;
import io.lifeboat.console.application.terminal.TerminalRequest;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.gui.ScriptedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(OpenFileRules.class)
@Tag("integration")
class SessionManagerTest {
  private static final WorkloadSettings HEAVY =
      WorkloadSettings.DEFAULT.withOperationsPerSecond(120);

  private final SessionManager sessions =
      new SessionManager(
          new ConsoleApplication.StartupOptions(
              EmbeddedCluster::new,
              ClusterConfig.defaults(7).withSize(1).withWorkload(HEAVY),
              null,
              0,
              false,
              null),
          null);
  private final Session own = sessions.createInitial();

  @BeforeEach
  void startOwn() throws Exception {
    start(own);
  }

  @AfterEach
  void close() {
    sessions.closeAll(own);
  }

  private static Session start(Session session) throws Exception {
    session.visibleCluster().start().toCompletableFuture().get(60, TimeUnit.SECONDS);
    await(() -> phase(session) == Phase.RUNNING);
    return session;
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(60, TimeUnit.SECONDS).until(condition);
  }

  private static Phase phase(Session session) {
    return session.store().latest().phase();
  }

  private Outcome ask(Command command) {
    return own.visibleCluster().submit(command).outcome().toCompletableFuture().join();
  }

  private List<FaultKind> faults() {
    return own.store().latest().faults().stream().map(InjectedFault::kind).toList();
  }

  private Session exerciseAfter(Session current) throws Exception {
    return start(sessions.replace(current, () -> sessions.ofExercise(null, 1)));
  }

  private static List<String> sampledKeys(Session session) {
    Fact.ValuesSampled values = session.store().latest().detection().replicas().values();
    return values == null ? List.of() : values.keys().stream().map(KeySample::key).toList();
  }

  @Test
  void onlyOwnSessionStartsWithSampleKeys() throws Exception {
    await(() -> sampledKeys(own).containsAll(List.of("price", "stock", "currency")));
    assertThat(ask(new ClientRead("price", null)).detail()).startsWith("100");

    try (Session exercise = exerciseAfter(own)) {
      await(() -> !sampledKeys(exercise).isEmpty());
      assertThat(sampledKeys(exercise)).allMatch(Fact.KeysDeleted::isLoadKey);
    }
  }

  @Test
  void keptIdleAndExternalClustersGetNoSampleKeys(@TempDir Path data) {
    ClusterConfig config = own.visibleCluster().config();
    assertThat(SampleKeys.suit(config.withDataDirectory(data))).isFalse();
    assertThat(SampleKeys.suit(config.withWorkload(HEAVY.withEnabled(false)))).isFalse();
    assertThat(SampleKeys.suit(config.withEngine(EngineKind.ETCD))).isFalse();
  }

  @Test
  void ownSessionOutlivesSeveralOthers() throws Exception {
    await(() -> ask(new ClientWrite("mine", "kept")) instanceof Outcome.Ok);
    Session first = exerciseAfter(own);
    Session second = exerciseAfter(first);
    assertThat(phase(first)).isEqualTo(Phase.STOPPED);

    assertThat(sessions.returnToOwn(second)).isSameAs(own);

    await(() -> ask(new ClientRead("mine", null)).detail().startsWith("kept"));
    await(() -> phase(second) == Phase.STOPPED);
    assertThat(sessions.hasBackgroundSession()).isFalse();
  }

  @Test
  void terminalReachesOnlySessionInWindow(@TempDir Path data) throws Exception {
    own.serveTerminal(data);
    Session exercise = exerciseAfter(own);
    assertThat(type(data, "compare")).isEmpty();
    exercise.serveTerminal(data);
    assertThat(type(data, "freeze", "n1").orElseThrow().notes())
        .singleElement()
        .asString()
        .contains("instructor");

    sessions.returnToOwn(exercise).serveTerminal(data);
    await(() -> phase(exercise) == Phase.STOPPED);
    assertThat(type(data, "freeze", "n1").orElseThrow().notes()).isEmpty();
  }

  @Test
  void terminalIsRefusedWhileClassIsOnHold(@TempDir Path data) throws Exception {
    Drill drill = BuiltInDrills.load(BuiltInDrills.NAMES.getFirst());
    try (Session session = start(Session.of(new ScriptedCluster(3, true), null, drill, 1))) {
      session.serveTerminal(data);
      assertThat(type(data, "stop", "n2").orElseThrow().notes()).isEmpty();
      session.drill().clock().hold(true);
      assertThat(type(data, "stop", "n2").orElseThrow().notes())
          .singleElement()
          .asString()
          .contains("on hold");
      assertThat(session.clients().send(new ClientRequest.Get("price", RequestPriority.NORMAL)))
          .isCompletedWithValue(
              new ClientAnswer.Refused(
                  ClientAnswer.Cause.UNAVAILABLE, Explanation.EXERCISE_ON_HOLD.of()));
    }
  }

  private static Optional<TerminalReply> type(Path data, String... words) throws IOException {
    return TerminalClient.ask(
        data,
        null,
        new TerminalRequest(TerminalRequest.Kind.PREVIEW, Language.ENGLISH, data, List.of(words)));
  }

  @Test
  void heavyLoadIsReducedWhileInBackground() throws Exception {
    assertThat(ask(new LoadBurst(10, 0))).isInstanceOf(Outcome.Ok.class);
    assertThat(ask(new HotKey(50, 0))).isInstanceOf(Outcome.Ok.class);
    await(() -> faults().size() == 2);

    Session exercise = exerciseAfter(own);

    await(() -> own.visibleCluster().report().workload().equals(WorkloadSettings.DEFAULT));
    await(() -> faults().equals(List.of(FaultKind.HOT_KEY)));
    sessions.returnToOwn(exercise);
    await(() -> own.visibleCluster().report().workload().equals(HEAVY));
  }

  @Test
  void restoresOwnSessionWhenReplacementFails() {
    assertThatThrownBy(() ->
            sessions.replace(
                own,
                () -> {
                  throw new IllegalStateException("no directory");
                }))
        .hasMessage("no directory");

    assertThat(sessions.returnToOwn(own)).isSameAs(own);

    // Waits for anything that is still closing.
    assertThat(sessions.returnToOwn(sessions.replace(own, () -> sessions.ofExercise(null, 1))))
        .isSameAs(own);
    await(() -> ask(new ClientWrite("mine", "kept")) instanceof Outcome.Ok);
  }

  @Test
  void quittingDuringExerciseClosesBothSessions() throws Exception {
    Session exercise = exerciseAfter(own);

    sessions.closeAll(exercise);

    assertThat(List.of(phase(own), phase(exercise))).containsOnly(Phase.STOPPED);
  }

  @Test
  void newClusterClosesPreviousCluster() {
    try (Session next =
        sessions.replaceOwn(
            own,
            new NewClusterSettings(
                EngineKind.PAXOS, 3, false, false, 500, SystemDescription.NONE))) {
      assertThat(next.visibleCluster().config().algorithm()).isEqualTo(Algorithm.PAXOS);
      assertThat(phase(own)).isEqualTo(Phase.STOPPED);
      assertThat(sessions.hasBackgroundSession()).isFalse();
    }
  }
}
