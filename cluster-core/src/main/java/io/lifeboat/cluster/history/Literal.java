package io.lifeboat.cluster.history;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Fixed text in a line, compared eight bytes at a time. Most of a recording is such text. */
final class Literal {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  final int length;

  private final byte[] text;

  /** The first word of the text, and which of its bits belong to the text. */
  private final long head;

  private final long mask;

  /** The last word of the text, which may overlap the first. */
  private final long tail;

  Literal(String ascii) {
    length = ascii.length();
    text = Arrays.copyOf(ascii.getBytes(StandardCharsets.US_ASCII), Math.max(Long.BYTES, length));
    head = word(text, 0);
    mask = -1L >>> (Byte.SIZE * (text.length - length));
    tail = word(text, text.length - Long.BYTES);
  }

  /** Whether the text is at this position, and ends before the end of the line. */
  boolean isAt(byte[] bytes, int at, int end) {
    if (length > end - at) {
      return false;
    }
    if (Long.BYTES > bytes.length - at) {
      return Arrays.equals(bytes, at, at + length, text, 0, length);
    }
    if ((word(bytes, at) & mask) != head) {
      return false;
    }
    int last = length - Long.BYTES;
    for (int i = Long.BYTES; i < last; i += Long.BYTES) {
      if (word(bytes, at + i) != word(text, i)) {
        return false;
      }
    }
    return last <= 0 || word(bytes, at + last) == tail;
  }

  /** Eight bytes, the first one in the lowest bits. */
  static long word(byte[] bytes, int at) {
    return (long) WORDS.get(bytes, at);
  }
}
