package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.protocols.raft.protocol.PollRequest;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.ClusterNetwork;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PreVoteTieBreakerTest {
  private static final int N1 = 1;
  private static final int N2 = 2;
  private static final int N3 = 3;

  private long nanos;
  private final PreVoteTieBreaker order =
      new PreVoteTieBreaker(NodeId.of(N2), () -> nanos, Duration.ofMillis(250));

  private void after(int ms) {
    nanos += Duration.ofMillis(ms).toNanos();
  }

  private static PollRequest asks(int node, long lastTerm, long lastIndex) {
    return PollRequest.builder()
        .withTerm(4)
        .withCandidate(ClusterNetwork.memberId(NodeId.of(node)))
        .withLastLogIndex(lastIndex)
        .withLastLogTerm(lastTerm)
        .build();
  }

  @Test
  void soleCandidateProceeds() {
    assertThat(order.shouldYield(asks(N2, 3, 10))).isFalse();
  }

  @Test
  void lowestNameBreaksTieBetweenEqualLogs() {
    assertThat(order.shouldYield(asks(N2, 3, 10))).isFalse();
    order.onPreVoteRequest(asks(N3, 3, 10));
    assertThat(order.shouldYield(asks(N2, 3, 10))).isFalse();
    order.onPreVoteRequest(asks(N1, 3, 10));
    assertThat(order.shouldYield(asks(N2, 3, 10))).isTrue();
  }

  @Test
  void yieldsToNodeThatPolledFirst() {
    order.onPreVoteRequest(asks(N3, 3, 10));
    assertThat(order.shouldYield(asks(N2, 3, 10))).isTrue();
    after(500);
    assertThat(order.shouldYield(asks(N2, 3, 10))).isFalse();
  }

  @Test
  void candidateWithMoreCompleteLogProceeds() {
    order.onPreVoteRequest(asks(N1, 3, 9));
    assertThat(order.shouldYield(asks(N2, 3, 10))).isFalse();
    order.onPreVoteRequest(asks(N1, 2, 90));
    assertThat(order.shouldYield(asks(N2, 3, 10))).isFalse();
    order.onPreVoteRequest(asks(N3, 3, 11));
    assertThat(order.shouldYield(asks(N2, 3, 10))).isTrue();
  }

  @Test
  void nodeThatRefusedVoteDoesNotDeposeNewLeader() {
    order.onVoteRequest(NodeId.of(N3));
    after(100);
    assertThat(order.shouldYield(asks(N2, 3, 10))).isTrue();
    after(500);
    order.onVoteRequest(NodeId.of(N3));
    assertThat(order.shouldYield(asks(N2, 3, 10))).as("but once only").isFalse();
  }

  @Test
  void lateResponseDoesNotMakeAllCandidatesYield() {
    assertThat(order.shouldYield(asks(N2, 3, 10))).isFalse();
    after(200);
    order.onPreVoteRequest(asks(N3, 3, 10));
    after(100);
    assertThat(order.shouldYield(asks(N2, 3, 10))).as("n3 gives way to n2").isFalse();
  }

  @Test
  void requestsInSameRoundShareOneResult() {
    order.onPreVoteRequest(asks(N1, 3, 10));
    assertThat(order.shouldYield(asks(N2, 3, 10))).isTrue();
    assertThat(order.shouldYield(asks(N2, 3, 10))).isTrue();
  }

  @Test
  void failedCandidateDoesNotBlockOthers() {
    order.onPreVoteRequest(asks(N1, 3, 10));
    assertThat(order.shouldYield(asks(N2, 3, 10))).isTrue();
    after(500);
    order.onPreVoteRequest(asks(N1, 3, 10));
    assertThat(order.shouldYield(asks(N2, 3, 10))).isFalse();
    order.onLeaderMessage();
    order.onPreVoteRequest(asks(N1, 3, 10));
    assertThat(order.shouldYield(asks(N2, 3, 10))).as("the next election").isTrue();
  }

  @Test
  void ignoresExpiredRequest() {
    order.onPreVoteRequest(asks(N1, 3, 10));
    after(250);
    assertThat(order.shouldYield(asks(N2, 3, 10))).isFalse();
  }

  @Test
  void ignoresRequestFromEarlierTerm() {
    order.onPreVoteRequest(
        PollRequest.builder()
            .withTerm(3)
            .withCandidate(ClusterNetwork.memberId(NodeId.of(N1)))
            .withLastLogIndex(10)
            .withLastLogTerm(3)
            .build());
    assertThat(order.shouldYield(asks(N2, 3, 10))).isFalse();
  }
}
