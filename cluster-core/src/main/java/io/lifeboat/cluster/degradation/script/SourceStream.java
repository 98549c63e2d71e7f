package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.model.PolicySource;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.luaj.vm2.LuaError;

/**
 * A source for LuaJ's compiler, which treats the end of a file as white space: after {@code \z} in
 * a string it would search for the end of the string forever. This stream throws when the compiler
 * keeps reading.
 */
final class SourceStream extends InputStream {
  private static final int MAX_READS_AT_END = 1_000;

  private final byte[] bytes;
  private final String chunk;
  private int position;
  private int line = 1;
  private int readsAtEnd;

  /**
   * @param chunk the name of the source in the compiler's messages
   */
  SourceStream(PolicySource source, String chunk) {
    this.bytes = source.text().getBytes(StandardCharsets.UTF_8);
    this.chunk = chunk;
  }

  /** The text that the compiler has dealt with. It reads one byte ahead. */
  String consumedText() {
    int consumed = readsAtEnd > 0 ? position : Math.max(0, position - 1);
    return new String(bytes, 0, consumed, StandardCharsets.UTF_8);
  }

  @Override
  public int read() {
    if (position < bytes.length) {
      int read = bytes[position++] & 0xFF;
      if (read == '\n') {
        line++;
      }
      return read;
    }
    if (++readsAtEnd > MAX_READS_AT_END) {
      throw new LuaError(chunk + ":" + line + ": unfinished string");
    }
    return -1;
  }

  /** Reads single bytes, as the compiler does. */
  @Override
  public int read(byte[] into, int from, int length) {
    if (length == 0) {
      return 0;
    }
    int read = read();
    if (read < 0) {
      return -1;
    }
    into[from] = (byte) read;
    return 1;
  }
}
