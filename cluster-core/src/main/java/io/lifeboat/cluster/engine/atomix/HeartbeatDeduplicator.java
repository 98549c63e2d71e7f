package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Suppresses a leader's duplicate heartbeats. The engine counts a follower's response only if the
 * heartbeat was sent in a later millisecond than the one in which its timer expired. Usually both
 * happen in the same millisecond, so it sends every heartbeat twice. The second one gets the
 * response that the follower has just given.
 *
 * <p>A response is valid for a fifth of the heartbeat interval. A follower that stops responding is
 * detected with the next heartbeat, as before. A heartbeat that confirms leadership for a read
 * contains no log position, and is always sent to the follower.
 */
final class HeartbeatDeduplicator {
  private final long recentMs;
  private final LongSupplier clockMs;
  private final Map<MemberId, CachedResponse> last = new ConcurrentHashMap<>();

  /**
   * The state before the first heartbeat.
   *
   * @param clockMs the clock that the engine uses: the system clock
   */
  HeartbeatDeduplicator(long heartbeatMs, LongSupplier clockMs) {
    this.recentMs = heartbeatMs / 5;
    this.clockMs = clockMs;
  }

  private record CachedResponse(AppendRequest request, long sentMs, AppendResponse response) {}

  long nowMs() {
    return clockMs.getAsLong();
  }

  /**
   * The response that this follower has just given to the same heartbeat, or null when the
   * heartbeat must be sent. A response is used once, because the engine repeats heartbeats until a
   * majority has responded.
   */
  @Nullable AppendResponse cachedResponse(MemberId to, AppendRequest request) {
    if (!request.entries().isEmpty() || request.prevLogIndex() == 0) {
      return null;
    }
    CachedResponse known = last.remove(to);
    if (known == null) {
      return null;
    }
    long age = nowMs() - known.sentMs;
    return age > 0 && age <= recentMs && isDuplicate(request, known) ? known.response : null;
  }

  private static boolean isDuplicate(AppendRequest request, CachedResponse known) {
    return request.term() == known.request.term()
        && request.leader().equals(known.request.leader())
        && request.commitIndex() == known.request.commitIndex()
        && request.prevLogIndex() == known.response.lastLogIndex();
  }

  /** A follower responded to an append request that was sent at this time. */
  void onResponse(MemberId by, AppendRequest request, long sentMs, AppendResponse response) {
    boolean agreed =
        response.status() == RaftResponse.Status.OK
            && response.succeeded()
            && response.term() == request.term();
    if (agreed) {
      last.put(by, new CachedResponse(request, sentMs, response));
    } else {
      last.remove(by);
    }
  }

  /** A follower did not respond. */
  void onNoResponse(MemberId by) {
    last.remove(by);
  }
}
