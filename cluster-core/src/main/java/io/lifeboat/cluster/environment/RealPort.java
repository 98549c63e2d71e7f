package io.lifeboat.cluster.environment;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A TCP port with a selector. */
final class RealPort implements Port {
  private static final Logger LOG = LoggerFactory.getLogger(RealPort.class);
  private static final int BACKLOG = 128;
  private static final long RETRY_NANOS = 20_000_000L;

  private final RealEnvironment environment;
  private final ServerSocketChannel server;
  private final Selector selector;
  private final int number;
  private volatile boolean isClosed;
  private volatile @Nullable Waiter worker;

  private RealPort(RealEnvironment environment, ServerSocketChannel server) throws IOException {
    this.environment = environment;
    this.server = server;
    this.number = ((InetSocketAddress) server.getLocalAddress()).getPort();
    this.selector = Selector.open();
    server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
  }

  static RealPort open(RealEnvironment environment, String host, int number) throws IOException {
    ServerSocketChannel server = ServerSocketChannel.open();
    try {
      server.bind(new InetSocketAddress(InetAddress.getByName(host), number), BACKLOG);
      return new RealPort(environment, server);
    } catch (IOException e) {
      server.close();
      throw e;
    }
  }

  @Override
  public int number() {
    return number;
  }

  @Override
  public void start(Listener listener) {
    worker =
        environment.startThread(
            "cluster-network-" + number, self -> serve(listener, self), selector::wakeup);
  }

  private void serve(Listener listener, Waiter self) {
    try (server;
        selector) {
      while (!isClosed) {
        self.rest(() -> afterEvents(listener), this::select);
        selector.selectedKeys().forEach(key -> onReady(key, listener));
        selector.selectedKeys().clear();
      }
    } catch (IOException e) {
      LOG.warn("The port {} cannot go on", number, e);
    } finally {
      listener.onClosed();
    }
  }

  /** Returns when the listener's next work is due. */
  private long afterEvents(Listener listener) {
    long waitMs = listener.afterEvents();
    return environment.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs);
  }

  private void select(long machineNanos) throws IOException {
    if (machineNanos == 0) {
      selector.selectNow();
    } else {
      selector.select(Math.ceilDiv(machineNanos, 1_000_000));
    }
  }

  private void onReady(SelectionKey key, Listener listener) {
    if (key.attachment() instanceof Socket.Handler handler) {
      handler.onReady(isWritableOrClosed(key));
    } else {
      accept(listener);
    }
  }

  /** A sending thread may close the connection at any moment. */
  private static boolean isWritableOrClosed(SelectionKey key) {
    try {
      return key.isWritable() || key.isConnectable();
    } catch (CancelledKeyException e) {
      return true;
    }
  }

  private void accept(Listener listener) {
    try {
      SocketChannel channel = server.accept();
      if (channel != null) {
        listener.onAccepted(wrap(configure(channel), false));
      }
    } catch (IOException e) {
      LOG.warn("The port {} could not take a connection", number, e);
      // Waits a moment, because the selector would report the connection again at once.
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }

  @Override
  public Socket connect(String host, int port) throws IOException {
    InetAddress address = InetAddress.getByName(host);
    SocketChannel channel = SocketChannel.open();
    try {
      configure(channel).connect(new InetSocketAddress(address, port));
      return wrap(channel, !address.isLoopbackAddress());
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private static SocketChannel configure(SocketChannel channel) throws IOException {
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
    return channel;
  }

  private Socket wrap(SocketChannel channel, boolean isRemote) {
    return new RealSocket(channel, selector, isRemote, environment.connections.newEnd());
  }

  @Override
  public void wake() {
    Waiter started = worker;
    if (started == null) {
      selector.wakeup();
    } else {
      started.wake();
    }
  }

  @Override
  public void close() {
    isClosed = true;
    wake();
  }
}
