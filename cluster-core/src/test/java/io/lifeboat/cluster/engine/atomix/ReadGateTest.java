package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.protocols.raft.protocol.QueryResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.lifeboat.cluster.engine.atomix.FakeVoters.Heartbeat;
import io.lifeboat.cluster.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReadGateTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final NodeId N4 = NodeId.of(4);
  private static final NodeId N5 = NodeId.of(5);
  private static final int TIMERS_IN_A_LIMIT = 10;

  private final FakeVoters cluster = new FakeVoters(N1, N2, N3);
  private final ReadGate gate = gate(cluster);

  private static ReadGate gate(FakeVoters cluster) {
    Duration limit = Duration.ofMillis(20);
    return new ReadGate(
        cluster, new LeadershipConfirmation(N1, cluster, Duration.ofMillis(5), limit), limit);
  }

  /** A new leader whose first entry, 10, is committed and applied. */
  private void isReady(ReadGate leader, FakeVoters itsCluster) {
    itsCluster.commitIndex = 10;
    itsCluster.appliedIndex = 10;
    leader.onElected(5, 10);
  }

  /** The state machine holds the index of the last entry it applied. */
  private CompletableFuture<QueryResponse> state() {
    return CompletableFuture.completedFuture(
        QueryResponse.builder()
            .withStatus(RaftResponse.Status.OK)
            .withIndex(cluster.appliedIndex)
            .withResult(new byte[0])
            .build());
  }

  private CompletableFuture<QueryResponse> read() {
    return gate.submit(this::state);
  }

  /** What was read; null for a refusal. */
  private static @Nullable Long value(CompletableFuture<QueryResponse> read) {
    assertThat(read).isCompleted();
    QueryResponse response = read.join();
    return response.status() == RaftResponse.Status.OK ? response.index() : null;
  }

  private static void accept(List<Heartbeat> heartbeats) {
    heartbeats.forEach(heartbeat -> heartbeat.answer().complete(true));
  }

  @Test
  void newLeaderServesReadsAfterApplyingFirstEntry() {
    cluster.commitIndex = 7;
    cluster.appliedIndex = 7;
    gate.onElected(5, 10);
    CompletableFuture<QueryResponse> read = read();
    accept(cluster.sent());
    assertThat(read).isNotDone();

    cluster.commitIndex = 10;
    cluster.timePasses();
    assertThat(read).as("committed, not applied").isNotDone();
    cluster.appliedIndex = 10;
    cluster.timePasses();
    assertThat(value(read)).isEqualTo(10);
  }

  @Test
  void readWaitsUntilCommittedEntriesAreApplied() {
    isReady(gate, cluster);
    cluster.commitIndex = 12;
    CompletableFuture<QueryResponse> read = read();
    accept(cluster.sent());
    assertThat(read).isNotDone();
    cluster.appliedIndex = 12;
    cluster.timePasses();
    assertThat(value(read)).isEqualTo(12);
  }

  @Test
  void readsArrivingMidRoundShareNextRound() {
    isReady(gate, cluster);
    CompletableFuture<QueryResponse> first = read();
    List<Heartbeat> firstRound = cluster.sent();
    List<CompletableFuture<QueryResponse>> later = List.of(read(), read(), read());
    assertThat(cluster.sent()).isEmpty();

    accept(firstRound);
    assertThat(value(first)).isEqualTo(10);
    assertThat(later).as("sent before they arrived").noneMatch(CompletableFuture::isDone);
    List<Heartbeat> secondRound = cluster.sent();
    assertThat(secondRound).hasSize(1);
    accept(secondRound);
    assertThat(later).allMatch(CompletableFuture::isDone);
  }

  @Test
  void contactsMinimalQuorumUntilResponseIsLate() {
    cluster.voters.addAll(List.of(N4, N5));
    isReady(gate, cluster);
    CompletableFuture<QueryResponse> read = read();
    List<Heartbeat> asked = cluster.sent();
    assertThat(asked).extracting(Heartbeat::to).containsExactly(N2, N3);
    asked.getFirst().answer().complete(true);

    cluster.timePasses();
    List<Heartbeat> others = cluster.sent();
    assertThat(others).extracting(Heartbeat::to).containsExactly(N3, N4, N5);
    others.getLast().answer().complete(true);
    assertThat(value(read)).isEqualTo(10);

    read();
    assertThat(cluster.sent())
        .as("those that answered last")
        .extracting(Heartbeat::to)
        .containsExactly(N5, N2);
  }

  @Test
  void staleLeaderRejectsReads() {
    isReady(gate, cluster);
    CompletableFuture<QueryResponse> read = read();
    cluster.sent().forEach(heartbeat -> heartbeat.answer().complete(false));
    List<Heartbeat> others = cluster.sent();
    assertThat(others).extracting(Heartbeat::to).as("asked at once").containsExactly(N3);
    others.forEach(heartbeat -> heartbeat.answer().complete(false));
    assertThat(read).isNotDone();
    for (int i = 0; i < TIMERS_IN_A_LIMIT; i++) {
      cluster.timePasses();
    }
    assertThat(value(read)).isNull();
  }

  @Test
  void rejectsReadsOnNonLeaderAndAfterStepDown() {
    assertThat(value(read())).isNull();
    isReady(gate, cluster);
    CompletableFuture<QueryResponse> waiting = read();
    CompletableFuture<QueryResponse> next = read();
    List<Heartbeat> heartbeats = cluster.sent();
    gate.onLeadershipLost();
    assertThat(value(waiting)).isNull();
    assertThat(value(next)).isNull();

    gate.onElected(7, 11);
    accept(heartbeats);
    assertThat(value(waiting)).isNull();
  }

  @Test
  void rejectsReadAwaitingApplyWhenTermEnds() {
    cluster.commitIndex = 7;
    gate.onElected(5, 10);
    CompletableFuture<QueryResponse> read = read();
    accept(cluster.sent());
    gate.onLeadershipLost();
    gate.onElected(7, 14);
    cluster.appliedIndex = 14;
    cluster.timePasses();
    assertThat(value(read)).isNull();
  }

  @Test
  void frozenLeaderReconfirmsLeadershipAfterThaw() {
    isReady(gate, cluster);
    CompletableFuture<QueryResponse> before = read();
    List<Heartbeat> sentBefore = cluster.sent();
    cluster.freeze();
    accept(sentBefore);
    CompletableFuture<QueryResponse> during = read();
    cluster.thaw();

    assertThat(value(before)).isEqualTo(10);
    assertThat(during).isNotDone();
    assertThat(cluster.sent()).hasSize(1);
  }

  @Test
  void onlyVotersCountTowardQuorum() {
    cluster.voters.remove(N1);
    cluster.voters.add(N4);
    isReady(gate, cluster);
    CompletableFuture<QueryResponse> read = read();
    List<Heartbeat> asked = cluster.sent();
    assertThat(asked).as("this leader has no vote").hasSize(2);
    asked.getFirst().answer().complete(true);
    assertThat(read).isNotDone();
    asked.getLast().answer().complete(true);
    assertThat(value(read)).isEqualTo(10);
  }

  @Test
  void singleVoterServesReadsWithoutHeartbeats() {
    cluster.voters.removeAll(List.of(N2, N3));
    isReady(gate, cluster);
    assertThat(value(read())).isEqualTo(10);
    assertThat(cluster.sent()).isEmpty();
  }

  /**
   * n2 leads term 6 and has acknowledged entry 11 before the read starts. The engine alone answers
   * with entry 10; with the gate the read is refused.
   */
  @Test
  void ungatedReadMissesAcknowledgedWrite() {
    isReady(gate, cluster);
    long acknowledged = 11;
    Supplier<CompletableFuture<QueryResponse>> engineAlone = this::state;
    assertThat(value(engineAlone.get())).isLessThan(acknowledged);

    CompletableFuture<QueryResponse> read = read();
    for (int i = 0; i < TIMERS_IN_A_LIMIT; i++) {
      cluster.sent().forEach(heartbeat -> heartbeat.answer().complete(false));
      cluster.timePasses();
    }
    assertThat(value(read)).isNull();
  }
}
