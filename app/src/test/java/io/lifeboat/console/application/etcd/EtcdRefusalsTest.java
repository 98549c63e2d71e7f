package io.lifeboat.console.application.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the console says while a real etcd refuses requests. */
@Tag("slow")
@Timeout(300)
class EtcdRefusalsTest {
  private static final Messages ENGLISH =
      Messages.strict(Language.ENGLISH).forEngine(EngineKind.ETCD);
  private static final Command WRITE = new OperatorCommand.ClientWrite("a", "1");
  private static final NodeId N3 = NodeId.of(3);

  private EmbeddedCluster cluster;
  private ConsoleStore store;
  private Path history;
  private HistoryWriter writer;
  private boolean isLinearizable;

  @BeforeEach
  void start() throws IOException {
    assumeTrue(CommandSupport.of(EngineKind.ETCD).unavailableReason().isEmpty(), "no etcd");
    cluster =
        new EmbeddedCluster(
            ClusterConfig.defaults(52)
                .withEngine(EngineKind.ETCD)
                .withSize(3)
                .withTimeouts(1_000, 100));
    store = ConsoleStore.of(cluster);
    Path kept = Files.createDirectories(Path.of("target", "failed-histories"));
    history = Files.createTempFile(kept, "etcd-refusals-", ".lifeboat");
    writer = HistoryWriter.open(history, Long.MAX_VALUE, UnaryOperator.identity());
    cluster.subscribe(writer);
    cluster.start().toCompletableFuture().join();
    awaitState(state -> state.service().status() == ServiceStatus.UP);
  }

  @AfterEach
  void close() throws IOException {
    if (cluster != null) {
      store.close();
      cluster.close();
      writer.close();
      if (isLinearizable) {
        Files.delete(history);
      }
    }
  }

  private ConsoleState awaitState(Predicate<ConsoleState> condition) {
    return await().atMost(Duration.ofMinutes(1)).until(store::latest, condition);
  }

  private Outcome run(Command command) {
    return cluster.submit(command).outcome().toCompletableFuture().join();
  }

  private void etcdctl(String... arguments) throws IOException, InterruptedException {
    NodeId leader = awaitState(state -> state.service().leaderReady()).service().leader();
    // The default of 2 s for connecting includes the password's check, which is slow by design.
    ProcessBuilder builder =
        new ProcessBuilder("etcdctl", "--dial-timeout=30s", "--command-timeout=30s")
            .redirectErrorStream(true);
    builder.command().addAll(List.of(arguments));
    builder.environment().put("ETCDCTL_ENDPOINTS", settings(leader).clientUrl());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  private MemberSettings settings(NodeId node) {
    return store.latest().run().deployment().external().settingsOf(node).orElseThrow();
  }

  /** etcdctl cannot raise an alarm. */
  private void raise(String alarm) throws IOException {
    URI url = URI.create(settings(N3).clientUrl());
    String body =
        "{\"action\":\"ACTIVATE\",\"alarm\":\"%s\",\"memberID\":\"%s\"}"
            .formatted(alarm, Long.toUnsignedString(Long.parseUnsignedLong(settings(N3).id(), 16)));
    String head = "POST /v3/maintenance/alarm HTTP/1.0\r\nContent-Length: " + body.length();
    try (Socket socket = new Socket(url.getHost(), url.getPort())) {
      socket.getOutputStream().write((head + "\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8));
      assertThat(socket.getInputStream().readAllBytes()).asString().contains(alarm);
    }
  }

  private static Stream<AlarmLine> holding(ConsoleState state) {
    return state.alarms().active().stream()
        .flatMap(line -> Stream.concat(Stream.of(line), line.consequences().stream()))
        .filter(line -> line.clearedMicros() == null);
  }

  /** Waits until refusals have had the time to open the breaker, and returns the alarm's title. */
  private String assertRefuses(AlarmKind kind, Explanation reason, String headline) {
    long since =
        awaitState(state -> holding(state).anyMatch(line -> line.key().kind() == kind)).nowMicros();
    ConsoleState state =
        awaitState(now ->
            now.nowMicros() > since + 4_000_000
                && now.service().status() == ServiceStatus.DEGRADED);

    assertThat(ENGLISH.format(Headline.of(state).sentence())).contains(headline);
    assertThat(holding(state).map(line -> line.key().kind()))
        .doesNotContain(AlarmKind.BREAKER_OPEN, AlarmKind.SERVICE_UNAVAILABLE);
    assertThat(run(WRITE))
        .isInstanceOfSatisfying(
            Outcome.Fail.class,
            fail -> assertThat(fail.explanation().template()).isEqualTo(reason));
    return ENGLISH.format(
        holding(state).filter(line -> line.key().kind() == kind).findFirst().orElseThrow().title());
  }

  private void assertRecovers() {
    awaitState(state -> state.service().status() == ServiceStatus.UP);
    assertThat(run(WRITE)).isInstanceOf(Outcome.Ok.class);
    run(new OperatorCommand.SetWorkload(cluster.config().workload().withEnabled(false)));
    assertThat(cluster.auditWrites().toCompletableFuture().join().lost()).isZero();
    Fact.OperationsJudged judged = cluster.judgeOperations().toCompletableFuture().join();
    assertThat(judged.linearizable())
        .as("%s, kept in %s", judged, history.toAbsolutePath())
        .isTrue();
    isLinearizable = true;
  }

  @Test
  void alarmsAreNamedUntilDisarmed() throws Exception {
    raise("NOSPACE");
    assertRefuses(
        AlarmKind.NO_SPACE, Explanation.ETCD_NO_SPACE, "cannot write: etcd is out of space");
    etcdctl("alarm", "disarm");
    awaitState(state -> state.service().status() == ServiceStatus.UP);

    raise("CORRUPT");
    assertThat(assertRefuses(AlarmKind.STORE_CORRUPT, Explanation.ETCD_CORRUPT, "alarm CORRUPT"))
        .endsWith("CORRUPT for n3 (" + settings(N3).id() + ")");
    etcdctl("alarm", "disarm");
    assertRecovers();
  }

  @Test
  void authenticationIsNamedAlsoAfterFailover() throws Exception {
    etcdctl("user", "add", "root:pw");
    etcdctl("user", "grant-role", "root", "root");
    etcdctl("auth", "enable");
    assertRefuses(AlarmKind.NO_CREDENTIALS, Explanation.ETCD_NO_CREDENTIALS, "auth disable");

    NodeId first = store.latest().service().leader();
    run(new NemesisCommand.KillNode(first, 0));
    awaitState(state -> state.service().leaderReady() && !first.equals(state.service().leader()));
    assertThat(run(new OperatorCommand.StartNode(first))).isInstanceOf(Outcome.Ok.class);
    assertRefuses(AlarmKind.NO_CREDENTIALS, Explanation.ETCD_NO_CREDENTIALS, "auth disable");
    assertThat(holding(store.latest()).map(line -> line.key().kind()))
        .doesNotContain(AlarmKind.REPLICA_LAGGING, AlarmKind.LINK_DEGRADED);

    etcdctl("--user", "root:pw", "auth", "disable");
    assertRecovers();
  }
}
