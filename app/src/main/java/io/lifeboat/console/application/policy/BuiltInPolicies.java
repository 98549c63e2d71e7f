package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.files.BuiltInFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The built-in policies, each in both script languages with the same behaviour. */
public final class BuiltInPolicies {
  /** Their names, starting with the one that refuses most requests. */
  public static final List<String> NAMES =
      List.of("conservative", "availability-first", "cost-first");

  private BuiltInPolicies() {}

  /** One of the {@link #NAMES} in a language. */
  public static PolicySource source(String name, PolicyLanguage language) {
    byte[] text =
        BuiltInFile.read("policies", name + language.suffix(), (_, in) -> in.readAllBytes());
    return PolicySource.of(name, language, new String(text, StandardCharsets.UTF_8));
  }

  /**
   * The policy with this file name, such as {@code conservative.py}; without an extension, in Lua.
   */
  public static Optional<PolicySource> find(String requested) {
    String typed = requested.strip();
    Optional<PolicyLanguage> language = PolicyLanguage.ofFile(typed);
    String name =
        typed.substring(0, typed.length() - language.map(each -> each.suffix().length()).orElse(0));
    return KeywordMatcher.find(name, NAMES)
        .map(known -> source(known, language.orElse(PolicyLanguage.LUA)));
  }
}
