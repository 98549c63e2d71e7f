package io.lifeboat.cluster.history.migration;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.text.JsonMappers;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Explanations. Outcomes and some facts held an English sentence, at first without its code. No
 * other code parses our own English.
 */
final class Version1Sentences {
  /** The field with the sentence, by the kind of fact. */
  private static final Map<String, String> FIELDS =
      ImmutableMap.of(
          "node-start-refused", "reason",
          "node-died", "reason",
          "node-quarantined", "reason",
          "repair-changed", "detail",
          "fault-changed", "evidence");

  /** Sentences with user values, which can look like anything, and those that enclose any other. */
  private static final List<String> MATCHED_FIRST =
      List.of("MAY_BE_BEHIND", "READ_VALUE", "PARTLY_DONE", "DID_BOTH", "ADDED_LATER");

  /** Group 1 is the index of the argument, group 2 the sign of its type. */
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)([#*?]?)}");

  private static final Pattern NAME_SEPARATOR = Pattern.compile(", | and ");
  private static final Pattern COUNT =
      Pattern.compile("(\\d{1,18})(?: messages?)? (lost|delayed|held|doubled|reordered)");
  private static final Pattern COUNTS =
      Pattern.compile("(?=\\d+ message)" + COUNT + "(?:, " + COUNT + ")*");

  private Version1Sentences() {}

  /** Compiled on first use, because most recordings have codes. */
  private static final class Forms {
    /** Longer sentences come first, because they are less likely to match by accident. */
    static final List<Form> ALL =
        Version1.read("sentences.json")
            .propertyStream()
            .map(each -> Form.of(each.getKey(), each.getValue().stringValue()))
            .sorted(Comparator.comparingInt(Form::rank).thenComparingInt(form -> -form.letters))
            .toList();
  }

  private record Form(
      String code,
      Pattern pattern,
      List<MatchResult> placeholders,
      String longestLiteral,
      int letters) {
    static Form of(String code, String sentence) {
      List<MatchResult> placeholders = PLACEHOLDER.matcher(sentence).results().toList();
      List<String> literals = List.of(PLACEHOLDER.split(sentence, -1));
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

    private static String group(String code, MatchResult placeholder) {
      return switch (placeholder.group(2)) {
        case "#" -> "(\\d{1,18})";
        case "*" -> "(n\\d(?:(?:, | and )n\\d)*)";
        case "?" -> "(.+)";
        default -> code.equals("READ_VALUE") ? "(.*)" : "(.+?)";
      };
    }

    int rank() {
      return MATCHED_FIRST.contains(code) ? MATCHED_FIRST.indexOf(code) : Integer.MAX_VALUE;
    }

    Object toExplanation(Matcher match) {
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
      return coded(code, arguments);
    }
  }

  static void upgrade(ObjectNode fact) {
    String field = FIELDS.get(fact.path("kind").asString(""));
    if (field != null) {
      replaceSentence(fact, field);
    } else if (fact.path("outcome") instanceof ObjectNode outcome) {
      replaceSentence(outcome, "detail");
    }
  }

  private static void replaceSentence(ObjectNode holder, String field) {
    String sentence = holder.path(field).stringValue("");
    holder.remove(field);
    if (!holder.hasNonNull("explanation")) {
      holder.set("explanation", JsonMappers.ONE_LINE.valueToTree(parse(sentence)));
    }
  }

  /** The explanation of a sentence, or the sentence itself when it is not one of ours. */
  private static Object parse(String sentence) {
    if (sentence.isEmpty()) {
      return sentence;
    }
    if (COUNTS.matcher(sentence).matches()) {
      return coded(
          "MESSAGES_DISTURBED",
          COUNT.matcher(sentence).results().map(Version1Sentences::count).toList());
    }
    for (Form form : Forms.ALL) {
      // The search for the literal is much faster than the pattern.
      if (sentence.contains(form.longestLiteral)) {
        Matcher match = form.pattern.matcher(sentence);
        if (match.matches()) {
          return form.toExplanation(match);
        }
      }
    }
    return sentence;
  }

  private static Object count(MatchResult match) {
    return coded(
        "COUNT_" + match.group(2).toUpperCase(Locale.ROOT), Long.parseLong(match.group(1)));
  }

  private static Object coded(String code, Object... arguments) {
    return ImmutableMap.of("code", code, "arguments", arguments);
  }
}
