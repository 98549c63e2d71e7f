package io.lifeboat.cluster.network;

import io.atomix.cluster.messaging.MessagingException;
import io.atomix.utils.net.Address;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.security.TlsEngines;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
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

  private static final int BACKLOG = 128;
  private static final long RETRY_NANOS = 20_000_000L;

  private final ServerSocketChannel server;
  private final Selector selector;
  private final Address address;
  private final Map<String, BiConsumer<Frame, TcpConnection>> handlers = new ConcurrentHashMap<>();
  private final Map<Integer, TcpConnection> peers = new ConcurrentHashMap<>();
  private final PendingRequests pending = new PendingRequests();
  private final AtomicLong ids = new AtomicLong();
  private final Set<TcpConnection> scheduled = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final Set<TcpConnection> connections = ConcurrentHashMap.newKeySet();
  private final Map<Integer, TcpConnection> callers = new HashMap<>();
  private final Map<Integer, Refusal> refusals = new ConcurrentHashMap<>();
  private final long secret;
  private volatile boolean closed;
  private volatile @Nullable Guard guard;
  private long sweptNanos = System.nanoTime();

  private record Guard(TlsProtection protection, TlsEngines engines) {}

  private record Refusal(@Nullable RefusalReason reason, long atNanos) {}

  private TcpEndpoint(ServerSocketChannel server, Selector selector, Binding binding, int port) {
    this.server = server;
    this.selector = selector;
    this.secret = binding.secret();
    this.address = Address.from(binding.host(), port);
  }

  /** Opens a free port of the loopback interface. */
  static TcpEndpoint open() throws IOException {
    return open(Binding.LOOPBACK);
  }

  static TcpEndpoint open(Binding binding) throws IOException {
    ServerSocketChannel server = ServerSocketChannel.open();
    try {
      server.bind(
          new InetSocketAddress(InetAddress.getByName(binding.host()), binding.port()), BACKLOG);
      server.configureBlocking(false);
      int port = ((InetSocketAddress) server.getLocalAddress()).getPort();
      TcpEndpoint endpoint = new TcpEndpoint(server, Selector.open(), binding, port);
      server.register(endpoint.selector, SelectionKey.OP_ACCEPT);
      Thread.ofPlatform().daemon().name("cluster-network-" + port).start(endpoint::run);
      return endpoint;
    } catch (IOException e) {
      server.close();
      throw e;
    }
  }

  Address address() {
    return address;
  }

  /** Closes the port and all connections. */
  CompletableFuture<Void> close() {
    closed = true;
    selector.wakeup();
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
        selector.wakeup();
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
      if (last != null && System.nanoTime() - last.atNanos() < REFUSED_NANOS) {
        throw new RefusedException(last.reason());
      }
      TcpConnection opened = TcpConnection.connect(to, secret);
      if (!registerConnection(opened)) {
        opened.sendGreeting(address.port());
      }
      peers.put(to.port(), opened);
      schedule(opened);
      return opened;
    }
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
    selector.wakeup();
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

  private void run() {
    try {
      while (!closed) {
        selector.select(this::onKeyReady, pending.waitMs());
        for (TcpConnection next : List.copyOf(scheduled)) {
          scheduled.remove(next);
          serve(next, true);
        }
        pending.expire();
        closeStaleConnections();
      }
    } catch (IOException e) {
      log.warn("The endpoint at port {} cannot go on", address.port(), e);
    } finally {
      shutDown();
    }
  }

  private void onKeyReady(SelectionKey key) {
    if (key.attachment() instanceof TcpConnection connection) {
      serve(connection, isWritableOrClosed(key));
    } else {
      accept();
    }
  }

  /** A sending thread may close the connection at any moment. */
  private static boolean isWritableOrClosed(SelectionKey key) {
    try {
      return key.isWritable();
    } catch (CancelledKeyException e) {
      return true;
    }
  }

  private void accept() {
    try {
      SocketChannel channel = server.accept();
      if (channel != null && connections.size() >= MAX_CONNECTIONS) {
        channel.close();
      } else if (channel != null) {
        TcpConnection accepted = TcpConnection.accept(channel, secret);
        registerConnection(accepted);
        scheduled.add(accepted);
      }
    } catch (IOException e) {
      log.warn("The endpoint at port {} could not take a connection", address.port(), e);
      // Waits a moment, because the selector would report the connection again at once.
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }

  private void serve(TcpConnection connection, boolean hasMoreToWrite) {
    try {
      boolean wasNameless = connection.peer().port() == 0;
      if (hasMoreToWrite || !connection.isEstablished()) {
        connection.advance(selector);
      }
      connection.read(frame -> handle(frame, connection));
      if (wasNameless && connection.peer().port() != 0) {
        onIncomingConnection(connection);
      }
    } catch (RefusedException e) {
      if (connection.peer().port() != 0) {
        refusals.put(connection.peer().port(), new Refusal(e.reason(), System.nanoTime()));
      }
      connection.onRefused(e);
      dropConnection(connection);
    } catch (IOException | CancelledKeyException e) {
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
    if (System.nanoTime() - sweptNanos >= SWEEP_NANOS) {
      sweptNanos = System.nanoTime();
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

  private void shutDown() {
    closed = true;
    synchronized (peers) {
      connections.forEach(TcpConnection::close);
    }
    try {
      server.close();
      selector.close();
    } catch (IOException e) {
      log.debug("The port {} did not close", address.port(), e);
    }
    pending.onAllConnectionsLost();
    ended.complete(null);
  }
}
