package io.lifeboat.cluster.keyvalue;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state machine. It applies the operations of the log to one replica's state, with
 * any consensus algorithm. All methods are called on the replica's state thread.
 */
public final class KeyValueMachine {
  private final ReplicaProbe probe;
  private KeyValueState state;
  private StagedRestore staged;
  private long lastIndex;

  public KeyValueMachine(ReplicaProbe probe) {
    this.probe = probe;
    this.state = new KeyValueState(probe::changed);
    this.staged = new StagedRestore(probe::changed);
    probe.staging(0);
    probe.restored(0, 0);
    probe.serves(state);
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
      return applied(index, operation, argument);
    } catch (ChangedInMemoryException e) {
      if (!isRead(operation)) {
        written(index, null);
      }
      throw e;
    }
  }

  private static boolean isRead(String operation) {
    return operation.equals(KeyValueOperations.GET.id())
        || operation.equals(KeyValueOperations.SCAN.id());
  }

  private byte[] applied(long index, String operation, byte[] argument) {
    DataInputStream in = KeyValueCodec.reader(argument);
    state.correctDigest(probe.takeCorrection());
    try {
      String key = KeyValueCodec.required(in);
      return switch (operation) {
        case "get" -> KeyValueCodec.result(state.get(key));
        case "scan" -> KeyValueCodec.result(state.scan(key));
        case "mark" -> {
          applied(index);
          probe.marked(Long.parseLong(key), () -> state.marked(index));
          yield KeyValueCodec.result(new Versioned("", index, state.size()));
        }
        case "put" ->
            written(index, probe.tamper().put(state, key, KeyValueCodec.required(in), index));
        case "compare-and-set" ->
            written(
                index,
                state.compareAndSet(
                    key, KeyValueCodec.string(in), KeyValueCodec.required(in), index));
        case "delete" -> written(index, state.delete(key));
        case "restore" -> restoreStep(index, KeyValueCodec.restoreStep(key, in));
        case "restore-chunk" -> {
          boolean first = in.readBoolean();
          List<KeyValueEntry> chunk = KeyValueCodec.entries(in);
          yield written(
              index,
              state.restoreAll(chunk, first) ? new Versioned("", index, chunk.size()) : null);
        }
        default -> throw new IllegalArgumentException("no operation " + operation);
      };
    } catch (IOException e) {
      throw new UncheckedIOException("a command in the log cannot be read", e);
    }
  }

  private byte[] restoreStep(long index, RestoreStep step) {
    RestoreAnswer answer =
        staged.apply(
            index,
            step,
            state.size(),
            restored -> {
              // One reference changes, so a local read never sees a part of the backup.
              state = restored;
              probe.serves(restored);
              probe.wrote(index);
            });
    probe.staging(staged.id());
    applied(index);
    return KeyValueCodec.result(answer.asResult());
  }

  private byte[] written(long index, @Nullable Versioned result) {
    staged.clientWrote(index);
    applied(index);
    probe.wrote(index);
    return KeyValueCodec.result(result);
  }

  private void applied(long index) {
    lastIndex = index;
    probe.applied(index, state.digest());
  }

  // Snapshots

  /** The index of the last command that was applied. */
  long lastIndex() {
    return lastIndex;
  }

  /**
   * All entries.
   *
   * @throws ChangedInMemoryException to keep damage out of a snapshot
   */
  List<KeyValueEntry> entries() {
    return state.all();
  }

  /** The part of a snapshot that belongs to restores. */
  byte[] restores() {
    return KeyValueCodec.write(staged::writeTo);
  }

  /**
   * Replaces the whole state by the parts of a snapshot.
   *
   * @param restores empty in snapshots of earlier versions
   */
  void install(long index, List<KeyValueEntry> entries, byte[] restores) {
    try {
      staged = StagedRestore.read(KeyValueCodec.reader(restores), probe::changed);
    } catch (IOException e) {
      throw new UncheckedIOException("a snapshot cannot be read", e);
    }
    state = new KeyValueState(probe::changed);
    entries.forEach(each -> state.restore(each.key(), each.entry()));
    lastIndex = index;
    probe.serves(state);
    probe.staging(staged.id());
    probe.restored(index, state.digest());
  }

  /**
   * Encodes the whole state.
   *
   * @throws ChangedInMemoryException to keep damage out of it
   */
  public byte[] snapshot() {
    return KeyValueCodec.write(
        out -> {
          out.writeLong(lastIndex);
          KeyValueCodec.entries(out, entries());
          staged.writeTo(out);
        });
  }

  /** Replaces the whole state by a {@link #snapshot} of this or another replica. */
  public void restore(byte[] snapshot) {
    DataInputStream in = KeyValueCodec.reader(snapshot);
    try {
      install(in.readLong(), KeyValueCodec.entries(in), in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("a snapshot cannot be read", e);
    }
  }
}
