package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeartbeatDeduplicatorTest {
  private static final MemberId N1 = MemberId.from("n1");
  private static final MemberId N2 = MemberId.from("n2");

  private long nowMs = 1_000;
  private final HeartbeatDeduplicator repeated = new HeartbeatDeduplicator(100, () -> nowMs);

  @Test
  void reusesResponseOnceForDuplicateHeartbeat() {
    AppendResponse response = accepted(5, 40);
    repeated.onResponse(N2, heartbeat(5, 40, 39), nowMs, response);
    nowMs += 2;
    assertThat(repeated.cachedResponse(N2, heartbeat(5, 40, 39))).isSameAs(response);
    assertThat(repeated.cachedResponse(N2, heartbeat(5, 40, 39))).isNull();
  }

  @Test
  void sendsNextScheduledHeartbeat() {
    repeated.onResponse(N2, heartbeat(5, 40, 39), nowMs, accepted(5, 40));
    nowMs += 100;
    assertThat(repeated.cachedResponse(N2, heartbeat(5, 40, 39))).isNull();
  }

  @Test
  void sendsDuplicateHeartbeatWithinSameMillisecond() {
    repeated.onResponse(N2, heartbeat(5, 40, 39), nowMs, accepted(5, 40));
    assertThat(repeated.cachedResponse(N2, heartbeat(5, 40, 39))).isNull();
  }

  @Test
  void sendsRequestsWithNewInformation() {
    for (AppendRequest news :
        List.of(
            heartbeat(5, 40, 40),
            heartbeat(6, 40, 39),
            heartbeat(5, 41, 39),
            heartbeat(5, 0, 39),
            request(5, 40, 39, List.of(new InitializeEntry(5, 1))))) {
      repeated.onResponse(N2, heartbeat(5, 40, 39), nowMs, accepted(5, 40));
      nowMs += 2;
      assertThat(repeated.cachedResponse(N2, news)).as("%s", news).isNull();
    }
  }

  @Test
  void resendsAfterRejectionOrMissingResponse() {
    repeated.onResponse(N2, heartbeat(5, 40, 39), nowMs, accepted(5, 40));
    repeated.onResponse(N2, heartbeat(5, 40, 39), nowMs, response(6, 40, false));
    nowMs += 2;
    assertThat(repeated.cachedResponse(N2, heartbeat(5, 40, 39))).isNull();
    repeated.onResponse(N2, heartbeat(5, 40, 39), nowMs, accepted(5, 40));
    repeated.onNoResponse(N2);
    nowMs += 2;
    assertThat(repeated.cachedResponse(N2, heartbeat(5, 40, 39))).isNull();
  }

  private static AppendRequest heartbeat(long term, long prevLogIndex, long commitIndex) {
    return request(term, prevLogIndex, commitIndex, List.of());
  }

  private static AppendRequest request(
      long term, long prevLogIndex, long commitIndex, List<RaftLogEntry> entries) {
    return AppendRequest.builder()
        .withTerm(term)
        .withLeader(N1)
        .withPrevLogIndex(prevLogIndex)
        .withPrevLogTerm(prevLogIndex == 0 ? 0 : term)
        .withEntries(new ArrayList<>(entries))
        .withCommitIndex(commitIndex)
        .build();
  }

  private static AppendResponse accepted(long term, long lastLogIndex) {
    return response(term, lastLogIndex, true);
  }

  private static AppendResponse response(long term, long lastLogIndex, boolean succeeded) {
    return AppendResponse.builder()
        .withStatus(RaftResponse.Status.OK)
        .withTerm(term)
        .withSucceeded(succeeded)
        .withLastLogIndex(lastLogIndex)
        .build();
  }
}
