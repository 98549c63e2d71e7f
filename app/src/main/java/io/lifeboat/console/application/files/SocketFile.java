package io.lifeboat.console.application.files;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A socket in the file system that only this account can open. */
public final class SocketFile implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SocketFile.class);

  private final Path file;
  private final ServerSocketChannel server;

  /** Creates the socket and its folder. It replaces a file at which no program listens. */
  public SocketFile(Path file) throws IOException {
    this.file = file;
    OwnerOnly.restrict(Files.createDirectories(Objects.requireNonNull(file.getParent())));
    if (!deleteIfAbandoned(file)) {
      throw new IOException("another console uses " + file);
    }
    server =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(file));
  }

  /** Null if no program listens at this file. */
  public static @Nullable SocketChannel connect(Path file) {
    try {
      return SocketChannel.open(UnixDomainSocketAddress.of(file));
    } catch (IOException e) {
      log.trace("No console listens at {}", file, e);
      return null;
    }
  }

  /** Returns false if a program listens at this file. */
  public static boolean deleteIfAbandoned(Path file) throws IOException {
    try (SocketChannel other = connect(file)) {
      if (other == null) {
        Files.deleteIfExists(file);
      }
      return other == null;
    }
  }

  /**
   * Serves each connection on its own thread, and then closes it. Connections beyond the limit are
   * closed at once.
   */
  public void serve(String threadName, int maxConnections, Consumer<SocketChannel> handler) {
    Thread.Builder threads = Thread.ofPlatform().daemon().name(threadName);
    threads.start(() -> accept(new Semaphore(maxConnections), threads, handler));
  }

  private void accept(Semaphore room, Thread.Builder threads, Consumer<SocketChannel> handler) {
    try {
      while (true) {
        SocketChannel connection = server.accept();
        if (room.tryAcquire()) {
          threads.start(() -> handle(connection, handler, room));
        } else {
          connection.close();
        }
      }
    } catch (IOException e) {
      log.debug("{} is closed: {}", file, e.toString());
    }
  }

  private void handle(SocketChannel connection, Consumer<SocketChannel> handler, Semaphore room) {
    try (connection) {
      handler.accept(connection);
    } catch (IOException e) {
      log.debug("A connection to {} did not close", file, e);
    } finally {
      room.release();
    }
  }

  public boolean isOpen() {
    return server.isOpen();
  }

  /** Removes the file. Open connections stay open. */
  @Override
  public void close() {
    try {
      server.close();
      Files.deleteIfExists(file);
    } catch (IOException e) {
      log.warn("{} was not removed", file, e);
    }
  }
}
