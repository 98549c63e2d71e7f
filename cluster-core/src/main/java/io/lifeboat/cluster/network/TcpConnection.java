package io.lifeboat.cluster.network;

import io.atomix.utils.net.Address;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.Socket;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.security.TlsEngines;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection between two endpoints. Any thread writes to it directly. The node's own thread
 * writes only what the operating system did not accept at once, and is the only reader.
 */
final class TcpConnection {
  private static final Logger log = LoggerFactory.getLogger(TcpConnection.class);

  /** The first byte of an unprotected connection. No TLS connection starts with it. */
  private static final byte PLAIN = 'L';

  private static final int NEEDS_TLS =
      StandardCharsets.US_ASCII.encode(TlsAdmission.NEEDS_TLS).getInt();

  /**
   * How long a connection may stay silent. TCP backs off after each lost packet, so a new
   * connection notices a healed network sooner.
   */
  private static final long SILENT_NANOS = 1_500_000_000L;

  private static final long ADMISSION_NANOS = 10_000_000_000L;

  private static final Address UNKNOWN = Address.from("127.0.0.1", 0);
  private static final int GREETING_BYTES = 1 + Long.BYTES + Integer.BYTES;
  private static final int USUAL_BYTES = 16 * 1024;

  /** Limits the buffer that the system keeps for each thread. */
  private static final int SLICE_BYTES = 64 * 1024;

  /** What may pile up for a peer that does not read, such as a frozen process. */
  private static final long MAX_WAITING_BYTES = 32 << 20;

  /** Rises with each connection of an endpoint. */
  final long number;

  private final Socket channel;
  private final Environment environment;
  private final Deque<ByteBuffer> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private ByteBuffer arrived = ByteBuffer.allocate(USUAL_BYTES);
  private volatile Address peer;
  private final long secret;
  private final long openedNanos;
  private @Nullable TlsChannel tls;
  private @Nullable TlsAdmission admission;

  /** Whether frames may be sent. Until then they are queued and have certainly not been sent. */
  private volatile boolean established;

  /** Kept for a request that chose this connection just before it was refused. */
  private volatile @Nullable RefusedException refusal;

  /** When the first request was sent after data last arrived; 0 if there is no such request. */
  private volatile long askedNanos;

  /**
   * Call {@link #enableTls} or, on a connection that this end has opened, {@link #sendGreeting}
   * next.
   *
   * @param peer null for an accepted connection, whose first bytes will say who opened it
   */
  TcpConnection(
      long number, Socket channel, @Nullable Address peer, long secret, Environment environment) {
    this.number = number;
    this.channel = channel;
    this.peer = peer == null ? UNKNOWN : peer;
    this.secret = secret;
    this.environment = environment;
    this.openedNanos = environment.nanoTime();
  }

  void sendGreeting(int ownPort) throws IOException {
    send(ByteBuffer.allocate(GREETING_BYTES).put(PLAIN).putLong(secret).putInt(ownPort).flip());
  }

  synchronized void enableTls(TlsEngines engines, TlsProtection protection, int ownPort)
      throws IOException {
    tls = new TlsChannel(channel, engines.createEngine(peer.port() != 0));
    admission = new TlsAdmission(channel, tls, protection, ownPort, peer.port());
  }

  /**
   * Advances the connect, the handshake and pending writes as far as possible, and tells the port
   * what to wait for.
   */
  void advance(Socket.Handler handler) throws IOException {
    if (!established && !channel.finishConnect()) {
      channel.watch(Socket.Interest.CONNECT, handler);
      return;
    }
    if (!established) {
      establish();
    }
    channel.watch(flush() ? Socket.Interest.READ : Socket.Interest.READ_OR_WRITE, handler);
  }

  private void establish() throws IOException {
    if (admission == null) {
      established = true;
    } else if (admission.advance()) {
      if (peer.port() == 0) {
        peer = Address.from(UNKNOWN.host(), admission.peerPort());
      }
      established = true;
    }
  }

  boolean isEstablished() {
    return established;
  }

  /** Whether it leads to another machine and is old enough to have lost packets. */
  boolean mayBeBackingOff() {
    return channel.isRemote() && environment.nanoTime() - openedNanos > SILENT_NANOS;
  }

  void onRequestSent() {
    if (channel.isRemote() && askedNanos == 0) {
      askedNanos = environment.nanoTime();
    }
  }

