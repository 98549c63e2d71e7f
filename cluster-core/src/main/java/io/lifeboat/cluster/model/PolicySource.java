package io.lifeboat.cluster.model;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;

/**
 * The source text of a policy. Raft replicates this text, never the results of a script.
 *
 * @param name the name in faults and histories, without the extension
 * @param text the whole source; the engine of its language checks it
 * @param sha256 the hash of the text in UTF-8, in hexadecimal
 */
public record PolicySource(String name, PolicyLanguage language, String text, String sha256) {
  /** A source must fit into one log entry, even in the smallest segments. */
  public static final int MAX_BYTES = 16 * 1024;

  private static final int MAX_NAME = 64;

  public PolicySource {
    if (name.isBlank() || name.length() > MAX_NAME) {
      throw new IllegalArgumentException("A policy's name has 1 to " + MAX_NAME + " characters");
    }
    if (!sha256.equals(hash(text))) {
      throw new IllegalArgumentException("The text of policy " + name + " is not that of its hash");
    }
  }

  /** Computes the hash of the text. */
  public static PolicySource of(String name, PolicyLanguage language, String text) {
    return new PolicySource(name, language, text, hash(text));
  }

  /** The name with the file extension of its language. */
  public String fileName() {
    return name + language.suffix();
  }

  /** A line of the text, counted from 1; empty when there is none. */
  public String line(int number) {
    return number < 1 ? "" : text.lines().skip(number - 1L).findFirst().orElse("");
  }

  private static String hash(String text) {
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
  }
}
