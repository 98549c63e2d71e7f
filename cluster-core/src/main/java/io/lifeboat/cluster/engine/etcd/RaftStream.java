package io.lifeboat.cluster.engine.etcd;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and frames the messages of one stream between two members. On a stream of appends, etcd
 * leaves out what follows from the previous message ({@code rafthttp/msgappv2_codec.go}). Each
 * message is made complete here, so that any of them can be dropped or delayed.
 */
final class RaftStream {
  static final int MAX_BYTES = 64 << 20;

  private static final int KEEP_ALIVE = 0;
  private static final int ONLY_ENTRIES = 1;
  private static final int COMPLETE = 2;

  private final DataInputStream in;
  private final boolean carriesAppends;
  private @Nullable RaftMessage previous;

  RaftStream(InputStream in, boolean carriesAppends) {
    this.in = new DataInputStream(in);
    this.carriesAppends = carriesAppends;
  }

  RaftMessage read() throws IOException {
    int form = carriesAppends ? in.readUnsignedByte() : COMPLETE;
    if (form == KEEP_ALIVE) {
      return RaftMessage.KEEP_ALIVE;
    }
    if (form == COMPLETE) {
      previous = RaftMessage.parse(readSized());
    } else if (form == ONLY_ENTRIES && previous != null) {
      List<byte[]> entries = new ArrayList<>();
      for (long left = in.readLong(); left > 0; left--) {
        entries.add(readSized());
      }
      previous = previous.nextAppend(entries, in.readLong());
    } else {
      throw new IOException("unexpected form of a message: " + form);
    }
    return previous;
  }

  private byte[] readSized() throws IOException {
    long size = in.readLong();
    if (size < 0 || size > MAX_BYTES) {
      throw new IOException("a message of " + size + " bytes");
    }
    byte[] bytes = new byte[(int) size];
    in.readFully(bytes);
    return bytes;
  }

  /** The bytes that stand for this message on such a stream. */
  byte[] frame(RaftMessage message) {
    if (carriesAppends && message.type() == 0) {
      return new byte[] {KEEP_ALIVE};
    }
    ByteBuffer frame =
        ByteBuffer.allocate((carriesAppends ? 1 : 0) + Long.BYTES + message.bytes().length);
    if (carriesAppends) {
      frame.put((byte) COMPLETE);
    }
    return frame.putLong(message.bytes().length).put(message.bytes()).array();
  }
}
