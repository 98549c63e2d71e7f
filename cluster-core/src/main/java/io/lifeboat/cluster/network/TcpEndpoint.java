package io.lifeboat.cluster.network;

import io.atomix.cluster.messaging.MessagingException;
import io.atomix.utils.net.Address;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.Port;
import io.lifeboat.cluster.environment.Socket;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.security.TlsEngines;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and receives the engine's messages over TCP, on one port. The engine's own service wakes a
 * thread for each write and each timeout, which was a third of the cluster's cost at the load of a
 * console. Here the sending thread writes, and one thread for each node reads, runs handlers and
 * checks timeouts.
 */
public final class TcpEndpoint {
  private static final Logger log = LoggerFactory.getLogger(TcpEndpoint.class);
  private static final long SWEEP_NANOS = 250_000_000L;
  private static final int MAX_CONNECTIONS = 128;

  /** While this many connections wait for the node's thread, no further one is opened. */
  static final int MAX_SCHEDULED = 2 * MAX_CONNECTIONS;

  /**
   * How long a refusal is remembered. A handshake costs milliseconds, so a refused one is not
   * repeated for every message.
   */
  private static final long REFUSED_NANOS = 1_000_000_000L;

  private final Environment environment;
  private final Port port;
  private final Address address;
  private final Map<String, BiConsumer<Frame, TcpConnection>> handlers = new ConcurrentHashMap<>();
  private final Map<Integer, TcpConnection> peers = new ConcurrentHashMap<>();
  private final PendingRequests pending;
  private final AtomicLong ids = new AtomicLong();
  private final Set<TcpConnection> scheduled = newConnectionSet();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final Set<TcpConnection> connections = newConnectionSet();
  private final Map<Integer, TcpConnection> callers = new HashMap<>();
  private final Map<Integer, Refusal> refusals = new ConcurrentHashMap<>();
  private final long secret;
  private volatile boolean closed;
  private volatile @Nullable Guard guard;
  private long sweptNanos;

  private record Guard(TlsProtection protection, TlsEngines engines) {}

  private record Refusal(@Nullable RefusalReason reason, long atNanos) {}

  private TcpEndpoint(Environment environment, Port port, Binding binding) {
    this.environment = environment;
    this.port = port;
    this.secret = binding.secret();
    this.address = Address.from(binding.host(), port.number());
    this.pending = new PendingRequests(environment);
    this.sweptNanos = environment.nanoTime();
  }

  private static Set<TcpConnection> newConnectionSet() {
    return new ConcurrentSkipListSet<>(Comparator.comparingLong(each -> each.number));
  }

  /** Opens a free port of the loopback interface. */
  static TcpEndpoint open(Environment environment) throws IOException {
    return open(environment, Binding.LOOPBACK);
  }

  static TcpEndpoint open(Environment environment, Binding binding) throws IOException {
    Port port = environment.listen(binding.host(), binding.port());
    TcpEndpoint endpoint = new TcpEndpoint(environment, port, binding);
    port.start(endpoint.new PortListener());
    return endpoint;
  }

  Address address() {
    return address;
  }

  /** Closes the port and all connections. */
  CompletableFuture<Void> close() {
    closed = true;
    port.close();
    return ended;
  }

  /**
   * Turns protection on or off for all future connections. Connections that were made with another
   * identity are closed.
   */
  void setProtection(@Nullable TlsProtection next) {
    synchronized (peers) {
      Guard before = guard;
      refusals.clear();
      if (before != null
          && next != null
          && before.protection().credentials().identity().equals(next.credentials().identity())) {
        guard = new Guard(next, before.engines());
      } else if (before != null || next != null) {
        guard =
            next == null ? null : new Guard(next, new TlsEngines(next.credentials().identity()));
        for (TcpConnection each : connections) {
          each.close();
          schedule(each);
        }
      }
    }
  }