  /** Whether it should be closed, because it is silent or its certificate is no longer valid. */
  boolean isStale(@Nullable TlsProtection protection) {
    long now = environment.nanoTime();
    if (!established || peer.port() == 0) {
      return now - openedNanos > (channel.isConnected() ? ADMISSION_NANOS : SILENT_NANOS);
    }
    return (askedNanos != 0 && now - askedNanos > SILENT_NANOS)
        || (admission != null && protection != null && admission.isRevoked(protection));
  }

  /** The node or client at the other end. */
  Address peer() {
    return peer;
  }

  boolean isOpen() {
    return channel.isOpen();
  }

  /**
   * Sends a frame after all queued ones.
   *
   * @return whether the system accepted all of it; if not, call {@link #advance} when the
   *     connection is writable
   */
  synchronized boolean send(ByteBuffer frame) throws IOException {
    if (established && waiting.isEmpty() && write(frame)) {
      return tls == null || tls.flush();
    }
    if (waitingBytes > MAX_WAITING_BYTES) {
      throw new IOException("the other endpoint does not read");
    }
    waiting.add(frame);
    waitingBytes += frame.remaining();
    return false;
  }

  /** Sends waiting frames. Returns whether all were sent. */
  private synchronized boolean flush() throws IOException {
    while (established && !waiting.isEmpty()) {
      ByteBuffer first = waiting.getFirst();
      int before = first.remaining();
      boolean all = write(first);
      waitingBytes -= before - first.remaining();
      if (!all) {
        return false;
      }
      waiting.removeFirst();
    }
    return tls == null || tls.flush();
  }

  private boolean write(ByteBuffer frame) throws IOException {
    if (tls != null) {
      tls.write(frame);
      return !frame.hasRemaining();
    }
    int end = frame.limit();
    while (frame.position() < end) {
      frame.limit(Math.min(end, frame.position() + SLICE_BYTES));
      channel.write(frame);
      boolean taken = !frame.hasRemaining();
      frame.limit(end);
      if (!taken) {
        return false;
      }
    }
    return true;
  }

  /** Reads the available bytes and passes on each complete frame. */
  void read(Consumer<Frame> frames) throws IOException {
    boolean more = established;
    while (more && receive() > 0) {
      askedNanos = 0;
      extractFrames(frames);
      more = tls != null && tls.hasBuffered();
    }
  }

  private int receive() throws IOException {
    arrived.limit(Math.min(arrived.capacity(), arrived.position() + SLICE_BYTES));
    if (tls != null) {
      synchronized (this) {
        return tls.read(arrived);
      }
    }
    int count = channel.read(arrived);
    if (count < 0) {
      throw new EOFException("closed by the other endpoint");
    }
    return count;
  }

  private void extractFrames(Consumer<Frame> frames) throws IOException {
    arrived.flip();
    if (tls == null && arrived.remaining() >= Integer.BYTES && arrived.getInt(0) == NEEDS_TLS) {
      throw new RefusedException(RefusalReason.NOT_TLS);
    }
    int needed = USUAL_BYTES;
    if (peer.port() != 0 || readGreeting()) {
      int next = Frame.nextFrameLength(arrived);
      while (next > 0 && next <= arrived.remaining()) {
        frames.accept(Frame.readNext(arrived));
        next = Frame.nextFrameLength(arrived);
      }
      needed = Math.max(needed, next);
    }
    if (needed > arrived.capacity() || (needed < arrived.capacity() && !arrived.hasRemaining())) {
      arrived = ByteBuffer.allocate(needed).put(arrived);
    } else {
      arrived.compact();
    }
  }

  private boolean readGreeting() throws IOException {
    if (arrived.remaining() < GREETING_BYTES) {
      return false;
    }
    if (arrived.get() != PLAIN || arrived.getLong() != secret) {
      throw new IOException("not an endpoint of this cluster");
    }
    peer = Address.from(UNKNOWN.host(), arrived.getInt());
    return true;
  }

  void onRefused(RefusedException why) {
    refusal = why;
  }

  /** Why requests fail once it is closed. If it was never established, none has been sent. */
  ConnectException failure() {
    RefusedException refused = refusal;
    if (refused != null) {
      return new RefusedException(refused.reason());
    }
    return established ? new ConnectException("connection lost") : new RefusedException();
  }

  void close() {
    try {
      channel.close();
    } catch (IOException e) {
      log.debug("A connection did not close", e);
    }
  }
}
