package io.lifeboat.cluster.keyvalue;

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
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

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
    List<KeyValueEntry> entries = machine.entries();
    byte[] restores = machine.encodeRestoreState();
    output.writeInt(SNAPSHOT_VERSION);
    output.writeLong(machine.lastIndex());
    output.writeInt(entries.size());
    for (KeyValueEntry each : entries) {
      writeBytes(output, each.key());
      writeBytes(output, each.entry().value());
      output.writeLong(each.entry().version());
      output.writeLong(each.entry().revision());
    }
    output.writeInt(restores.length);
    output.writeBytes(restores);
  }

  @Override
  public void restore(BackupInput input) {
    int version = input.readInt();
    if (version != SNAPSHOT_VERSION && version != WITHOUT_RESTORES) {
      throw new IllegalStateException("a snapshot of version " + version + " cannot be read");
    }
    long lastIndex = input.readLong();
    int size = input.readInt();
    List<KeyValueEntry> entries = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      String key = readBytes(input);
      entries.add(
          new KeyValueEntry(
              key, new Versioned(readBytes(input), input.readLong(), input.readLong())));
    }
    byte[] restores = version == WITHOUT_RESTORES ? new byte[0] : input.readBytes(input.readInt());
    machine.install(lastIndex, entries, restores);
  }

  private static void writeBytes(BackupOutput output, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    output.writeInt(bytes.length);
    output.writeBytes(bytes);
  }

  private static String readBytes(BackupInput input) {
    return new String(input.readBytes(input.readInt()), StandardCharsets.UTF_8);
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
