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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes a table of scores as data, with stable English names. */
final class ScoreData {
  private static final int VERSION = 1;
  private static final long MICROS_PER_SECOND = 1_000_000;

  private static final List<String> COLUMNS =
      List.of(
          "name",
          "drill",
          "title",
          "date",
          "seed",
          "points",
          "of",
          "percent",
          "seconds",
          "hints",
          "end",
          "gaps",
          "team",
          "file",
          "passed",
          "case",
          "firstAttempt",
          "casesPassed",
          "casesTried");

  /** Excel rounds longer numbers. */
  private static final int MAX_DIGITS = 15;

  private ScoreData() {}

  static String toJson(ScoreTable table, Messages messages) {
    Readiness readiness = new Readiness(table.attempts());
    List<Object> attempts = new ArrayList<>();
    for (Attempt attempt : table.attempts()) {
      Map<String, @Nullable Object> fields = attempt.result().toFields(messages);
      fields.put("file", attempt.file());
      fields.put("case", attempt.caseId());
      fields.put("paused", attempt.wasPaused());
      fields.put("firstAttempt", kebabCase(readiness.verdictOn(attempt)));
      attempts.add(fields);
    }
    List<Problem> problems =
        table.problems().stream().map(each -> Problem.of(each, messages)).toList();
    List<Person> people =
        readiness.people().stream().map(own -> Person.of(own.getFirst(), readiness)).toList();
    Document document =
        new Document(VERSION, attempts, problems, table.withoutDrill(), table.otherFiles(), people);
    return JsonMappers.INDENTED.writeValueAsString(document) + "\n";
  }

  record Document(
      int lifeboatScores,
      List<Object> attempts,
      List<Problem> problems,
      int withoutDrill,
      List<String> otherFiles,
      List<Person> people) {}

  /** The ids of the cases of a person or a team, by how the first attempt went. */
  record Person(
      List<String> trainees,
      boolean team,
      List<String> tried,
      List<String> passed,
      List<String> notKnown) {
    static Person of(Attempt any, Readiness readiness) {
      Cases cases = readiness.casesOf(any).orElseThrow();
      return new Person(
          any.score().attendance().trainees(),
          any.score().attendance().isTeam(),
          List.copyOf(cases.verdicts().keySet()),
          cases.with(FirstAttempt.PASSED),
          cases.with(FirstAttempt.NOT_KNOWN));
    }
  }

  record Problem(String file, String kind, String text) {
    static Problem of(FileProblem problem, Messages messages) {
      String kind = kebabCase(problem.kind());
      return new Problem(problem.file(), kind, messages.format(problem.text()));
    }
  }

  static String toCsv(ScoreTable table, Messages messages, CsvSeparator separator) {
    Readiness readiness = new Readiness(table.attempts());
    CsvWriter csv = new CsvWriter(separator);
    csv.addRow(COLUMNS.stream().map(Unquoted::new).toArray());
    for (Attempt attempt : table.attempts()) {
      DrillResult result = attempt.result();
      DrillScore score = attempt.score();
      String seed = String.valueOf(score.seed());
      Optional<Cases> cases = readiness.casesOf(attempt);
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
          score.passed(),
          CsvWriter.asText(attempt.caseId()),
          new Unquoted(kebabCase(readiness.verdictOn(attempt))),
          new Unquoted(cases.map(own -> String.valueOf(own.passed())).orElse("")),
          new Unquoted(cases.map(own -> String.valueOf(own.tried())).orElse("")));
    }
    return CsvWriter.BYTE_ORDER_MARK + csv;
  }
}
