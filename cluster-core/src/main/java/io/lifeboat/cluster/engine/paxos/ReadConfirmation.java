package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes reads linearizable without using a slot for each. A leader may answer from its own state
 * once a majority has acknowledged a heartbeat that was sent after the read arrived. If another
 * leader could have decided anything before then, one node of that majority would have rejected the
 * heartbeat.
 */
final class ReadConfirmation {
  static final int MAX_WAITING = 16_384;

  private final int members;
  private final Deque<PendingRead> waiting = new ArrayDeque<>();
  private final Map<NodeId, Long> followed = new HashMap<>();
  private long sent;
  private long confirmed;

  /** A read, and the first heartbeat that was sent after it arrived. */
  private record PendingRead(long read, long heartbeat) {}

  ReadConfirmation(int members) {
    this.members = members;
  }

  /** The number of the next heartbeat. */
  long nextHeartbeatNumber() {
    sent++;
    updateConfirmedHeartbeat();
    return sent;
  }

  long lastHeartbeat() {
    return sent;
  }

  long lastAnsweredBy(NodeId member) {
    return followed.getOrDefault(member, 0L);
  }

  /** Refuses the read if too many are waiting, as at a leader that is cut off. */
  void add(long read, Outbox outbox) {
    if (waiting.size() < MAX_WAITING) {
      waiting.add(new PendingRead(read, sent + 1));
    } else {
      outbox.refuseRead(read);
    }
  }

  void onHeartbeatResponse(NodeId by, long heartbeat) {
    followed.merge(by, heartbeat, Math::max);
    updateConfirmedHeartbeat();
  }

  private void updateConfirmedHeartbeat() {
    long[] numbers = new long[members];
    numbers[members - 1] = sent; // the leader itself
    int next = 0;
    for (long each : followed.values()) {
      numbers[next++] = each;
    }
    Arrays.sort(numbers);
    confirmed = numbers[(members - 1) / 2];
  }

  /** Whether reads need a heartbeat now. Only one such heartbeat is in flight at a time. */
  boolean needsHeartbeat() {
    return !waiting.isEmpty() && waiting.getLast().heartbeat() > sent && confirmed == sent;
  }

  /** Passes on the reads that may be answered. */
  void release(Outbox outbox) {
    while (!waiting.isEmpty() && waiting.getFirst().heartbeat() <= confirmed) {
      outbox.confirmRead(waiting.removeFirst().read());
    }
  }

  /** Refuses the waiting reads, because this node no longer leads. */
  void refuse(Outbox outbox) {
    waiting.forEach(each -> outbox.refuseRead(each.read()));
    waiting.clear();
  }
}
