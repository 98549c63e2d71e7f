package io.lifeboat.cluster.storage.keyvalue;

import io.lifeboat.cluster.storage.keyvalue.RestoreAnswer.Status;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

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
          case RestoreStep.Extend extend -> extend.id();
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
            // A late repetition must not shorten a value that was extended since.
            stage.entries().stream()
                .filter(each -> entries.peek(each.key()) == null)
                .forEach(each -> entries.restore(each.key(), each.entry()));
            yield Status.STAGING;
          }
          case RestoreStep.Extend extend -> extend(extend);
          case RestoreStep.Commit commit -> commit(index, commit, replaceState);
          case RestoreStep.Abort _ -> drop();
        };
    return new RestoreAnswer(status, index, keys);
  }

  private Status extend(RestoreStep.Extend step) {
    Versioned start = entries.peek(step.key());
    if (start != null && start.value().length() == step.offset()) {
      entries.restore(
          step.key(),
          new Versioned(start.value() + step.text(), start.version(), start.revision()));
    }
    return Status.STAGING;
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

  /** Captures this part of a snapshot, as {@link KeyValueState#captureEntries} does. */
  Supplier<KeyValueCodec.Body> capture() {
    List<Long> numbers = List.of(id, lastClientWrite, committedId, committedIndex);
    Supplier<KeyValueCodec.Body> captured = entries.captureEntries();
    return () -> {
      KeyValueCodec.Body verified = captured.get();
      return out -> {
        for (long number : numbers) {
          out.writeLong(number);
        }
        verified.write(out);
      };
    };
  }

  /** Decodes what {@link #capture} wrote. Snapshots of earlier versions end before this part. */
  static StagedRestore read(DataInputStream in, Consumer<ChangedEntry> whenChanged)
      throws IOException {
    StagedRestore read = new StagedRestore(whenChanged);
    if (in.available() > 0) {
      read.id = in.readLong();
      read.lastClientWrite = in.readLong();
      read.committedId = in.readLong();
      read.committedIndex = in.readLong();
      read.entries.readEntries(in);
    }
    return read;
  }
}
