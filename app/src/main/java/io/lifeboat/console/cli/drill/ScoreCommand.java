package io.lifeboat.console.cli.drill;

import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.training.drill.DrillFormatter;
import io.lifeboat.console.application.training.drill.DrillReducer;
import io.lifeboat.console.application.training.drill.DrillScore;
import io.lifeboat.console.application.training.drill.RecordedScore;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.Columns;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.JsonOutput;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.UserErrorPrinter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Scores the drill in a recording. The result is the score that the trainee was shown. */
@Command(
    description = "${cli.score-about}",
    exitCodeList = {
      "0:${cli.exit-scored}",
      "2:${cli.exit-usage}",
      "3:${cli.exit-not-scored}",
      "4:${cli.exit-unexpected}"
    },
    footer = "${cli.score-footer}")
public final class ScoreCommand extends BaseCommand {
  private static final double MICROS_PER_SECOND = 1e6;

  @Parameters(paramLabel = "FILE", description = "${cli.parameter-recording}")
  private String file = "";

  @Option(names = "--report", paramLabel = "FILE", description = "${cli.option-score-report}")
  private @Nullable String reportName;

  public ScoreCommand(CommandContext context) {
    super(context);
  }

  /** The JSON report. Times are in seconds, or null for events that did not happen. */
  record Report(
      String drill,
      String seed,
      int points,
      int of,
      int percent,
      @Nullable String end,
      @Nullable Double acknowledgeSeconds,
      @Nullable Double diagnoseSeconds,
      @Nullable Double restoreSeconds,
      double unservedSeconds,
      long factsMissing,
      List<Line> lines) {
    Report {
      lines = List.copyOf(lines);
    }
  }

  /** One line of the score, with its reason. */
  record Line(String kind, String subject, int points, int of, String why) {}

  @Override
  protected int run() throws UserErrorException {
    Path path = PathArgument.find(file, List.of(Recordings.SUFFIX)).orElse(PathArgument.of(file));
    ReportFile report = ReportFile.of(reportName, OutputKind.JSON_REPORT, List.of(path), terminal);
    RecordedScore recorded = read(file, path);
    PrintWriter console = report.console();
    HistoryDamagedException.Damage damage = recorded.damage();
    if (damage != null) {
      console.println(
          messages.get(
              CliMsg.SCORE_DAMAGED,
              file,
              damage.line(),
              damage.column(),
              Phrases.toText(damage.phrase())));
    }
    DrillReducer.DrillProgress course = recorded.course();
    DrillScore score = recorded.score().orElse(null);
    if (course == null || score == null) {
      UserErrorPrinter.print(terminal, messages.get(CliMsg.SCORE_NO_DRILL, file));
      return ExitCode.NOT_KNOWN;
    }
    print(console, course, score);
    long missing = score.missing() + recorded.noted();
    if (missing > 0) {
      console.println(messages.get(CliMsg.SCORE_MISSING, missing));
    }
    if (recorded.thinned()) {
      console.println(messages.get(CliMsg.SCORE_THINNED));
    }
    report.finish(JsonOutput.of(toReport(score, missing)) + "\n", messages);
    return score.end() == null || missing > 0 || recorded.thinned()
        ? ExitCode.NOT_KNOWN
        : ExitCode.HOLDS;
  }

  private RecordedScore read(String file, Path path) throws UserErrorException {
    try {
      return RecordedScore.of(path);
    } catch (IOException e) {
      UserErrorException mistake =
          new UserErrorException(CliMsg.MISTAKE_CANNOT_BE_READ, file, UserErrorPrinter.reason(e));
      mistake.initCause(e);
      throw mistake;
    }
  }

  private void print(PrintWriter console, DrillReducer.DrillProgress course, DrillScore score) {
    console.println(
        messages.get(
            CliMsg.SCORE_HEAD,
            PlainLine.of(course.drill().title().in(messages.language())),
            score.drill(),
            String.valueOf(score.seed())));
    console.println(messages.format(DrillFormatter.endReason(score.end())));
    console.println();
    List<List<String>> rows = new ArrayList<>();
    for (DrillScore.Line line : score.lines()) {
      String of = line.of() == 0 ? "" : messages.get(CliMsg.SCORE_OF, line.of());
      rows.add(List.of(messages.format(DrillFormatter.lineTitle(line)), points(line), of));
    }
    rows.add(
        List.of(
            messages.get(CliMsg.SCORE_TOTAL),
            String.valueOf(score.points()),
            messages.get(CliMsg.SCORE_OF, score.of())));
    List<String> table = Columns.formatTable(rows);
    for (int i = 0; i < score.lines().size(); i++) {
      console.println(table.get(i) + "   " + messages.format(score.lines().get(i).why()));
    }
    console.println(table.getLast() + "   " + messages.get(CliMsg.SCORE_PERCENT, score.percent()));
    console.println();
    DrillFormatter.times(score.times())
        .forEach(line -> console.println("  " + messages.format(line)));
  }

  private static String points(DrillScore.Line line) {
    return line.points() > 0 ? "+" + line.points() : String.valueOf(line.points());
  }

  private Report toReport(DrillScore score, long missing) {
    return new Report(
        score.drill(),
        String.valueOf(score.seed()),
        score.points(),
        score.of(),
        score.percent(),
        score.end() == null ? null : score.end().name().toLowerCase(java.util.Locale.ROOT),
        seconds(score.times().acknowledgeMicros()),
        seconds(score.times().diagnoseMicros()),
        seconds(score.times().restoreMicros()),
        score.times().unservedMicros() / MICROS_PER_SECOND,
        missing,
        score.lines().stream()
            .map(
                line ->
                    new Line(
                        line.kind().name().toLowerCase(java.util.Locale.ROOT).replace('_', '-'),
                        line.subject(),
                        line.points(),
                        line.of(),
                        messages.format(line.why())))
            .toList());
  }

  private static @Nullable Double seconds(@Nullable Long micros) {
    return micros == null ? null : (Double) (micros / MICROS_PER_SECOND);
  }
}
