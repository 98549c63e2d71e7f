package io.lifeboat.cluster.text;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Shortens a text to its start and a hash, so that only equal texts get the same form. */
public final class HashedPrefix {
  private static final int HASH_BYTES = 8;

  private HashedPrefix() {}

  /** Keeps this many characters of a longer text. Never splits a surrogate pair. */
  public static String of(String text, int chars) {
    byte[] digest = Hashing.sha256().hashString(text, StandardCharsets.UTF_8).asBytes();
    return text.substring(0, Character.isHighSurrogate(text.charAt(chars - 1)) ? chars - 1 : chars)
        + "…"
        + HexFormat.of().formatHex(digest, 0, HASH_BYTES);
  }
}
