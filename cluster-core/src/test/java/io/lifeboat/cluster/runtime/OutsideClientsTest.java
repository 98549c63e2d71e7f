package io.lifeboat.cluster.runtime;

import static io.lifeboat.cluster.model.RequestPriority.NORMAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.Poller;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientAnswer.Cause;
import io.lifeboat.cluster.client.ClientAnswer.Refused;
import io.lifeboat.cluster.client.ClientAnswer.Served;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.client.ClientRequest.Delete;
import io.lifeboat.cluster.client.ClientRequest.Get;
import io.lifeboat.cluster.client.ClientRequest.Put;
import io.lifeboat.cluster.client.ClientRequest.PutIfAbsent;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.degradation.control.ReplicatedSettings;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.ExternalEngine;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.Phrase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Outside clients on whole clusters. */
@Timeout(300)
@Tag("integration")
class OutsideClientsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final ClusterConfig CONFIG =
      ClusterConfig.defaults(9).withSize(3).withTimeouts(1_000, 100);

  private final Map<String, ClientAnswer> written = new ConcurrentHashMap<>();
  private final AtomicInteger served = new AtomicInteger();
  private EmbeddedCluster cluster;
  private FactWatch facts;

  private void start(ClusterConfig config) {
    Optional<Phrase> missing =
        Engine.of(config.engine()) instanceof ExternalEngine external
            ? external.unavailableReason()
            : Optional.empty();
    assumeTrue(missing.isEmpty(), missing::toString);
    cluster = new EmbeddedCluster(config);
    facts = new FactWatch(cluster);
    cluster.environment().join(cluster.start());
    facts.await(Fact.FirstWriteAcknowledged.class, _ -> true);
  }

  @AfterEach
  void close() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private ClientAnswer send(ClientRequest request) {
    return cluster.environment().join(cluster.send(request));
  }

  private Served serve(ClientRequest request) {
    return new Poller(cluster.environment(), PATIENCE)
        .untilPresent(
            "a fresh answer",
            () ->
                send(request) instanceof Served one && !one.isStale()
                    ? Optional.of(one)
                    : Optional.empty());
  }

  private void assertRefused(ClientRequest request, Cause cause) {
    assertThat(send(request))
        .isInstanceOfSatisfying(Refused.class, each -> assertThat(each.cause()).isEqualTo(cause));
  }

  private void give(Command command) {
    CommandRetries.untilDone(cluster, PATIENCE, () -> command);
  }

  private void setReadOnly(SwitchPosition position) {
    give(new SwitchCommand.ForceSwitch(DegradeSwitch.READ_ONLY, position, "ada", "", null, false));
  }

  private void awaitWrites() {
    int before = served.get();
    new Poller(cluster.environment(), PATIENCE)
        .until("ten writes", () -> served.get() > before + 10);
  }

  private void whileWriting(Runnable events) {
    Random random = new Random(1);
    try (ScheduledExecutorService client = cluster.environment().newExecutor("outside-client")) {
      client.scheduleWithFixedDelay(
          () -> {
            String key = "k" + written.size();
            ClientAnswer answer = send(new Put(key, key, NORMAL));
            written.put(key, answer);
            served.addAndGet(answer instanceof Served ? 1 : 0);
            send(
                switch (random.nextInt(3)) {
                  case 0 -> new Put("shared", "same", NORMAL);
                  case 1 -> new Delete("shared", NORMAL);
                  default -> new Get("shared", NORMAL);
                });
          },
          0,
          5,
          TimeUnit.MILLISECONDS);
      awaitWrites();
      events.run();
      awaitWrites();
    }
  }

  private WriteAudit audit() {
    give(new OperatorCommand.SetWorkload(CONFIG.workload().withEnabled(false)));
    return cluster.environment().join(cluster.auditWrites());
  }

  private void assertNoFinding() {
    WriteAudit audit = audit();
    assertThat(audit.details()).isEmpty();
    assertThat(audit.lost()).isZero();
    assertThat(cluster.environment().join(cluster.judgeOperations()).linearizable()).isTrue();
    assertThat(facts.all(Fact.KeysDeleted.class)).isEmpty();
    assertThat(facts.all(Fact.KeysOverwritten.class)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(EngineKind.class)
  void answersAreTrueThroughReadOnlyAndFailover(EngineKind engine) {
    start(CONFIG.withEngine(engine));
    whileWriting(() -> {
      setReadOnly(SwitchPosition.FORCED_ON);
      await()
          .atMost(PATIENCE)
          .until(() -> written.values().stream().anyMatch(Refused.class::isInstance));
      setReadOnly(SwitchPosition.FORCED_OFF);
      awaitWrites();
      give(new NemesisCommand.KillNode(serve(new Get("a", NORMAL)).node(), 0));
      awaitWrites();
      assertNoFinding();
    });
    written.forEach((key, answer) -> {
      if (!(answer instanceof ClientAnswer.NotKnown)) {
        assertThat(serve(new Get(key, NORMAL)).value())
            .isEqualTo(answer instanceof Served ? key : null);
      }
    });

    cluster
        .submit(new OperatorCommand.ClientWrite("price", "1"), Actor.SCRIPT)
        .outcome()
        .toCompletableFuture()
        .join();
    serve(new Put("zebra", "1", NORMAL));
    facts.await(
        Fact.ValuesSampled.class,
        sample -> sample.keys().stream().anyMatch(each -> each.key().equals("zebra")));
    long index = serve(new Put("price", "2", NORMAL)).index();
    assertThat(serve(new Delete("price", NORMAL)).index()).isGreaterThan(index);
    facts.await(Fact.KeyChanged.class, change -> change.value() == null);

    assertRefused(new Get(ReplicatedSettings.PREFIX + "level", NORMAL), Cause.FORBIDDEN);
    assertRefused(new Delete(ReplicatedSettings.PREFIX + "level", NORMAL), Cause.FORBIDDEN);
    assertRefused(new Delete("run-1a/k7", NORMAL), Cause.FORBIDDEN);
    assertRefused(new Get("", NORMAL), Cause.FORBIDDEN);
    assertRefused(new Delete("k".repeat(KeyLimits.MAX_KEY_CHARS + 1), NORMAL), Cause.TOO_LARGE);
    assertRefused(new Put("k", "v".repeat(65_536), NORMAL), Cause.TOO_LARGE);
    serve(new Put("k", "v".repeat(64_000), NORMAL));
  }

  @ParameterizedTest
  @EnumSource(EngineKind.class)
  void exactlyOneClientGetsLock(EngineKind engine) {
    start(CONFIG.withEngine(engine));
    give(new OperatorCommand.SetWorkload(CONFIG.workload().withEnabled(false)));
    cluster
        .submit(new OperatorCommand.ClientWrite("lock", "script"), Actor.SCRIPT)
        .outcome()
        .toCompletableFuture()
        .join();
    for (String lock : List.of("lock", "other")) {
      serve(new Delete(lock, NORMAL));
    }

    for (String lock : List.of("fresh", "lock", "other")) {
      List<CompletableFuture<ClientAnswer>> tries =
          IntStream.range(0, 8)
              .mapToObj(i -> new PutIfAbsent(lock, "client" + i, NORMAL))
              .map(request -> cluster.send(request).toCompletableFuture())
              .toList();
      List<ClientAnswer> answers = tries.stream().map(CompletableFuture::join).toList();

      Served holder = serve(new Get(lock, NORMAL));
      assertThat(answers)
          .filteredOn(Served.class::isInstance)
          .singleElement()
          .isInstanceOfSatisfying(
              Served.class,
              winner -> {
                assertThat(winner.value()).isEqualTo(holder.value());
                assertThat(winner.index()).isEqualTo(holder.index());
              });
      assertThat(answers)
          .filteredOn(each -> each instanceof Refused no && no.cause() == Cause.KEY_HAS_VALUE)
          .hasSize(7);
    }
    serve(new Put("empty", "", NORMAL));
    assertRefused(new PutIfAbsent("empty", "taken", NORMAL), Cause.KEY_HAS_VALUE);

    facts.await(Fact.KeyChanged.class, change -> change.acknowledged() && change.value() != null);
    assertNoFinding();
    assertThat(facts.all(Fact.KeyChanged.class))
        .filteredOn(change -> change.acknowledged() && change.value() != null)
        .extracting(Fact.KeyChanged::value)
        .containsExactly(serve(new Get("lock", NORMAL)).value());
  }

  private Outcome outcomeOf(Command command) {
    return cluster.environment().join(cluster.submit(command).outcome());
  }

  private void assertRefusedEverywhere(String key, String value, Phrase why) {
    assertThat(outcomeOf(new OperatorCommand.ClientWrite(key, value)))
        .isEqualTo(new Outcome.Fail(FailReason.BAD_ARGUMENT, why));
    assertThat(List.of(new Put(key, value, NORMAL), new PutIfAbsent(key, value, NORMAL)))
        .allSatisfy(request -> assertThat(((Refused) send(request)).why()).isEqualTo(why));
  }

  @ParameterizedTest
  @CsvSource({"ATOMIX, 256, 65472", "ATOMIX, 64, 32704", "PAXOS, 256, 65536", "ETCD, 256, 65536"})
  void commandsAndOutsideClientsHaveSameLimits(EngineKind engine, int segmentKb, int bytes) {
    start(CONFIG.withEngine(engine).withSegmentKb(segmentKb));
    String longest = "🛟".repeat(KeyLimits.MAX_KEY_CHARS);
    String largest = "\0".repeat(bytes - 4 * KeyLimits.MAX_KEY_CHARS);

    for (String value : List.of(largest, "", " ")) {
      give(new OperatorCommand.ClientWrite(longest, value));
      assertThat(serve(new Get(longest, NORMAL)).value()).isEqualTo(value);
      serve(new Delete(longest, NORMAL));
      serve(new PutIfAbsent(longest, value, NORMAL));
      assertThat(ReadAnswer.of(outcomeOf(new OperatorCommand.ClientRead(longest, null))).value())
          .isEqualTo(value);
    }

    Phrase size = Explanation.KEY_AND_VALUE_SIZE.of(bytes);
    Phrase length = Explanation.KEY_LENGTH.of(KeyLimits.MAX_KEY_CHARS);
    assertThat(cluster.limits().tooLarge()).isEqualTo(size);
    assertRefusedEverywhere(longest, largest + "x", size);
    assertRefusedEverywhere("k", "v".repeat(5_000_000), size);
    assertRefusedEverywhere("k".repeat(5_000_000), "v", length);
    assertRefusedEverywhere("", "v", length);
    assertRefusedEverywhere("k\uD83D", "v", Explanation.NOT_UNICODE.of());
    assertRefusedEverywhere("k", "\uDEDFv", Explanation.NOT_UNICODE.of());
    for (Command read :
        List.of(
            new OperatorCommand.ClientRead(longest + "k", null),
            new OperatorCommand.LocalRead(NodeId.of(1), longest + "k"))) {
      assertThat(outcomeOf(read)).as("1.1.0 could store such a key").isInstanceOf(Outcome.Ok.class);
    }
    assertNoFinding();
    for (Class<? extends Fact> type :
        List.of(Fact.CommandRequested.class, Fact.CommandCompleted.class)) {
      for (Fact fact : facts.all(type)) {
        String line = FactJson.toLine(new FactRecord(1, 1, FactRecord.CONDUCTOR, null, fact));
        assertThat(line.length()).isLessThan(16_000);
        assertThat(FactJson.read(line, FactRecord.class).fact()).isEqualTo(fact);
      }
    }
  }

  @Test
  void writeIsRefusedFromTheStartOfARestore() {
    start(CONFIG);
    give(new OperatorCommand.BackUp());
    CompletableFuture<ClientAnswer> answer = new CompletableFuture<>();
    // The slow client keeps the restore from ending before the write is sent.
    give(new NemesisCommand.SlowClient(200, 0, 0));
    cluster.subscribe(record -> {
      if (record.fact() instanceof Fact.BackupChecked) {
        cluster.send(new Put("lock", "ada", NORMAL)).thenAccept(answer::complete);
      }
    });

    give(new OperatorCommand.RestoreBackup("latest", true));

    assertThat(answer.join())
        .isEqualTo(new Refused(Cause.UNAVAILABLE, Explanation.WRITES_PAUSED.of()));
    serve(new Put("lock", "bo", NORMAL));
  }

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void restoreSucceedsWhileClientWrites(Algorithm algorithm) {
    start(CONFIG.withAlgorithm(algorithm));
    whileWriting(() -> {
      give(new OperatorCommand.BackUp());
      awaitWrites();
      give(new OperatorCommand.RestoreBackup("latest", true));
    });
    assertNoFinding();
  }

  @Test
  @Tag("slow")
  void quorumIsRecoveredWhileClientWrites() {
    start(CONFIG.withTime(TimeMode.SIMULATED));
    whileWriting(() -> {
      NodeId leader = serve(new Get("a", NORMAL)).node();
      CONFIG.nodes().stream()
          .filter(node -> !node.equals(leader))
          .forEach(node -> give(new NemesisCommand.KillNode(node, 0)));
      give(new OperatorCommand.RecoverQuorum(leader));
    });
    assertNoFinding();
  }

  @Test
  void keysOfEarlierRunCauseNoFinding(@TempDir Path data) {
    start(CONFIG.withDataDirectory(data));
    serve(new Put("k0", "old", NORMAL));
    cluster.close();
    start(CONFIG.withDataDirectory(data));

    assertThat(serve(new Get("k0", NORMAL)).value()).isEqualTo("old");
    whileWriting(this::assertNoFinding);
  }

  @Test
  void viewerOnlyReads() {
    start(CONFIG.withAccess(Access.FULL.withRole(AccessRole.VIEWER)));

    assertRefused(new Put("a", "1", NORMAL), Cause.FORBIDDEN);
    assertRefused(new Delete("a", NORMAL), Cause.FORBIDDEN);
    assertThat(serve(new Get("a", NORMAL)).value()).isNull();
  }

  @Test
  void refusalOfStoreIsNotKnownIfValueIsThere() {
    OperationResult refused = new OperationResult.Fail(OperationResult.Reason.REFUSED_BY_STORE);
    Gateway.Sessions store =
        (_, _) ->
            CompletableFuture.completedFuture(
                new OperationResult.Ok(new Versioned("1", 1, 1), NodeId.of(1), 1));

    assertThat(ClientRequests.confirmRefusal(new Operation.Put("a", "1"), refused, store).join())
        .isInstanceOf(OperationResult.NotKnown.class);
    assertThat(ClientRequests.confirmRefusal(new Operation.Put("a", "2"), refused, store).join())
        .isEqualTo(refused);
  }
}
