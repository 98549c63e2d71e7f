package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An audience learns from a result that it has predicted, so each question precedes its fault. */
class AudienceQuestionsTest {
  private static final Pattern QUESTION_MARK = Pattern.compile("[?？]");
  private static final Pattern ENDS_WITH_QUESTION = Pattern.compile("[^?？]*[?？]");
  private static final Pattern ASKS = Pattern.compile("(?i)[?？]|\\bask\\b|提问|问问|问听众");
  private static final Pattern INVITES =
      Pattern.compile("(?i)let the audience|collect some guesses|show of hands|[让请].{0,2}听众");

  /** A question from the audience, for which the notes prepare the speaker. */
  private static final Pattern OFTEN_ASKED = Pattern.compile("(Often asked:|常见问题：)[^?？]*[?？]");

  /** At a booth, a visitor needs this long to read a question and to guess. */
  private static final long THINKING_MS = 10_000;

  private static final String KILL =
      "{'say': 'It dies.', 'do': [{'do': 'kill', 'target': 'leader'}]}";

  @Test
  void shippedQuestionsAreOnStageOneClickBeforeTheirFault() {
    Stream.of(
            BuiltInDemos.all().stream(),
            BuiltInIncidents.all().stream().map(Incident::demo),
            Stream.of(ShowMe.values()).map(ShowMe::demo))
        .flatMap(demos -> demos)
        .forEach(demo -> assertThat(mistakesOf(demo)).as(demo.title().english()).isEmpty());
  }

  @Test
  void everyShippedDemoAsksAQuestion() {
    assertThat(BuiltInDemos.all())
        .allSatisfy(demo -> assertThat(demo.parts()).anyMatch(AudienceQuestionsTest::isQuestion));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'say': 'A.', 'notes': 'Ask who will win.'}, KILL           | 1 asks in its notes
          {'say': 'A.', 'notes': '谁会获胜？'}, KILL                    | 1 asks in its notes
          {'say': 'A.', 'notes': 'Let the audience guess.'}, KILL     | 1 asks in its notes
          {'say': 'Who wins? The fastest.'}, KILL                     | 1 does not end with its question
          {'say': {'en': 'Who wins?', 'zh': '选举。'}}, KILL            | 1 does not end with its question
          {'say': 'Who wins?', 'do': [{'do': 'overload'}]}, KILL      | 1 shows a result
          {'say': 'How many?', 'figure': 'nodes'}, KILL               | 1 shows a result
          {'say': 'Who wins?', 'restMs': 2000}, KILL                  | 1 leaves no time to guess
          {'say': 'Who wins?'}, {'say': 'A.'}, KILL                   | 1 is not followed by its fault
          KILL, {'say': 'Who wins?'}                                  | 2 is not followed by its fault
          KILL, {'say': 'Who?'}, {'say': 'A.', 'do': [{'do': 'heal-all'}]} | 2 is not followed by its fault
          """)
  void findsMisplacedQuestion(String parts, String mistake) {
    String file = "{'title': 'T', 'parts': [" + parts.replace("KILL", KILL) + "]}";

    assertThat(mistakesOf(SampleDemo.parse(file.replace('\'', '"')))).containsExactly(mistake);
  }

  private static List<String> mistakesOf(Demo demo) {
    List<String> mistakes = new ArrayList<>();
    for (int number = 1; number <= demo.parts().size(); number++) {
      Demo.Part part = demo.part(number);
      if (asksInNotes(part)) {
        mistakes.add(number + " asks in its notes");
      }
      if (!isQuestion(part)) {
        continue;
      }
      if (!both(part.say()).allMatch(ENDS_WITH_QUESTION.asMatchPredicate())) {
        mistakes.add(number + " does not end with its question");
      }
      if (!part.steps().isEmpty() || part.figure() != null || part.again() != null) {
        mistakes.add(number + " shows a result");
      }
      if (part.restMs() < THINKING_MS) {
        mistakes.add(number + " leaves no time to guess");
      }
      if (number == demo.parts().size()
          || demo.part(number + 1).steps().stream().noneMatch(AudienceQuestionsTest::answers)) {
        mistakes.add(number + " is not followed by its fault");
      }
    }
    return mistakes;
  }

  private static boolean isQuestion(Demo.Part part) {
    return both(part.say()).anyMatch(QUESTION_MARK.asPredicate());
  }

  private static boolean asksInNotes(Demo.Part part) {
    return Stream.ofNullable(part.notes())
        .flatMap(AudienceQuestionsTest::both)
        .map(notes -> OFTEN_ASKED.matcher(notes).replaceAll(""))
        .anyMatch(notes ->
            ASKS.matcher(notes).find() || (!isQuestion(part) && INVITES.matcher(notes).find()));
  }

  /** A fault answers a prediction, and a switch answers a choice. */
  private static boolean answers(Step step) {
    return PlayedDemo.isFault(step.action()) || step.word().equals("force-switch");
  }

  private static Stream<String> both(BilingualText text) {
    return Stream.of(text.english(), text.chinese());
  }
}