  /** Connects ahead of the first message, so that no election waits for a handshake. */
  void connect(Address to) {
    try {
      connectionTo(to);
    } catch (IOException e) {
      log.trace("No connection to {} yet", to, e);
    }
  }

  // Sending

  CompletableFuture<Void> sendAsync(Address to, String type, byte[] payload) {
    try {
      send(connectionTo(to), new Frame(Frame.Kind.ONE_WAY, 0, type, payload));
      return CompletableFuture.completedFuture(null);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Sends a request. The executor completes the future. */
  public CompletableFuture<byte[]> request(
      Address to, String type, byte[] payload, long timeoutMs, Executor executor) {
    long id = ids.incrementAndGet();
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    try {
      TcpConnection peer = connectionTo(to);
      if (pending.add(id, new PendingRequests.Call(answer, executor, peer), timeoutMs)) {
        port.wake();
      }
      peer.onRequestSent();
      send(peer, new Frame(Frame.Kind.REQUEST, id, type, payload));
    } catch (IOException e) {
      pending.remove(id);
      answer.completeExceptionally(e);
    }
    return answer;
  }

  /** The connection to a node, which the first message opens. */
  private TcpConnection connectionTo(Address to) throws IOException {
    TcpConnection known = peers.get(to.port());
    if (known != null && known.isOpen()) {
      return known;
    }
    synchronized (peers) {
      TcpConnection other = peers.get(to.port());
      if (other != null && other.isOpen()) {
        return other;
      }
      if (closed) {
        throw new ConnectException("this endpoint is closed");
      }
      if (scheduled.size() >= MAX_SCHEDULED) {
        throw new ConnectException("this endpoint does not keep up");
      }
      Refusal last = refusals.get(to.port());
      if (last != null && environment.nanoTime() - last.atNanos() < REFUSED_NANOS) {
        throw new RefusedException(last.reason());
      }
      TcpConnection opened = newConnection(port.connect(to.host(), to.port()), to);
      if (!registerConnection(opened)) {
        opened.sendGreeting(address.port());
      }
      peers.put(to.port(), opened);
      schedule(opened);
      return opened;
    }
  }

  private TcpConnection newConnection(Socket socket, @Nullable Address peer) {
    return new TcpConnection(ids.incrementAndGet(), socket, peer, secret, environment);
  }

  /** Registers a new connection, and returns whether it is protected. */
  private boolean registerConnection(TcpConnection connection) throws IOException {
    synchronized (peers) {
      connections.add(connection);
      Guard now = guard;
      if (now != null) {
        connection.enableTls(now.engines(), now.protection(), address.port());
      }
      return now != null;
    }
  }

  private void send(TcpConnection to, Frame frame) throws IOException {
    ByteBuffer bytes = frame.encode();
    try {
      if (!to.send(bytes)) {
        schedule(to);
      }
    } catch (IOException e) {
      to.close();
      schedule(to);
      ConnectException broken = to.failure();
      broken.initCause(e);
      throw broken;
    }
  }

  /** Asks the node's thread to handle a connection: it is new, broken, or has more to write. */
  private void schedule(TcpConnection connection) {
    scheduled.add(connection);
    port.wake();
  }

  // Receiving

  void registerHandler(String type, BiConsumer<Address, byte[]> handler, Executor executor) {
    handlers.put(
        type,
        (frame, from) -> executor.execute(() -> handler.accept(from.peer(), frame.payload())));
  }

  void registerHandler(
      String type, BiFunction<Address, byte[], CompletableFuture<byte[]>> handler) {
    handlers.put(
        type,
        (frame, from) ->
            handler
                .apply(from.peer(), frame.payload())
                .whenComplete((answer, error) ->
                    sendResponse(
                        from,
                        error == null
                            ? Frame.response(frame.id(), answer)
                            : Frame.refusal(Frame.Kind.FAILED, frame.id()))));
  }

  void unregisterHandler(String type) {
    handlers.remove(type);
  }

  private void sendResponse(TcpConnection to, Frame frame) {
    try {
      send(to, frame);
    } catch (IOException e) {
      log.debug("An answer was not sent", e);
    }
  }

  private final class PortListener implements Port.Listener {
    @Override
    public void onAccepted(Socket socket) throws IOException {
      if (connections.size() >= MAX_CONNECTIONS) {
        socket.close();
        return;
      }
      TcpConnection accepted = newConnection(socket, null);
      registerConnection(accepted);
      scheduled.add(accepted);
    }

    @Override
    public long afterEvents() {
      for (TcpConnection next : List.copyOf(scheduled)) {
        scheduled.remove(next);
        serve(next, true);
      }
      pending.expire();
      closeStaleConnections();
      return pending.waitMs();
    }

    @Override
    public void onClosed() {
      closed = true;
      synchronized (peers) {
        connections.forEach(TcpConnection::close);
      }
      pending.onAllConnectionsLost();
      ended.complete(null);
    }
  }

  private void serve(TcpConnection connection, boolean hasMoreToWrite) {
    try {
      boolean wasNameless = connection.peer().port() == 0;
      if (hasMoreToWrite || !connection.isEstablished()) {
        connection.advance(isWritableOrClosed -> serve(connection, isWritableOrClosed));
      }
      connection.read(frame -> handle(frame, connection));
      if (wasNameless && connection.peer().port() != 0) {
        onIncomingConnection(connection);
      }
    } catch (RefusedException e) {
      if (connection.peer().port() != 0) {
        refusals.put(connection.peer().port(), new Refusal(e.reason(), environment.nanoTime()));
      }
      connection.onRefused(e);
      dropConnection(connection);
    } catch (IOException e) {
      log.debug("A connection of the endpoint at port {} ended: {}", address.port(), e.toString());
      dropConnection(connection);
    }
  }

  /**
   * Handles an incoming connection. A peer that reconnects has abandoned its old connection, so the
   * outgoing connection to it is suspect too.
   */
  private void onIncomingConnection(TcpConnection connection) {
    TcpConnection older = callers.put(connection.peer().port(), connection);
    TcpConnection back = peers.get(connection.peer().port());
    if (older != null && back != null && back.mayBeBackingOff()) {
      dropConnection(older);
      dropConnection(back);
    }
  }

  private void closeStaleConnections() {
    if (environment.nanoTime() - sweptNanos >= SWEEP_NANOS) {
      sweptNanos = environment.nanoTime();
      Guard now = guard;
      for (TcpConnection each : connections) {
        if (each.isStale(now == null ? null : now.protection())) {
          dropConnection(each);
        }
      }
    }
  }

  private void handle(Frame frame, TcpConnection from) {
    switch (frame.kind()) {
      case REQUEST, ONE_WAY -> dispatch(frame, from);
      case ANSWER -> pending.onResponse(frame.id(), frame.payload());
      case NO_HANDLER -> pending.fail(frame.id(), new MessagingException.NoRemoteHandler());
      case FAILED -> pending.fail(frame.id(), new MessagingException.RemoteHandlerFailure());
    }
  }

  private void dispatch(Frame frame, TcpConnection from) {
    BiConsumer<Frame, TcpConnection> handler = handlers.get(frame.type());
    Frame.Kind refusal = Frame.Kind.NO_HANDLER;
    if (handler != null) {
      try {
        handler.accept(frame, from);
        return;
      } catch (RuntimeException e) {
        log.debug("A handler for {} failed", frame.type(), e);
        refusal = Frame.Kind.FAILED;
      }
    }
    if (frame.kind() == Frame.Kind.REQUEST) {
      sendResponse(from, Frame.refusal(refusal, frame.id()));
    }
  }

  private void dropConnection(TcpConnection connection) {
    connection.close();
    connections.remove(connection);
    callers.remove(connection.peer().port(), connection);
    peers.remove(connection.peer().port(), connection);
    pending.onConnectionLost(connection, connection.failure());
  }
}
