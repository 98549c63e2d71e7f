package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The text of a policy in the editor, which may be invalid.
 *
 * @param name the name without the extension, 1 to 64 characters
 */
public record Draft(String name, PolicyLanguage language, String text) {
  private static final int SHORT_HASH = 8;

  /** Cached, because it is needed many times a second. */
  private static final Map<String, Draft> SHIPPED = new ConcurrentHashMap<>();

  /** The draft of a source. */
  public static Draft of(PolicySource source) {
    return new Draft(source.name(), source.language(), source.text());
  }

  /** One of {@link BuiltInPolicies#NAMES}. */
  public static Draft builtIn(String name, PolicyLanguage language) {
    return SHIPPED.computeIfAbsent(
        name + language.suffix(), file -> of(BuiltInPolicies.source(name, language)));
  }

  /** The shortest valid policy, which serves all requests in full. */
  public static Draft empty(PolicyLanguage language) {
    String text =
        switch (language) {
          case LUA -> "function decide(r, h)\n  return \"FULL\"\nend\n";
          case PYTHON -> "def decide(r, h):\n    return \"FULL\"\n";
        };
    return new Draft("policy", language, text);
  }

  public Draft withText(String next) {
    return new Draft(name, language, next);
  }

  public Draft withLanguage(PolicyLanguage next) {
    return new Draft(name, next, text);
  }

  /** The name with the file extension of its language. */
  public String fileName() {
    return name + language.suffix();
  }

  /** The source with its hash, as Raft replicates it. */
  public PolicySource source() {
    return PolicySource.of(name, language, text);
  }

  /** The first digits of the SHA-256 of the text. */
  public String shortHash() {
    return shortHash(source().sha256());
  }

  static String shortHash(String sha256) {
    return sha256.substring(0, Math.min(SHORT_HASH, sha256.length()));
  }
}
