package io.lifeboat.cluster.degradation.script;

import java.nio.charset.StandardCharsets;

/** Parsers count bytes of UTF-8, and editors count characters. */
final class SourceColumns {
  private SourceColumns() {}

  /** The column, counted from 1, that follows this many bytes of a line. */
  static int afterBytes(String line, int count) {
    byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
    int known = Math.clamp(count, 0, bytes.length);
    String before = new String(bytes, 0, known, StandardCharsets.UTF_8);
    return before.codePointCount(0, before.length()) + 1;
  }
}
