package io.lifeboat.cluster.environment;

import java.io.IOException;

/**
 * A port that accepts connections, and one thread that serves them and those that it opens. The
 * listener and the sockets' handlers run on that thread, and must not wait.
 */
public interface Port {
  int number();

  /** Starts to serve. */
  void start(Listener listener);

  /** Starts to connect, without waiting. */
  Socket connect(String host, int port) throws IOException;

  /** Has {@link Listener#afterEvents} called soon. */
  void wake();

  /** Closes the port soon, but not its connections. */
  void close();

  /** The owner of a port. */
  interface Listener {
    void onAccepted(Socket socket) throws IOException;

    /** Does the work that no socket announces. Returns in how many milliseconds more is due. */
    long afterEvents();

    /** The last call. */
    void onClosed();
  }
}
