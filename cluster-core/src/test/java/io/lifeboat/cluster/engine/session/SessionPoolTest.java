package io.lifeboat.cluster.engine.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.atomix.RaftMessageClassifier;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.EndpointServices;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@Tag("integration")
class SessionPoolTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final long ATTEMPT_MS = 50;
  private static final long LIMIT_MS = 10_000;
  private static final int SESSIONS = 32;

  private final SlowLeader leader = new SlowLeader();
  private final SerialExecutor timer = Environment.system().newExecutor("timer");
  private TcpEndpoints tcp;
  private ClusterNetwork network;
  private SessionPool pool;
  private volatile NodeSet barred = NodeSet.NONE;

  @BeforeEach
  void open() throws IOException {
    tcp = TcpEndpoints.open(Environment.system(), List.of(NodeId.CLIENT, N1));
    network =
        new ClusterNetwork(
            tcp.addresses(),
            timer,
            new RaftMessageClassifier(),
            () -> System.nanoTime() / 1_000,
            LIMIT_MS,
            1);
    pool = pool(ATTEMPT_MS);
  }

  private SessionPool pool(long attemptMs) {
    return new SessionPool(
        network,
        EndpointServices.of(NodeId.CLIENT, network, tcp),
        endpoint -> leader,
        attemptMs,
        () -> barred);
  }

  @AfterEach
  void close() {
    pool.close();
    timer.shutdownNow();
    assertThat(tcp.close()).isNotNull();
  }

  @Test
  void writesSucceedWhenLeaderExceedsAttemptTimeout() throws Exception {
    leader.delayMs = 6 * ATTEMPT_MS;
    pool.onElected(N1, 1);
    List<CompletableFuture<OperationResult>> writes = new ArrayList<>();
    for (int i = 0; i < SESSIONS; i++) {
      writes.add(pool.submit(new Operation.Put("k" + i, "v"), LIMIT_MS));
    }

    for (CompletableFuture<OperationResult> write : writes) {
      assertThat(write.get(LIMIT_MS, TimeUnit.MILLISECONDS)).isInstanceOf(OperationResult.Ok.class);
    }
    assertThat(leader.applied).hasSize(SESSIONS);
  }

  @Test
  void switchOvertakesWaitingRequests() throws Exception {
    List<CompletableFuture<OperationResult>> load = new ArrayList<>();
    Stream.generate(() -> write(LIMIT_MS)).limit(10L * SESSIONS).forEach(load::add);
    CompletableFuture<OperationResult> setting =
        pool.submit(new Operation.Put(KeyValueEntry.SETTINGS_PREFIX + "level", "v"), LIMIT_MS);
    // An old backlog is served from its end.
    Stream.generate(() -> write(LIMIT_MS)).limit(10L * SESSIONS).forEach(load::add);
    CompletableFuture<Long> earlier =
        setting.thenApply(_ -> load.stream().filter(CompletableFuture::isDone).count());
    leader.delayMs = ATTEMPT_MS;
    pool.onElected(N1, 1);

    assertThat(earlier.get(LIMIT_MS, TimeUnit.MILLISECONDS)).isLessThan(5L * SESSIONS);
  }

  @Test
  void doesNotFloodSlowLeaderWithRetries() throws Exception {
    leader.delayMs = 20 * ATTEMPT_MS;
    pool.onElected(N1, 1);
    OperationResult result =
        pool.submit(new Operation.Put("k", "v"), LIMIT_MS).get(LIMIT_MS, TimeUnit.MILLISECONDS);

    assertThat(result).isInstanceOf(OperationResult.Ok.class);
    assertThat(leader.applied).hasSize(1);
    assertThat(leader.sessionsOpened.get()).isLessThan(10);
    assertThat(leader.commandsReceived.get()).isLessThan(10);
  }

  @Test
  void sessionOpenedLateServesSubsequentRequests() throws Exception {
    leader.delayMs = 8 * ATTEMPT_MS;
    pool.onElected(N1, 1);
    OperationResult gaveUp =
        pool.submit(new Operation.Put("k", "v"), ATTEMPT_MS).get(LIMIT_MS, TimeUnit.MILLISECONDS);
    assertThat(gaveUp).isEqualTo(new OperationResult.NotKnown(Explanation.NO_ANSWER.of()));

    leader.delayMs = 0;
    for (int i = 0; i < 2 * SESSIONS; i++) {
      assertThat(
              pool.submit(new Operation.Put("k", "v"), LIMIT_MS)
                  .get(LIMIT_MS, TimeUnit.MILLISECONDS))
          .isInstanceOf(OperationResult.Ok.class);
    }
    assertThat(leader.applied).hasSize(2 * SESSIONS).doesNotHaveDuplicates();
  }

  @Test
  void closesUnusedDuplicateSessionAfterLeaderChange() throws Exception {
    leader.delayMs = LIMIT_MS / 4;
    pool.onElected(N1, 1);
    CompletableFuture<OperationResult> first = write(LIMIT_MS);
    await().until(() -> leader.sessionsOpened.get() == 1);
    leader.delayMs = 0;
    pool.onElected(N1, 2);
    assertThat(first.get(LIMIT_MS, TimeUnit.MILLISECONDS)).isInstanceOf(OperationResult.Ok.class);
    await().until(() -> leader.sessionsClosed.size() == 1);

    assertThat(leader.sessionsOpened.get()).isEqualTo(2);
    String used = leader.applied.getFirst();
    assertThat(used).doesNotStartWith(leader.sessionsClosed.getFirst() + "/");
  }

  private CompletableFuture<OperationResult> write(long timeoutMs) {
    return pool.submit(new Operation.Put("k", "v"), timeoutMs);
  }

  private static OperationResult end(CompletableFuture<OperationResult> operation)
      throws Exception {
    return operation.get(LIMIT_MS, TimeUnit.MILLISECONDS);
  }

  @Test
  void opensSessionOnceDespiteRepeatedLeaderNotifications() throws Exception {
    leader.delayMs = 8 * ATTEMPT_MS;
    pool.onElected(N1, 1);
    List<CompletableFuture<OperationResult>> writes = new ArrayList<>();
    for (int i = 0; i < SESSIONS; i++) {
      writes.add(write(LIMIT_MS));
    }
    pool.onReady(N1, 1);

    for (CompletableFuture<OperationResult> write : writes) {
      assertThat(end(write)).isInstanceOf(OperationResult.Ok.class);
    }
    assertThat(leader.sessionsOpened).hasValue(SESSIONS);
  }

  @Test
  void requestsSessionFromNewLeaderImmediately() throws Exception {
    leader.delayMs = LIMIT_MS;
    pool.onElected(N1, 1);
    CompletableFuture<OperationResult> write = write(LIMIT_MS / 2);
    await().until(() -> leader.sessionsOpened.get() == 1);
    leader.delayMs = 0;
    pool.onElected(N1, 2);

    assertThat(end(write)).isInstanceOf(OperationResult.Ok.class);
    assertThat(leader.sessionsOpened).hasValue(2);
  }

  @Test
  void inOrderWriteIsNotRetriedEarlyOnLeaderReady() throws Exception {
    pool.onElected(N1, 1);
    assertThat(end(write(LIMIT_MS))).isInstanceOf(OperationResult.Ok.class);
    leader.commandsAtNanos.clear();
    leader.delayMs = 9 * ATTEMPT_MS;
    CompletableFuture<OperationResult> second = write(LIMIT_MS);
    pool.onReady(N1, 1);

    assertThat(end(second)).isInstanceOf(OperationResult.Ok.class);
    List<Long> at = leader.commandsAtNanos;
    assertThat(at).hasSizeGreaterThanOrEqualTo(2);
    for (int i = 1; i < at.size(); i++) {
      assertThat(at.get(i) - at.get(i - 1))
          .isGreaterThan(TimeUnit.MILLISECONDS.toNanos(3 * ATTEMPT_MS / 2));
    }
  }

  @Test
  void retriesPossiblyBlockedWriteWhenLeaderIsReady() throws Exception {
    pool.close();
    pool = pool(LIMIT_MS);
    pool.onElected(N1, 1);
    for (int i = 0; i < SESSIONS; i++) {
      assertThat(end(write(LIMIT_MS))).isInstanceOf(OperationResult.Ok.class);
    }
    leader.hasNotAppliedTheOldTerms = true;
    pool.onElected(N1, 2);
    CompletableFuture<OperationResult> waiting = write(LIMIT_MS);
    pool.onReady(N1, 2);

    assertThat(end(waiting)).isInstanceOf(OperationResult.Ok.class);
    assertThat(leader.commandsReceived.get()).isBetween(SESSIONS + 2L, SESSIONS + 5L);
  }

  @Test
  void queueTimeoutReportsExpiryOrNoLeader() throws Exception {
    leader.delayMs = LIMIT_MS;
    CompletableFuture<OperationResult> leaderless = write(2 * ATTEMPT_MS);
    assertThat(end(leaderless))
        .isEqualTo(new OperationResult.Fail(OperationResult.Reason.NO_LEADER));

    pool.onElected(N1, 1);
    List<CompletableFuture<OperationResult>> writes = new ArrayList<>();
    for (int i = 0; i < SESSIONS; i++) {
      writes.add(write(LIMIT_MS));
    }
    assertThat(end(write(2 * ATTEMPT_MS)))
        .isEqualTo(new OperationResult.Fail(OperationResult.Reason.EXPIRED));
    assertThat(writes).noneMatch(CompletableFuture::isDone);
  }

  @Test
  void deadlineStartsAtSubmissionEvenWhenClientIsBusy() throws Exception {
    CountDownLatch busy = new CountDownLatch(1);
    CountDownLatch goOn = new CountDownLatch(1);
    leader.whenAskedForASession =
        () -> {
          busy.countDown();
          await().until(() -> goOn.getCount() == 0);
        };
    pool.onElected(N1, 1);
    CompletableFuture<OperationResult> first = write(LIMIT_MS);
    assertThat(busy.await(LIMIT_MS, TimeUnit.MILLISECONDS)).isTrue();
    CompletableFuture<OperationResult> late = write(ATTEMPT_MS);
    long began = System.nanoTime();
    await().until(() -> System.nanoTime() - began > TimeUnit.MILLISECONDS.toNanos(2 * ATTEMPT_MS));
    leader.whenAskedForASession = () -> {};
    goOn.countDown();

    assertThat(end(late)).isEqualTo(new OperationResult.Fail(OperationResult.Reason.EXPIRED));
    assertThat(end(first)).isInstanceOf(OperationResult.Ok.class);
    assertThat(leader.sessionsOpened).hasValue(1);
  }

  @Test
  void responseAfterLeaderChangeHasNoTerm() throws Exception {
    pool.onElected(N1, 1);
    assertThat(end(write(LIMIT_MS)))
        .isInstanceOfSatisfying(OperationResult.Ok.class, ok -> assertThat(ok.term()).isEqualTo(1));
    leader.gate = new CompletableFuture<>();
    leader.commandsAtNanos.clear();
    List<CompletableFuture<OperationResult>> writes = new ArrayList<>();
    for (int i = 0; i < SESSIONS; i++) {
      writes.add(write(LIMIT_MS)); // one of them goes in the session that is open
    }
    await().until(() -> !leader.commandsAtNanos.isEmpty());
    pool.onLeadershipLost(N1, 1);
    leader.gate.complete(null);

    assertThat(
            CompletableFuture.anyOf(writes.toArray(CompletableFuture[]::new))
                .get(LIMIT_MS, TimeUnit.MILLISECONDS))
        .isInstanceOfSatisfying(OperationResult.Ok.class, ok -> assertThat(ok.term()).isZero());
  }

  @Test
  void barredLeaderGetsOnlyLifeboatsOwnOperations() throws Exception {
    barred = NodeSet.NONE.plus(N1);
    pool.onElected(N1, 1);
    pool.onReady(N1, 1);

    OperationResult refusal = new OperationResult.Fail(OperationResult.Reason.NO_SOUND_REPLICA);
    assertThat(end(write(4 * ATTEMPT_MS))).isEqualTo(refusal);
    assertThat(end(pool.submit(new Operation.Get("k"), 4 * ATTEMPT_MS))).isEqualTo(refusal);
    assertThat(leader.applied).isEmpty();
    assertThat(end(pool.submit(new Operation.Mark(1), LIMIT_MS)))
        .isInstanceOf(OperationResult.Ok.class);
  }

  @Test
  void answerOfLeaderThatIsBarredMeanwhileIsDropped() throws Exception {
    leader.delayMs = 10 * ATTEMPT_MS;
    pool.onElected(N1, 1);
    CompletableFuture<OperationResult> write = write(LIMIT_MS);
    await().until(() -> !leader.commandsAtNanos.isEmpty());

    barred = NodeSet.NONE.plus(N1);
    await().during(Duration.ofMillis(20 * ATTEMPT_MS)).until(() -> !write.isDone());
    barred = NodeSet.NONE;

    assertThat(end(write)).isInstanceOf(OperationResult.Ok.class);
    assertThat(leader.applied).hasSize(1);
  }

  @Test
  void holdsReadUntilLeaderIsReady() throws Exception {
    pool.onElected(N1, 1);
    assertThat(end(write(LIMIT_MS))).isInstanceOf(OperationResult.Ok.class);
    CompletableFuture<OperationResult> read = pool.submit(new Operation.Get("k"), LIMIT_MS);
    List<CompletableFuture<OperationResult>> writes = new ArrayList<>();
    for (int i = 0; i < SESSIONS; i++) {
      writes.add(write(LIMIT_MS));
    }
    for (CompletableFuture<OperationResult> write : writes) {
      assertThat(end(write)).isInstanceOf(OperationResult.Ok.class);
    }
    assertThat(leader.queriesReceived).hasValue(0);
    assertThat(read).isNotDone();

    pool.onReady(N1, 1);
    assertThat(end(read)).isInstanceOf(OperationResult.Ok.class);
  }
}
