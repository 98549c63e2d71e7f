package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.console.application.text.ExplanationKey;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the explanations of outcomes, faults and repairs into the user's language. */
public final class Explanations {
  private static final Pattern COUNT =
      Pattern.compile("(\\d{1,18})(?: messages?)? (lost|delayed|held|doubled|reordered)");
  private static final Pattern COUNTS = Pattern.compile(COUNT + "(?:, " + COUNT + ")*");
  private static final Map<String, FactsMsg> COUNTED =
      Map.of(
          "lost", FactsMsg.DISTURBED_LOST,
          "delayed", FactsMsg.DISTURBED_DELAYED,
          "held", FactsMsg.DISTURBED_HELD,
          "doubled", FactsMsg.DISTURBED_DOUBLED,
          "reordered", FactsMsg.DISTURBED_REORDERED);

  /** The explanations whose only number is a time in milliseconds. */
  private static final Set<Explanation> TIMED =
      Set.of(
          Explanation.NO_ANSWER_IN_MS,
          Explanation.NOT_VOTING_YET,
          Explanation.OTHERS_BEHIND,
          Explanation.NOT_CAUGHT_UP);

  private Explanations() {}

  /**
   * Part of a sentence: a {@link Text}, or the original words without a full stop when they are an
   * error or a user's text.
   */
  public static Object of(String words) {
    if (words.isEmpty()) {
      return words;
    }
    if (COUNTS.matcher(words).matches()) {
      return disturbed(words);
    }
    Optional<Explanation.Found> found = Explanation.find(words);
    if (found.isPresent()) {
      return text(found.get());
    }
    return words.endsWith(".") ? words.substring(0, words.length() - 1) : words;
  }

  private static Text text(Explanation.Found found) {
    List<Object> arguments =
        found.arguments().stream().map(each -> argument(found.explanation(), each)).toList();
    return new Text(new ExplanationKey(found.explanation()), arguments);
  }

  private static Object argument(Explanation of, Object argument) {
    if (TIMED.contains(of) && argument instanceof Number ms) {
      return Duration.ofMillis(ms.longValue());
    }
    return argument instanceof Explanation.Found found ? text(found) : argument;
  }

  /** "12 messages delayed, 3 lost". */
  private static Text disturbed(String words) {
    List<Text> counts = new ArrayList<>();
    Matcher count = COUNT.matcher(words);
    while (count.find()) {
      FactsMsg what = COUNTED.get(count.group(2));
      if (what != null) {
        counts.add(Text.of(what, Long.parseLong(count.group(1))));
      }
    }
    return Text.of(FactsMsg.DISTURBED, counts);
  }
}
