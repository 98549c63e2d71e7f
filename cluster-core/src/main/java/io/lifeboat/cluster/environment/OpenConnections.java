package io.lifeboat.cluster.environment;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts what the operating system still has to deliver on the connections of one environment. All
 * threads may be idle while a message is on its way. Thread-safe.
 */
final class OpenConnections {
  private final Set<End> connecting = ConcurrentHashMap.newKeySet();

  /** By the two ports: the unread bytes, and the ends that have not noticed the connection. */
  private final Map<List<Integer>, AtomicLong> undelivered = new ConcurrentHashMap<>();

  /** One end of a connection. */
  final class End {
    private volatile List<Integer> ports = List.of();
    private volatile AtomicLong shared = new AtomicLong();

    /** The local port is not known earlier. Idempotent. */
    synchronized void onConnected(int localPort, int remotePort) {
      if (connecting.contains(this)) {
        ports = List.of(Math.min(localPort, remotePort), Math.max(localPort, remotePort));
        shared = undelivered.computeIfAbsent(ports, _ -> new AtomicLong(2));
        shared.decrementAndGet();
        connecting.remove(this);
      }
    }

    void onWritten(int bytes) {
      shared.addAndGet(bytes);
    }

    void onRead(int bytes) {
      shared.addAndGet(-bytes);
    }

    synchronized void onClosed() {
      undelivered.remove(ports);
      connecting.remove(this);
    }
  }

  End newEnd() {
    End end = new End();
    connecting.add(end);
    return end;
  }

  boolean areQuiet() {
    return connecting.isEmpty()
        && undelivered.values().stream().allMatch(count -> count.get() <= 0);
  }
}
