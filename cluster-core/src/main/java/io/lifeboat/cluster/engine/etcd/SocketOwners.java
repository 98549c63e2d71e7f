package io.lifeboat.cluster.engine.etcd;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the process at the other end of a local connection. Only Linux shows that. */
final class SocketOwners {
  private static final Logger LOG = LoggerFactory.getLogger(SocketOwners.class);
  private static final Path TABLE = Path.of("/proc/net/tcp");
  private static final int INODE_COLUMN = 9;

  /** A table that changes while it is read may skip a row. */
  private static final int READS = 3;

  private SocketOwners() {}

  /** The name that the caller's socket has among the open files of its process. */
  static Optional<String> callerOf(Socket accepted) throws IOException {
    String from = String.format(Locale.ROOT, ":%04X", accepted.getPort());
    String to = String.format(Locale.ROOT, ":%04X", accepted.getLocalPort());
    for (int read = 0; read < READS && Files.isReadable(TABLE); read++) {
      for (String row : Files.readAllLines(TABLE)) {
        String[] cells = row.contains(from) ? row.strip().split(" +", -1) : new String[0];
        if (cells.length > INODE_COLUMN
            && cells[1].endsWith(from)
            && cells[2].endsWith(to)
            && !cells[INODE_COLUMN].equals("0")) {
          return Optional.of("socket:[" + cells[INODE_COLUMN] + "]");
        }
      }
    }
    return Optional.empty();
  }

  static boolean owns(long pid, String socket) {
    try (Stream<Path> files = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
      return files.anyMatch(file -> isLinkTo(file, socket));
    } catch (IOException | UncheckedIOException e) {
      LOG.trace("The process has ended", e);
      return false;
    }
  }

  private static boolean isLinkTo(Path file, String socket) {
    try {
      return Files.readSymbolicLink(file).toString().equals(socket);
    } catch (IOException e) {
      LOG.trace("The file was closed meanwhile", e);
      return false;
    }
  }
}
