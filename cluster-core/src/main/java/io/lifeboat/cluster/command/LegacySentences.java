package io.lifeboat.cluster.command;

import io.lifeboat.cluster.text.Phrase;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the explanation from its English sentence. Released versions recorded only the sentence,
 * and programs written for them pass only the sentence. No other code parses our own English.
 */
public final class LegacySentences {
  /** Sentences with user values, which can look like anything, and those that enclose any other. */
  private static final List<Explanation> MATCHED_FIRST =
      List.of(
          Explanation.MAY_BE_BEHIND,
          Explanation.READ_VALUE,
          Explanation.PARTLY_DONE,
          Explanation.DID_BOTH,
          Explanation.ADDED_LATER);

  private static final Pattern NAME_SEPARATOR = Pattern.compile(", | and ");
  private static final Pattern COUNT =
      Pattern.compile("(\\d{1,18})(?: messages?)? (lost|delayed|held|doubled|reordered)");
  private static final Pattern COUNTS =
      Pattern.compile("(?=\\d+ message)" + COUNT + "(?:, " + COUNT + ")*");

  private LegacySentences() {}

  /** Compiled on first use, because a live cluster never needs them. */
  private static final class Forms {
    /** Longer sentences come first, because they are less likely to match by accident. */
    static final List<Form> ALL =
        Arrays.stream(Explanation.values())
            .map(Form::of)
            .sorted(Comparator.comparingInt(Form::rank).thenComparingInt(form -> -form.letters))
            .toList();
  }

  private record Form(
      Explanation code,
      Pattern pattern,
      List<MatchResult> placeholders,
      String longestLiteral,
      int letters) {
    static Form of(Explanation code) {
      List<MatchResult> placeholders =
          Phrase.PLACEHOLDER.matcher(code.english()).results().toList();
      List<String> literals = List.of(Phrase.PLACEHOLDER.split(code.english(), -1));
      StringBuilder regex = new StringBuilder(Pattern.quote(literals.getFirst()));
      for (int i = 0; i < placeholders.size(); i++) {
        regex.append(group(code, placeholders.get(i))).append(Pattern.quote(literals.get(i + 1)));
      }
      return new Form(
          code,
          Pattern.compile(regex.toString(), Pattern.DOTALL),
          placeholders,
          literals.stream().max(Comparator.comparingInt(String::length)).orElseThrow(),
          literals.stream().mapToInt(String::length).sum());
    }

    private static String group(Explanation code, MatchResult placeholder) {
      return switch (placeholder.group(2)) {
        case "#" -> "(\\d{1,18})";
        case "*" -> "(n\\d(?:(?:, | and )n\\d)*)";
        case "?" -> "(.+)";
        default -> code == Explanation.READ_VALUE ? "(.*)" : "(.+?)";
      };
    }

    int rank() {
      return MATCHED_FIRST.contains(code) ? MATCHED_FIRST.indexOf(code) : Integer.MAX_VALUE;
    }

    Phrase toPhrase(Matcher match) {
      Object[] arguments = new Object[placeholders.size()];
      for (int i = 0; i < arguments.length; i++) {
        String text = match.group(i + 1);
        arguments[Integer.parseInt(placeholders.get(i).group(1))] =
            switch (placeholders.get(i).group(2)) {
              case "#" -> Long.parseLong(text);
              case "*" -> List.of(NAME_SEPARATOR.split(text));
              case "?" -> parse(text);
              default -> text;
            };
      }
      return code.of(arguments);
    }
  }

  /** The explanation if it was given, else the one that the sentence came from. */
  public static Phrase orParse(@Nullable Phrase explanation, @Nullable String sentence) {
    if (explanation != null) {
      return explanation;
    }
    return sentence == null || sentence.isEmpty() ? Phrase.EMPTY : parse(sentence);
  }

  /** The explanation of a sentence; verbatim when it is not one of ours. */
  static Phrase parse(String sentence) {
    if (COUNTS.matcher(sentence).matches()) {
      return Explanation.MESSAGES_DISTURBED.of(
          COUNT.matcher(sentence).results().map(LegacySentences::count).toList());
    }
    for (Form form : Forms.ALL) {
      // The search for the literal is much faster than the pattern.
      if (sentence.contains(form.longestLiteral)) {
        Matcher match = form.pattern.matcher(sentence);
        if (match.matches()) {
          return form.toPhrase(match);
        }
      }
    }
    return Phrase.verbatim(sentence);
  }

  private static Phrase count(MatchResult match) {
    return Explanation.valueOf("COUNT_" + match.group(2).toUpperCase(Locale.ROOT))
        .of(Long.parseLong(match.group(1)));
  }
}
