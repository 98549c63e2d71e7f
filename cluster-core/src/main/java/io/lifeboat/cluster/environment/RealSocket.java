package io.lifeboat.cluster.environment;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/** A TCP connection. */
record RealSocket(
    SocketChannel channel, Selector selector, boolean isRemote, OpenConnections.End end)
    implements Socket {
  @Override
  public boolean finishConnect() throws IOException {
    if (!channel.finishConnect()) {
      return false;
    }
    if (channel.getLocalAddress().equals(channel.getRemoteAddress())) {
      // The system may assign a dead node's port as the local port.
      throw new ConnectException("the socket connected to itself");
    }
    end.onConnected(channel.socket().getLocalPort(), channel.socket().getPort());
    return true;
  }

  @Override
  public boolean isConnected() {
    return channel.isConnected();
  }

  @Override
  public void watch(Interest interest, Handler handler) throws IOException {
    int operations =
        switch (interest) {
          case CONNECT -> SelectionKey.OP_CONNECT;
          case READ -> SelectionKey.OP_READ;
          case READ_OR_WRITE -> SelectionKey.OP_READ | SelectionKey.OP_WRITE;
        };
    try {
      channel.register(selector, operations, handler);
    } catch (CancelledKeyException e) {
      throw (IOException) new ClosedChannelException().initCause(e);
    }
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    int count = channel.read(into);
    end.onRead(Math.max(0, count));
    return count;
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    int count = channel.write(from);
    end.onWritten(count);
    return count;
  }

  @Override
  public void shutdownOutput() throws IOException {
    channel.shutdownOutput();
  }

  @Override
  public boolean isOpen() {
    return channel.isOpen();
  }

  @Override
  public void close() throws IOException {
    end.onClosed();
    channel.close();
  }
}
