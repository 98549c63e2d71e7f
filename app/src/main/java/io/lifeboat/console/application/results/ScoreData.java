package io.lifeboat.console.application.results;

import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.TextEscaper;
import io.lifeboat.console.application.training.drill.DrillResult;
import io.lifeboat.console.application.training.drill.DrillScore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a table of scores as data, with stable English names. */
final class ScoreData {
  private static final int VERSION = 1;
  private static final long MICROS_PER_SECOND = 1_000_000;

  private static final List<String> COLUMNS =
      List.of(
          "name", "drill", "title", "date", "seed", "points", "of", "percent", "seconds", "hints",
          "end", "gaps", "team", "file", "passed");

  /** Excel rounds longer numbers. */
  private static final int MOST_DIGITS = 15;

  private ScoreData() {}

  static String toJson(ScoreTable table, Messages messages) {
    List<Object> attempts = new ArrayList<>();
    for (Attempt attempt : table.attempts()) {
      Map<String, @Nullable Object> fields = attempt.result().toFields(messages);
      fields.put("file", attempt.file());
      attempts.add(fields);
    }
    List<Problem> problems =
        table.problems().stream().map(each -> Problem.of(each, messages)).toList();
    Document document =
        new Document(VERSION, attempts, problems, table.withoutDrill(), table.otherFiles());
    return JsonMappers.INDENTED.writeValueAsString(document) + "\n";
  }

  record Document(
      int lifeboatScores,
      List<Object> attempts,
      List<Problem> problems,
      int withoutDrill,
      List<String> otherFiles) {}

  record Problem(String file, String kind, String text) {
    static Problem of(FileProblem problem, Messages messages) {
      String kind = problem.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
      return new Problem(problem.file(), kind, messages.format(problem.text()));
    }
  }

  static String toCsv(ScoreTable table, Messages messages, CsvSeparator separator) {
    // Excel needs the byte order mark to recognise UTF-8.
    StringBuilder out = new StringBuilder("\uFEFF").append(separator.row(COLUMNS.stream()));
    for (Attempt attempt : table.attempts()) {
      DrillResult result = attempt.result();
      DrillScore score = attempt.score();
      String seed = String.valueOf(score.seed());
      Stream<Object> cells =
          Stream.of(
              text(attempt.names()),
              text(score.drill()),
              text(attempt.title(messages)),
              result.date(),
              seed.length() > MOST_DIGITS ? text(seed) : seed,
              score.points(),
              score.of(),
              score.percent(),
              result.durationMicros() / MICROS_PER_SECOND,
              result.hints(),
              score.end() == null ? "unfinished" : score.end().name().toLowerCase(Locale.ROOT),
              result.hasGaps(),
              score.attendance().isTeam(),
              TextEscaper.csv(attempt.file()),
              score.passed());
      out.append(separator.row(cells));
    }
    return out.toString();
  }

  /** Excel would turn "=1+1" into a formula, "007" into 7 and "1-2" into a date, even in quotes. */
  private static String text(String value) {
    String line = PlainLine.of(value);
    return TextEscaper.csv(
        line.isEmpty() || Character.isLetter(line.codePointAt(0)) ? line : "'" + line);
  }
}
