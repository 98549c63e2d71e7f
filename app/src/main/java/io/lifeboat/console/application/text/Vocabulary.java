package io.lifeboat.console.application.text;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.scenario.SystemFormat;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The words of one algorithm, from the bundle {@code vocabulary-ALGORITHM}. In a message, {@code
 * [[term]]} stands for such a word, and {@code [[raft:TEXT]]} for text that only Raft shows. Where
 * the meaning differs, the vocabulary has the whole message under {@code bundle.key}. A second
 * engine of the algorithm has such messages in a further bundle. {@code [[checkout:TEXT]]} stands
 * for the system's name of that request, or else for the text. After a bar, a form with {@code %}
 * for the name may follow.
 */
record Vocabulary(
    Algorithm algorithm,
    ResourceBundle words,
    ResourceBundle ofEngine,
    Map<String, String> requests) {
  private static final Pattern REFERENCE = Pattern.compile("\\[\\[([\\w-]+)(?::(.*?))?]]");

  static String bundleOf(Algorithm algorithm) {
    return "vocabulary-" + algorithm.word();
  }

  static String bundleOf(EngineKind engine) {
    return engine.isImplied() ? bundleOf(engine.algorithm()) : "vocabulary-" + engine.word();
  }

  /** The pattern of a message for this algorithm, given the pattern that all algorithms share. */
  String pattern(MessageKey key, String shared) {
    String own = key.bundle() + "." + key.key();
    if (ofEngine.containsKey(own)) {
      return ofEngine.getString(own);
    }
    return words.containsKey(own)
        ? words.getString(own)
        : REFERENCE.matcher(shared).replaceAll(each -> Matcher.quoteReplacement(resolve(each)));
  }

  private String resolve(MatchResult reference) {
    String name = reference.group(1);
    String text = reference.group(2);
    if (text == null) {
      return words.getString(name);
    }
    if (SystemFormat.REQUESTS.contains(name)) {
      List<String> forms = List.of(text.split("\\|", 2));
      String own = forms.size() == 1 ? "%" : forms.getLast();
      return requests.containsKey(name)
          ? own.replace("%", quote(requests.get(name)))
          : forms.getFirst();
    }
    return name.equals(algorithm.word()) ? text : "";
  }

  /** A user's name is text in a pattern, whatever characters it has. */
  private static String quote(String name) {
    return name.replace("'", "''").replaceAll("[{}]['{}]*", "'$0'");
  }
}
