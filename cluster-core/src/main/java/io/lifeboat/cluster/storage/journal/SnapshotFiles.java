package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps one snapshot in a node's directory. A new one gets its name only when it is completely on
 * disk, and the old one is deleted only after that. Thread-safe.
 */
public final class SnapshotFiles implements AutoCloseable {
  private final NodeId node;
  private final Path directory;
  private long index;
  private boolean closed;

  public SnapshotFiles(NodeId node, Path directory) {
    this.node = node;
    this.directory = directory;
  }

  /** Reads the newest complete snapshot, and deletes older and unfinished ones. */
  public synchronized Optional<SnapshotImage> open() throws IOException {
    Optional<SnapshotImage> newest = Optional.empty();
    for (NodeFiles.NumberedFile snapshot : NodeFiles.list(directory).snapshots().reversed()) {
      AuxiliaryFileChecker.SnapshotHeader header =
          AuxiliaryFileChecker.SnapshotHeader.read(snapshot.file());
      if (header != null && header.complete()) {
        newest = Optional.of(SnapshotImage.read(snapshot.file()));
        index = snapshot.number();
        break;
      }
    }
    deleteOthers();
    return newest;
  }

  /** Returns once this snapshot or a newer one would survive a power failure. */
  public synchronized void replaceWith(SnapshotImage image) throws IOException {
    if (closed) {
      throw new IOException(node + " has stopped");
    }
    if (image.index() > index) {
      try {
        DurableFile.replace(file(image.index()), image.fileParts());
        index = image.index();
      } finally {
        deleteOthers();
      }
    }
  }

  private Path file(long lastIndex) {
    return directory.resolve(node + "-" + lastIndex + ".snapshot");
  }

  private void deleteOthers() throws IOException {
    try (var _ = FileLease.acquireForRemoval(directory);
        DirectoryStream<Path> files =
            Files.newDirectoryStream(directory, node + "-*.{snapshot,snapshot.next}")) {
      for (Path file : files) {
        if (!file.equals(file(index))) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  /** Waits for a running write and refuses later ones, because a new process may use the files. */
  @Override
  public synchronized void close() {
    closed = true;
  }
}
