package io.lifeboat.cluster.network;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A message as it travels over TCP: its length, its kind, the number of the request, the type and
 * the payload. A response has the number of its request and no type.
 *
 * @param payload is kept without copying it
 */
@SuppressWarnings("ArrayRecordComponent") // Frames are never compared.
record Frame(Kind kind, long id, String type, byte[] payload) {
  /** The largest frame that is accepted. Snapshots and batches of entries are far smaller. */
  static final int MAX_BYTES = 256 * 1024 * 1024;

  private static final int HEAD_BYTES = 1 + Long.BYTES + Short.BYTES;
  private static final byte[] NOTHING = {};

  /** The kinds of frames. Their order is part of the format. */
  enum Kind {
    /** Expects a response. */
    REQUEST,
    ONE_WAY,
    ANSWER,
    /** The response when there is no handler for this type. */
    NO_HANDLER,
    /** The response when a handler has failed. */
    FAILED
  }

  private static final Kind[] KINDS = Kind.values();

  static Frame response(long request, byte @Nullable [] payload) {
    return new Frame(Kind.ANSWER, request, "", payload == null ? NOTHING : payload);
  }

  static Frame refusal(Kind kind, long request) {
    return new Frame(kind, request, "", NOTHING);
  }

  ByteBuffer encode() throws IOException {
    byte[] name = type.getBytes(StandardCharsets.UTF_8);
    long length = (long) HEAD_BYTES + name.length + payload.length;
    if (length > MAX_BYTES || name.length > Short.MAX_VALUE) {
      throw new IOException("a message of " + length + " bytes is too long");
    }
    return ByteBuffer.allocate(Integer.BYTES + (int) length)
        .putInt((int) length)
        .put((byte) kind.ordinal())
        .putLong(id)
        .putShort((short) name.length)
        .put(name)
        .put(payload)
        .flip();
  }

  /**
   * The length of the next frame, including its length field.
   *
   * @return 0 while the length field is incomplete
   */
  static int nextFrameLength(ByteBuffer from) throws IOException {
    if (from.remaining() < Integer.BYTES) {
      return 0;
    }
    int length = from.getInt(from.position());
    if (length < HEAD_BYTES || length > MAX_BYTES) {
      throw new IOException("a frame cannot have " + length + " bytes");
    }
    return Integer.BYTES + length;
  }

  /** Reads the next frame, which must be complete. */
  static Frame readNext(ByteBuffer from) throws IOException {
    int rest = from.getInt() - HEAD_BYTES;
    int kind = from.get();
    long id = from.getLong();
    int nameLength = from.getShort();
    if (kind < 0 || kind >= KINDS.length || nameLength < 0 || nameLength > rest) {
      throw new IOException("not a frame");
    }
    byte[] name = new byte[nameLength];
    from.get(name);
    byte[] payload = new byte[rest - nameLength];
    from.get(payload);
    return new Frame(KINDS[kind], id, new String(name, StandardCharsets.UTF_8), payload);
  }
}
