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
  private volatile @Nullable Thread thread;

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
    thread = environment.startThread("cluster-network-" + number, () -> serve(listener));
  }

  private void serve(Listener listener) {
    try (server;
        selector) {
      while (!isClosed) {
        long waitMs = listener.afterEvents();
        environment.awaitDelivery(() -> selector.select(waitMs), () -> isClosed);
        selector.selectedKeys().forEach(key -> onReady(key, listener));
        selector.selectedKeys().clear();
      }
    } catch (IOException e) {
      LOG.warn("The port {} cannot go on", number, e);
    } finally {
      listener.onClosed();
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
        listener.onAccepted(wrap(channel, false));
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
      Socket socket = wrap(channel, !address.isLoopbackAddress());
      channel.connect(new InetSocketAddress(address, port));
      return socket;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private Socket wrap(SocketChannel channel, boolean isRemote) throws IOException {
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
    return new RealSocket(channel, selector, isRemote);
  }

  @Override
  public void wake() {
    selector.wakeup();
  }

  @Override
  public void close() {
    isClosed = true;
    selector.wakeup();
    LockSupport.unpark(thread);
  }
}
