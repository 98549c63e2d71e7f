package io.lifeboat.cluster.environment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One end of a connection in memory. What it writes arrives in order, after a random delay. */
final class SimulatedSocket implements Socket {
  private static final long MIN_DELAY_NANOS = 50_000;
  private static final long MAX_DELAY_NANOS = 250_000;
  private static final int WRITES_PER_LATE_ONE = 100;
  private static final long MAX_LATE_NANOS = 3_000_000;

  private final SimulatedPort port;
  private final EventLoop loop;
  private final RandomGenerator random;

  /** The port's thread never stops reading, so this needs no limit. */
  private final Queue<ByteBuffer> arrived = new ConcurrentLinkedQueue<>();

  private volatile @Nullable SimulatedSocket peer;
  private volatile @Nullable Handler handler;
  private volatile boolean hasInputEnded;
  private volatile boolean isOpen = true;
  private volatile boolean isReadyPosted;
  private long lastArrivalNanos;

  SimulatedSocket(SimulatedPort port, EventLoop loop, RandomGenerator random) {
    this.port = port;
    this.loop = loop;
    this.random = random;
  }

  /** The other port accepts before the first bytes arrive. */
  void connectTo(SimulatedSocket other, Runnable accept) {
    peer = other;
    other.peer = this;
    send(accept);
  }

  private synchronized void send(Runnable arrival) {
    boolean isLate = random.nextInt(WRITES_PER_LATE_ONE) == 0;
    long delay = random.nextLong(MIN_DELAY_NANOS, isLate ? MAX_LATE_NANOS : MAX_DELAY_NANOS);
    lastArrivalNanos = Math.max(lastArrivalNanos, loop.nowNanos() + delay);
    loop.post(lastArrivalNanos, arrival);
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    requireOpen();
    ByteBuffer bytes = ByteBuffer.allocate(from.remaining()).put(from).flip();
    SimulatedSocket other = Objects.requireNonNull(peer);
    send(() -> {
      if (other.isOpen) {
        other.arrived.add(bytes);
        other.notifyHandler();
      }
    });
    return bytes.limit();
  }

  @Override
  public void shutdownOutput() {
    SimulatedSocket other = Objects.requireNonNull(peer);
    send(() -> {
      other.hasInputEnded = true;
      other.notifyHandler();
    });
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    requireOpen();
    ByteBuffer first = arrived.peek();
    if (first == null) {
      return hasInputEnded ? -1 : 0;
    }
    int count = Math.min(first.remaining(), into.remaining());
    into.put(first.slice(first.position(), count));
    if (!first.position(first.position() + count).hasRemaining()) {
      arrived.remove();
    }
    return count;
  }

  @Override
  public void watch(Interest interest, Handler next) throws IOException {
    requireOpen();
    handler = next;
    notifyAgainIfReadable();
  }

  private void notifyHandler() {
    Handler watching = handler;
    if (watching != null && isOpen) {
      watching.onReady(false);
      port.afterEvents();
      notifyAgainIfReadable();
    }
  }

  /** Like a selector, it reports a socket for as long as there is something to read. */
  private void notifyAgainIfReadable() {
    if (isOpen && !isReadyPosted && (hasInputEnded || !arrived.isEmpty())) {
      isReadyPosted = true;
      loop.post(
          loop.nowNanos() + MIN_DELAY_NANOS,
          () -> {
            isReadyPosted = false;
            notifyHandler();
          });
    }
  }

  private void requireOpen() throws ClosedChannelException {
    if (!isOpen) {
      throw new ClosedChannelException();
    }
  }

  @Override
  public boolean finishConnect() throws IOException {
    requireOpen();
    return true;
  }

  @Override
  public boolean isConnected() {
    return isOpen;
  }

  @Override
  public boolean isRemote() {
    return false;
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public void close() {
    if (isOpen) {
      isOpen = false;
      shutdownOutput();
    }
  }
}
