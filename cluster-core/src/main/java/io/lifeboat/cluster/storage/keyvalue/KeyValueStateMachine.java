package io.lifeboat.cluster.storage.keyvalue;

import com.google.common.collect.ImmutableSet;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state machine. It applies the operations of the log to one replica's state, with
 * any consensus algorithm. All methods are called on the replica's state thread.
 */
public final class KeyValueStateMachine {
  private static final Set<String> KEY_WRITES = ImmutableSet.of("put", "compare-and-set", "delete");

  private final ReplicaProbe probe;
  private KeyValueState state;
  private StagedRestore staged;
  private long lastIndex;

  public KeyValueStateMachine(ReplicaProbe probe) {
    this.probe = probe;
    this.state = new KeyValueState(probe::reportCorruption);
    this.staged = new StagedRestore(probe::reportCorruption);
    probe.setStagedRestore(0);
    probe.onRestored(0, 0);
    probe.attach(state);
  }

  /**
   * Applies an operation, or answers one that only reads.
   *
   * @param index the index of the operation in the log
   * @param operation the name of one of the {@link KeyValueOperations}
   * @throws ChangedInMemoryException when damage in memory was found: there is no answer, although
   *     the operation was applied as far as possible
   */
  public byte[] apply(long index, String operation, byte[] argument) {
    try {
      return applyEntry(index, operation, argument);
    } catch (ChangedInMemoryException e) {
      if (!isRead(operation)) {
        completeWrite(index, null);
      }
      throw e;
    }
  }

  private static boolean isRead(String operation) {
    return operation.equals(KeyValueOperations.GET.id())
        || operation.equals(KeyValueOperations.SCAN.id());
  }

  private byte[] applyEntry(long index, String operation, byte[] argument) {
    DataInputStream in = KeyValueCodec.reader(argument);
    state.correctDigest(probe.takeCorrection());
    try {
      String key = KeyValueCodec.readRequiredString(in);
      if (KEY_WRITES.contains(operation)) {
        probe.undo.add(index, key, state.peek(key));
      }
      return switch (operation) {
        case "get" -> KeyValueCodec.encodeResult(state.get(key));
        case "scan" -> KeyValueCodec.encodeResult(state.scan(key));
        case "mark" -> {
          applyEntry(index);
          probe.onMark(Long.parseLong(key), () -> state.captureAtMark(index));
          yield KeyValueCodec.encodeResult(new Versioned("", index, state.size()));
        }
        case "put" ->
            completeWrite(
                index, probe.tamper().put(state, key, KeyValueCodec.readRequiredString(in), index));
        case "compare-and-set" ->
            completeWrite(
                index,
                state.compareAndSet(
                    key, KeyValueCodec.string(in), KeyValueCodec.readRequiredString(in), index));
        case "delete" -> {
          Versioned removed = state.delete(key);
          yield completeWrite(index, removed == null ? null : removed.withVersion(index));
        }
        case "restore" -> applyRestoreStep(index, KeyValueCodec.decodeRestoreStep(key, in));
        case "restore-chunk" -> {
          boolean first = in.readBoolean();
          List<KeyValueEntry> chunk = KeyValueCodec.entries(in);
          yield completeWrite(
              index,
              state.restoreAll(chunk, first) ? new Versioned("", index, chunk.size()) : null);
        }
        default -> throw new IllegalArgumentException("no operation " + operation);
      };
    } catch (IOException e) {
      throw new UncheckedIOException("a command in the log cannot be read", e);
    }
  }

  private byte[] applyRestoreStep(long index, RestoreStep step) {
    RestoreAnswer answer =
        staged.apply(
            index,
            step,
            state.clientKeys(),
            restored -> {
              if (step instanceof RestoreStep.Commit commit && commit.keepsSettings()) {
                restored.adoptSettings(state);
              }
              // One reference changes, so a local read never sees a part of the backup.
              state = restored;
              probe.undo.restart(index);
              probe.onBackupRestored(index, restored);
              probe.onWrite(index);
            });
    probe.setStagedRestore(staged.id());
    applyEntry(index);
    return KeyValueCodec.encodeResult(answer.asResult());
  }

  private byte[] completeWrite(long index, @Nullable Versioned result) {
    staged.onClientWrite(index);
    applyEntry(index);
    probe.onWrite(index);
    return KeyValueCodec.encodeResult(result);
  }

  private void applyEntry(long index) {
    lastIndex = index;
    probe.onApplied(index, state.digest());
  }

  // Snapshots

  /**
   * The verified parts of a snapshot.
   *
   * @param state the index of the last command that was applied, and the entries
   */
  record Snapshot(KeyValueCodec.Body state, KeyValueCodec.Body restores)
      implements KeyValueCodec.Body {
    @Override
    public void write(DataOutputStream out) throws IOException {
      state.write(out);
      restores.write(out);
    }
  }

  /**
   * Captures the whole state cheaply, so that another thread can verify and encode it.
   *
   * @return throws {@link ChangedInMemoryException} to keep damage out of the snapshot
   */
  public Supplier<KeyValueCodec.Body> captureSnapshot() {
    return captureParts()::get;
  }

  Supplier<Snapshot> captureParts() {
    long index = lastIndex;
    Supplier<KeyValueCodec.Body> entries = state.captureEntries();
    Supplier<KeyValueCodec.Body> restores = staged.capture();
    return () -> {
      KeyValueCodec.Body verified = entries.get();
      return new Snapshot(
          out -> {
            out.writeLong(index);
            verified.write(out);
          },
          restores.get());
    };
  }

  /** Replaces the whole state by a snapshot of this or another replica, which ends the stream. */
  public void restore(DataInputStream in) {
    restore(in, rest -> rest);
  }

  /** Finds the part of a snapshot that belongs to restores. Earlier versions have an empty one. */
  @FunctionalInterface
  interface RestoresFinder {
    DataInputStream find(DataInputStream afterEntries) throws IOException;
  }

  void restore(DataInputStream in, RestoresFinder restores) {
    KeyValueState read = new KeyValueState(probe::reportCorruption);
    try {
      lastIndex = in.readLong();
      read.readEntries(in);
      staged = StagedRestore.read(restores.find(in), probe::reportCorruption);
    } catch (IOException e) {
      throw new UncheckedIOException("a snapshot cannot be read", e);
    }
    state = read;
    probe.attach(state);
    probe.setStagedRestore(staged.id());
    probe.onRestored(lastIndex, state.digest());
  }
}
