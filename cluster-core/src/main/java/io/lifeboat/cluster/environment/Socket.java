package io.lifeboat.cluster.environment;

import java.io.IOException;
import java.nio.channels.ByteChannel;

/** One end of a connection of a {@link Port}. Reads and writes never wait. */
public interface Socket extends ByteChannel {
  /** What a handler waits for. */
  enum Interest {
    CONNECT,
    READ,
    READ_OR_WRITE
  }

  /** Is told on the port's thread that a socket is ready. */
  @FunctionalInterface
  interface Handler {
    void onReady(boolean isWritableOrClosed);
  }

  /**
   * Whether the connection is made.
   *
   * @throws java.net.ConnectException when nothing listens there
   */
  boolean finishConnect() throws IOException;

  boolean isConnected();

  /** Whether it was opened to another machine. */
  boolean isRemote();

  /** Replaces what the socket is watched for. Call this on the port's thread. */
  void watch(Interest interest, Handler handler) throws IOException;

  /** Tells the other end that no more bytes follow. */
  void shutdownOutput() throws IOException;
}
