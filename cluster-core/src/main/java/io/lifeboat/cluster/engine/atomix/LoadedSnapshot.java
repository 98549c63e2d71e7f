package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.storage.snapshot.Snapshot;
import io.atomix.protocols.raft.storage.snapshot.SnapshotDescriptor;
import io.atomix.protocols.raft.storage.snapshot.SnapshotReader;
import io.atomix.protocols.raft.storage.snapshot.SnapshotStore;
import io.atomix.protocols.raft.storage.snapshot.SnapshotWriter;
import io.atomix.storage.buffer.HeapBuffer;
import io.lifeboat.cluster.storage.journal.SnapshotImage;

/** A snapshot in memory, in the form in which the engine reads it. */
final class LoadedSnapshot extends Snapshot {
  private final SnapshotImage image;

  LoadedSnapshot(SnapshotImage image, SnapshotStore store) {
    super(
        SnapshotDescriptor.builder().withIndex(image.index()).withTimestamp(image.timeMs()).build(),
        store);
    this.image = image;
  }

  SnapshotImage image() {
    return image;
  }

  @Override
  public SnapshotReader openReader() {
    return new SnapshotReader(HeapBuffer.wrap(image.content()), this);
  }

  /**
   * Writes a new snapshot with this one's index. The engine's writer copies arrays byte by byte,
   * which stalls a replica with a large state for seconds.
   */
  SnapshotWriter writerTo(HeapBuffer buffer) {
    return new SnapshotWriter(buffer, this) {
      @Override
      public SnapshotWriter write(byte[] bytes, int offset, int length) {
        int start = buffer.position();
        buffer.position(start + length); // this grows the array
        System.arraycopy(bytes, offset, buffer.array(), start, length);
        return this;
      }
    };
  }

  @Override
  public SnapshotWriter openWriter() {
    throw new UnsupportedOperationException("a complete snapshot does not change");
  }

  @Override
  public boolean isPersisted() {
    return true;
  }
}
