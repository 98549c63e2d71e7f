package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.storage.keyvalue.ChangedInMemoryException;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.storage.keyvalue.KeyValueStateMachine;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The key-value store, with client sessions as part of its state. A command can be decided twice if
 * its client retries without knowing the outcome. It is applied once, and the duplicate gets the
 * first answer. A session has one command at a time, so only its last answer is kept.
 */
final class SessionStore {
  /**
   * The maximum number of sessions. The longest-idle ones are evicted, at the same slot on all
   * replicas.
   */
  static final int SESSIONS = 1_024;

  private final KeyValueStateMachine machine;
  private final Map<Long, LastCommand> sessions = new LinkedHashMap<>();

  /** A session's last command. */
  private record LastCommand(long number, Bytes answer) {}

  SessionStore(ReplicaProbe probe) {
    this.machine = new KeyValueStateMachine(probe);
  }

  /** Applies a slot's decree and returns the client's response. */
  Bytes apply(Effects.Slot slot) {
    Decree decree = slot.decree();
    if (decree.isNoOp()) {
      return Bytes.NONE;
    }
    LastCommand last = sessions.remove(decree.client());
    LastCommand now =
        last != null && last.number() >= decree.number()
            ? last
            : new LastCommand(
                decree.number(), execute(slot.number(), decree.operation(), decree.argument()));
    sessions.put(decree.client(), now);
    if (sessions.size() > SESSIONS) {
      sessions.remove(sessions.keySet().iterator().next());
    }
    return now.answer();
  }

  /** The cached response, if this is the client's last applied command. */
  @Nullable Bytes cachedResponse(Decree decree) {
    LastCommand last = sessions.get(decree.client());
    return last != null && last.number() == decree.number() ? last.answer() : null;
  }

  /** Answers an operation that only reads. */
  Bytes read(String operation, Bytes argument) {
    return execute(0, operation, argument);
  }

  private Bytes execute(long slot, String operation, Bytes argument) {
    try {
      return Bytes.of(machine.apply(slot, operation, argument.array()));
    } catch (ChangedInMemoryException e) {
      return Bytes.of(KeyValueCodec.encodeRefusal());
    }
  }

  /**
   * The state after all applied decrees.
   *
   * @throws ChangedInMemoryException if the state is corrupted, so that the damage is not copied
   */
  Bytes state() {
    return captureState().get();
  }

  /** Captures the {@link #state} cheaply, so that another thread can verify and encode it. */
  Supplier<Bytes> captureState() {
    Map<Long, LastCommand> captured = new LinkedHashMap<>(sessions);
    Supplier<KeyValueCodec.Body> snapshot = machine.captureSnapshot();
    return () -> encode(captured, snapshot.get());
  }

  private static Bytes encode(Map<Long, LastCommand> sessions, KeyValueCodec.Body snapshot) {
    int snapshotBytes = KeyValueCodec.sizeOf(snapshot);
    return Bytes.of(
        KeyValueCodec.writeLarge(out -> {
          out.writeInt(sessions.size());
          for (Map.Entry<Long, LastCommand> each : sessions.entrySet()) {
            out.writeLong(each.getKey());
            out.writeLong(each.getValue().number());
            each.getValue().answer().writeTo(out);
          }
          out.writeInt(snapshotBytes);
          snapshot.write(out);
        }));
  }

  void restore(Bytes state) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(state.array()))) {
      sessions.clear();
      int count = in.readInt();
      for (int i = 0; i < count; i++) {
        sessions.put(in.readLong(), new LastCommand(in.readLong(), Bytes.readFrom(in)));
      }
      if (in.readInt() != in.available()) {
        throw new IOException("its snapshot has another length");
      }
      machine.restore(in);
    } catch (IOException e) {
      throw new UncheckedIOException("a checkpoint cannot be read", e);
    }
  }
}
