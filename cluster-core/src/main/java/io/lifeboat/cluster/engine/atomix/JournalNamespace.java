package io.lifeboat.cluster.engine.atomix;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.serializers.DefaultSerializers.StringSerializer;
import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.utils.serializer.Namespace;

/**
 * The engine's encoding of log entries, with a decoder that only reads. The engine decodes entries
 * in its mapped files, and Kryo clears one bit of a string there and sets it again. A process that
 * is killed in between would leave a damaged record.
 */
final class JournalNamespace {
  static final Namespace NAMESPACE =
      Namespace.builder()
          .register(RaftNamespaces.RAFT_STORAGE)
          .nextId(
              RaftNamespaces.RAFT_STORAGE.run(kryo -> kryo.getRegistration(String.class).getId()))
          .register(new ReadOnlyStringSerializer(), String.class)
          .build("LifeboatJournal");

  private JournalNamespace() {}

  /** The highest bit marks the last byte of an ASCII string, and the first byte of any other. */
  private static final class ReadOnlyStringSerializer extends StringSerializer {
    @Override
    public String read(Kryo kryo, Input input, Class<String> type) {
      byte next = input.readByte();
      if (next < 0) {
        input.setPosition(input.position() - 1);
        return input.readString();
      }
      StringBuilder ascii = new StringBuilder();
      while (next >= 0) {
        ascii.append((char) next);
        next = input.readByte();
      }
      return ascii.append((char) (next & Byte.MAX_VALUE)).toString();
    }
  }
}
