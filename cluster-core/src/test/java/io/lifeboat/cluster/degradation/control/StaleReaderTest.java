package io.lifeboat.cluster.degradation.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.OperationResult.Reason;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.Replica;
import io.lifeboat.cluster.storage.keyvalue.TestReplica;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class StaleReaderTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final Operation READ = new Operation.Get("k");

  private final List<Replica> running = new ArrayList<>();
  private final Set<NodeId> cutOff = new HashSet<>();
  private final Set<NodeId> damaged = new HashSet<>();
  private final Map<NodeId, CompletableFuture<OperationResult>> answers = new HashMap<>();
  private final List<NodeId> asked = new CopyOnWriteArrayList<>();
  private long micros;
  private final StaleReader reader =
      new StaleReader(
          () -> running,
          (node, read, timeoutMs) -> {
            asked.add(node);
            assertThat(read).isEqualTo(READ);
            CompletableFuture<OperationResult> answer = answers.get(node);
            if (answer == null) {
              throw new IllegalStateException("no such address");
            }
            return answer;
          },
          damaged::contains,
          node -> !cutOff.contains(node),
          Environment.system(),
          () -> micros);

  private static OperationResult held(NodeId node) {
    return new OperationResult.Stale(null, node, 0);
  }

  private void replica(NodeId node, long applied) {
    running.add(new Replica(node, new TestReplica().at(applied).probe()));
    answers.put(node, CompletableFuture.completedFuture(held(node)));
  }

  private void answers(NodeId node, OperationResult result) {
    answers.put(node, CompletableFuture.completedFuture(result));
  }

  @Test
  void readsFromFreshestReplica() {
    replica(N1, 10);
    replica(N2, 30);
    replica(N3, 20);
    assertThat(reader.read(READ)).isCompletedWithValue(held(N2));
    assertThat(asked).containsExactly(N2);
  }

  @Test
  void triesNextReplicaOnRejectionTimeoutOrError() {
    replica(N1, 10);
    replica(N2, 40);
    replica(N3, 20);
    replica(NodeId.of(4), 30);
    replica(NodeId.of(5), 25);
    answers(N2, new OperationResult.Fail(Reason.UNREACHABLE));
    answers(NodeId.of(4), new OperationResult.NotKnown(Explanation.NO_ANSWER.of()));
    answers.put(NodeId.of(5), CompletableFuture.failedFuture(new IllegalStateException("broken")));
    answers.remove(N3);
    assertThat(reader.read(READ)).isCompletedWithValue(held(N1));
    assertThat(asked).containsExactly(N2, NodeId.of(4), NodeId.of(5), N3, N1);
  }

  @Test
  void queriesReplicasSequentially() {
    replica(N1, 10);
    replica(N2, 20);
    CompletableFuture<OperationResult> open = new CompletableFuture<>();
    answers.put(N2, open);
    CompletableFuture<OperationResult> result = reader.read(READ);
    assertThat(asked).containsExactly(N2);
    open.complete(new OperationResult.Fail(Reason.DAMAGED));
    assertThat(result).isCompletedWithValue(held(N1));
  }

  @Test
  void prefersReachableReplicaToFresherOne() {
    replica(N1, 10);
    replica(N2, 30);
    cutOff.add(N2);

    assertThat(reader.read(READ)).isCompletedWithValue(held(N1));
  }

  @Test
  void slowReplicaStillAnswersAfterNextOneWasAsked() {
    replica(N1, 10);
    replica(N2, 20);
    CompletableFuture<OperationResult> slow = new CompletableFuture<>();
    answers.put(N2, slow);
    answers(N1, new OperationResult.Fail(Reason.DAMAGED));

    CompletableFuture<OperationResult> result = reader.read(READ);
    Awaitility.await().until(() -> asked.contains(N1));
    slow.complete(held(N2));

    assertThat(result).isCompletedWithValue(held(N2));
  }

  @Test
  void doesNotCallSilentOrRefusingReplicaDamaged() {
    replica(N1, 10);
    replica(N2, 20);
    answers(N1, new OperationResult.Fail(Reason.DAMAGED));
    for (OperationResult answer :
        List.<OperationResult>of(
            new OperationResult.NotKnown(Explanation.NO_ANSWER.of()),
            new OperationResult.Fail(Reason.UNREACHABLE),
            new OperationResult.Fail(Reason.NO_LEADER))) {
      answers(N2, answer);
      assertThat(reader.read(READ)).isCompletedWithValue(answer);
    }
  }

  @Test
  void skipsKnownDamagedReplicas() {
    replica(N1, 10);
    replica(N2, 30);
    replica(N3, 20);
    damaged.add(N2);
    damaged.add(N3);
    assertThat(reader.read(READ)).isCompletedWithValue(held(N1));
    assertThat(asked).containsExactly(N1);
  }

  @Test
  void dropsAnswerOfReplicaThatIsOutvotedMeanwhile() {
    replica(N1, 10);
    replica(N2, 20);
    CompletableFuture<OperationResult> open = new CompletableFuture<>();
    answers.put(N2, open);
    CompletableFuture<OperationResult> result = reader.read(READ);

    damaged.add(N2);
    open.complete(held(N2));

    assertThat(result).isCompletedWithValue(held(N1));
  }

  @Test
  void reportsAgeOfAnsweringReplica() {
    leaveBehindN1();
    assertThat(reader.freshness()).isEqualTo(new StaleReader.Freshness(9_000_000, 1_000_000));
    assertThat(reader.read(READ)).isCompletedWithValue(new OperationResult.Stale(null, N2, 1_000));

    answers(N2, new OperationResult.Fail(Reason.UNREACHABLE));

    assertThat(reader.read(READ)).isCompletedWithValue(new OperationResult.Stale(null, N1, 9_000));
  }

  @Test
  void newestDataLeavesOutReplicasThatCannotAnswer() {
    leaveBehindN1();
    StaleReader.Freshness old = new StaleReader.Freshness(1_000_000, 1_000_000);

    cutOff.add(N2);
    assertThat(reader.freshness()).isEqualTo(old);
    cutOff.clear();
    damaged.add(N2);
    assertThat(reader.freshness()).isEqualTo(old);
  }

  @Test
  void doesNotFallBackToReplicaOlderThanPolicyAllows() {
    leaveBehindN1();
    OperationResult unreachable = new OperationResult.Fail(Reason.UNREACHABLE);
    answers(N2, unreachable);

    reader.acceptCurrentSince(9_000_000);

    assertThat(reader.read(READ)).isCompletedWithValue(unreachable);
  }

  @Test
  void ageOfLaggingReplicaOutlastsManySamples() {
    leaveBehindN1();
    for (long index = 21; index < 3 * ReplicaAges.SAMPLES; index++) {
      running.removeLast();
      replica(N2, index);
      reader.ages.sample(running, micros++);
    }

    assertThat(reader.freshness().oldestMicros()).isEqualTo(1_000_000);
  }

  /** At second 10, n1 was last current at second 1, and n2 at second 9. */
  private void leaveBehindN1() {
    replica(N1, 10);
    reader.ages.sample(running, 1_000_000);
    replica(N2, 20);
    reader.ages.sample(running, 9_000_000);
    micros = 10_000_000;
  }

  @Test
  void failsWithoutIntactReplica() {
    OperationResult none = new OperationResult.Fail(Reason.NO_SOUND_REPLICA);
    assertThat(reader.read(READ)).isCompletedWithValue(none);
    replica(N1, 10);
    answers(N1, new OperationResult.Fail(Reason.DAMAGED));
    assertThat(reader.read(READ)).isCompletedWithValue(none);
  }

  @Test
  void rotatesAmongEquallyFreshReplicas() {
    replica(N1, 10);
    replica(N2, 10);
    replica(N3, 9);
    for (int i = 0; i < 6; i++) {
      reader.read(READ).join();
    }
    assertThat(asked).contains(N1, N2).doesNotContain(N3);
  }
}
