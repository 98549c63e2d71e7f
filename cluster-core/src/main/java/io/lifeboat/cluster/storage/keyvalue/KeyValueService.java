package io.lifeboat.cluster.storage.keyvalue;

import io.atomix.primitive.service.BackupInput;
import io.atomix.primitive.service.BackupOutput;
import io.atomix.primitive.service.Commit;
import io.atomix.primitive.service.PrimitiveService;
import io.atomix.primitive.service.ServiceContext;
import io.atomix.primitive.session.Session;
import io.atomix.primitive.session.SessionId;
import io.atomix.protocols.raft.RaftException;
import io.atomix.utils.serializer.Namespaces;
import io.atomix.utils.serializer.Serializer;
import io.atomix.utils.time.WallClockTimestamp;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/**
 * The key-value store as Atomix runs it on one replica. All methods are called on the replica's
 * state thread.
 */
final class KeyValueService implements PrimitiveService {
  private static final int SNAPSHOT_VERSION = 2;

  /** The version before restores were staged. */
  private static final int WITHOUT_RESTORES = 1;

  private final KeyValueStateMachine machine;
  private final Serializer serializer = Serializer.using(Namespaces.BASIC);

  KeyValueService(ReplicaProbe probe) {
    this.machine = new KeyValueStateMachine(probe);
  }

  /**
   * When memory is damaged, the engine answers that it cannot serve the request now. The client
   * repeats it with the same number until another leader answers with an intact state.
   */
  @Override
  public byte[] apply(Commit<byte[]> commit) {
    try {
      return machine.apply(commit.index(), commit.operation().id(), commit.value());
    } catch (ChangedInMemoryException e) {
      throw new RaftException.Unavailable(e);
    }
  }

  /**
   * Writes a snapshot. It fails if memory is damaged, to keep the damage out of the snapshot. The
   * log then stays.
   */
  @Override
  public void backup(BackupOutput output) {
    KeyValueStateMachine.Snapshot snapshot = machine.captureParts().get();
    try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(streamTo(output)))) {
      out.writeInt(SNAPSHOT_VERSION);
      snapshot.state().write(out);
      out.writeInt(KeyValueCodec.sizeOf(snapshot.restores()));
      snapshot.restores().write(out);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
  }

  @Override
  public void restore(BackupInput input) {
    int version = input.readInt();
    if (version != SNAPSHOT_VERSION && version != WITHOUT_RESTORES) {
      throw new IllegalStateException("a snapshot of version " + version + " cannot be read");
    }
    machine.restore(
        new DataInputStream(streamFrom(input)),
        rest ->
            KeyValueCodec.reader(
                version == WITHOUT_RESTORES ? new byte[0] : KeyValueCodec.readBytes(rest)));
  }

  private static OutputStream streamTo(BackupOutput output) {
    return new OutputStream() {
      @Override
      public void write(int value) {
        output.writeByte(value);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) {
        output.write(bytes, offset, length);
      }
    };
  }

  private static InputStream streamFrom(BackupInput input) {
    return new InputStream() {
      @Override
      public int read() {
        return input.readUnsignedByte();
      }

      @Override
      public int read(byte[] bytes, int offset, int length) {
        input.read(bytes, offset, length);
        return length;
      }

      @Override
      public int available() {
        return input.remaining();
      }
    };
  }

  @Override
  public Serializer serializer() {
    return serializer;
  }

  @Override
  public void init(ServiceContext context) {}

  @Override
  public void tick(WallClockTimestamp timestamp) {}

  @Override
  @SuppressWarnings("rawtypes")
  public void register(Session session) {}

  @Override
  public void expire(SessionId sessionId) {}

  @Override
  public void close(SessionId sessionId) {}
}
