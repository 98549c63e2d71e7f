package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.text.KeywordMatcher;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The built-in policies, each in both script languages with the same behaviour. */
public final class BuiltInPolicies {
  /** Their names, starting with the one that refuses most requests. */
  public static final List<String> NAMES =
      List.of("conservative", "availability-first", "cost-first");

  private static final String FOLDER = "/io/lifeboat/assets/policies/";

  private BuiltInPolicies() {}

  /** One of the {@link #NAMES} in a language. */
  public static PolicySource source(String name, PolicyLanguage language) {
    String file = name + language.suffix();
    try (InputStream in = BuiltInPolicies.class.getResourceAsStream(FOLDER + file)) {
      byte[] text = Objects.requireNonNull(in, file).readAllBytes();
      return PolicySource.of(name, language, new String(text, StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(file, e);
    }
  }

  /**
   * The policy with this file name, such as {@code conservative.py}; without an extension, in Lua.
   */
  public static Optional<PolicySource> find(String asked) {
    String typed = asked.strip();
    Optional<PolicyLanguage> told = PolicyLanguage.ofFile(typed);
    String name =
        typed.substring(0, typed.length() - told.map(each -> each.suffix().length()).orElse(0));
    return KeywordMatcher.find(name, NAMES)
        .map(known -> source(known, told.orElse(PolicyLanguage.LUA)));
  }
}
