package io.lifeboat.cluster.keyvalue;

import io.lifeboat.cluster.keyvalue.RestoreAnswer.Status;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * The part of the replicated state that belongs to restores: the one that is being staged, and the
 * last one that was committed. It is part of every snapshot. Confined to the state thread.
 */
final class StagedRestore {
  private final Consumer<ChangedEntry> whenChanged;
  private KeyValueState entries;

  /** The restore that is being staged, or 0. */
  private long id;

  private long lastClientWrite;
  private long committedId;
  private long committedIndex;

  StagedRestore(Consumer<ChangedEntry> whenChanged) {
    this.whenChanged = whenChanged;
    this.entries = new KeyValueState(whenChanged);
  }

  long id() {
    return id;
  }

  void onClientWrite(long index) {
    lastClientWrite = id == 0 ? 0 : index;
  }

  /**
   * Applies a step.
   *
   * @param keys the number of keys in the current state, without settings
   * @param replaceState receives the new state when a restore is committed
   */
  RestoreAnswer apply(
      long index, RestoreStep step, long keys, Consumer<KeyValueState> replaceState) {
    long restore =
        switch (step) {
          case RestoreStep.Begin _ -> index;
          case RestoreStep.Stage stage -> stage.id();
          case RestoreStep.Commit commit -> commit.id();
          case RestoreStep.Abort abort -> abort.id();
        };
    if (restore == committedId) {
      return new RestoreAnswer(Status.RESTORED, committedIndex, keys);
    }
    if (restore != id && !(step instanceof RestoreStep.Begin)) {
      return new RestoreAnswer(Status.DROPPED, index, keys);
    }
    Status status =
        switch (step) {
          case RestoreStep.Begin _ -> {
            drop();
            id = index;
            yield Status.STAGING;
          }
          case RestoreStep.Stage stage -> {
            stage.entries().forEach(each -> entries.restore(each.key(), each.entry()));
            yield Status.STAGING;
          }
          case RestoreStep.Commit commit -> commit(index, commit, replaceState);
          case RestoreStep.Abort _ -> drop();
        };
    return new RestoreAnswer(status, index, keys);
  }

  private Status commit(
      long index, RestoreStep.Commit commit, Consumer<KeyValueState> replaceState) {
    if (entries.digest() != commit.digest()) {
      return drop();
    }
    if (lastClientWrite > commit.unchangedSince()) {
      return Status.STATE_CHANGED;
    }
    replaceState.accept(entries);
    committedId = id;
    committedIndex = index;
    drop();
    return Status.RESTORED;
  }

  private Status drop() {
    id = 0;
    lastClientWrite = 0;
    entries = new KeyValueState(whenChanged);
    return Status.DROPPED;
  }

  /**
   * Encodes this part of a snapshot.
   *
   * @throws ChangedInMemoryException to keep damage out of it
   */
  void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(id);
    out.writeLong(lastClientWrite);
    out.writeLong(committedId);
    out.writeLong(committedIndex);
    KeyValueCodec.entries(out, entries.allEntries());
  }

  /** Decodes what {@link #writeTo} wrote. Snapshots of earlier versions end before this part. */
  static StagedRestore read(DataInputStream in, Consumer<ChangedEntry> whenChanged)
      throws IOException {
    StagedRestore read = new StagedRestore(whenChanged);
    if (in.available() > 0) {
      read.id = in.readLong();
      read.lastClientWrite = in.readLong();
      read.committedId = in.readLong();
      read.committedIndex = in.readLong();
      KeyValueCodec.entries(in).forEach(each -> read.entries.restore(each.key(), each.entry()));
    }
    return read;
  }
}
