package io.lifeboat.console.application.files;

import java.io.File;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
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

  /** Systems limit the address of a socket to slightly more. */
  private static final int MAX_ADDRESS_BYTES = 100;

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
        open(file, address -> ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address));
  }

  /** False before Windows 10 version 1803, and under Wine. */
  public static boolean isSupported() {
    try {
      SocketChannel.open(StandardProtocolFamily.UNIX).close();
      return true;
    } catch (UnsupportedOperationException | IOException e) {
      log.debug("No socket can be opened", e);
      return false;
    }
  }

  private interface Opener<T> {
    T open(UnixDomainSocketAddress address) throws IOException;
  }

  /**
   * Reaches a file with a long path through a short, private link to its folder. Windows lets no
   * ordinary user create a link, so its limit of 107 bytes stays.
   */
  private static <T> T open(Path file, Opener<T> opener) throws IOException {
    if (!isSupported()) {
      throw new IOException("this system has no Unix domain sockets");
    }
    Path temporary = Path.of("/tmp");
    if (file.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_ADDRESS_BYTES
        || File.separatorChar != '/'
        || !Files.isWritable(temporary)) {
      return opener.open(UnixDomainSocketAddress.of(file));
    }
    Path folder = Files.createTempDirectory(temporary, "socket");
    Path link = folder.resolve("link");
    try {
      Files.createSymbolicLink(link, Objects.requireNonNull(file.toAbsolutePath().getParent()));
      return opener.open(UnixDomainSocketAddress.of(link.resolve(file.getFileName())));
    } finally {
      Files.deleteIfExists(link);
      Files.delete(folder);
    }
  }

  /** Null if no program listens at this file. */
  public static @Nullable SocketChannel connect(Path file) {
    try {
      return open(file, SocketChannel::open);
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
