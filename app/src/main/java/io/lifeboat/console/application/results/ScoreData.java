package io.lifeboat.console.application.results;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.CsvWriter;
import io.lifeboat.console.application.text.CsvWriter.Unquoted;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.debrief.DrillResult;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
  private static final int MAX_DIGITS = 15;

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
      String kind = kebabCase(problem.kind());
      return new Problem(problem.file(), kind, messages.format(problem.text()));
    }
  }

  static String toCsv(ScoreTable table, Messages messages, CsvSeparator separator) {
    CsvWriter csv = new CsvWriter(separator);
    csv.addRow(COLUMNS.stream().map(Unquoted::new).toArray());
    for (Attempt attempt : table.attempts()) {
      DrillResult result = attempt.result();
      DrillScore score = attempt.score();
      String seed = String.valueOf(score.seed());
      csv.addRow(
          CsvWriter.asText(attempt.names()),
          CsvWriter.asText(score.drill()),
          CsvWriter.asText(attempt.title(messages)),
          new Unquoted(result.date()),
          seed.length() > MAX_DIGITS ? CsvWriter.asText(seed) : score.seed(),
          score.points(),
          score.of(),
          score.percent(),
          result.durationMicros() / MICROS_PER_SECOND,
          result.hints(),
          new Unquoted(
              score.end() == null ? "unfinished" : score.end().name().toLowerCase(Locale.ROOT)),
          result.hasGaps(),
          score.attendance().isTeam(),
          attempt.file(),
          score.passed());
    }
    return CsvWriter.BYTE_ORDER_MARK + csv;
  }
}
