package io.lifeboat.console.cli.drill;

import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.files.OutputFormat;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.results.ScoreFormat;
import io.lifeboat.console.application.results.ScoreTable;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillResult;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.CsvOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.UserErrorPrinter;
import io.lifeboat.console.cli.recording.RecordingFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Scores the drill in a recording as the trainee saw it, or lists the scores of many. */
@Command(
    description = "${results.about}",
    exitCodeList = {"0:${results.exit-scored}", "3:${results.exit-not-scored}"},
    footer = "${results.footer}")
public final class ScoreCommand extends BaseCommand {
  @Parameters(paramLabel = "FILE", arity = "1..*", description = "${results.parameter-files}")
  private List<String> files = new ArrayList<>();

  @Option(names = "--format", paramLabel = "FORMAT", description = "${results.option-format}")
  private @Nullable ScoreFormat askedFormat;

  @Option(names = "--out", paramLabel = "FILE", description = "${results.option-out}")
  private @Nullable String out;

  @Option(names = "--report", paramLabel = "FILE", description = "${cli.option-score-report}")
  private @Nullable String reportName;

  @Mixin private final CsvOptions csv = new CsvOptions();

  public ScoreCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserErrorException {
    List<Path> paths = new ArrayList<>();
    for (String file : files) {
      paths.add(RecordingFile.find(file).orElse(PathArgument.of(file)));
    }
    if (paths.size() == 1
        && !Files.isDirectory(paths.getFirst())
        && askedFormat == null
        && out == null) {
      csv.separator(false);
      return scoreOne(files.getFirst(), paths.getFirst());
    }
    if (reportName != null) {
      throw new UserErrorException(ResultMsg.MISTAKE_REPORT);
    }
    return scoreAll(paths, out == null ? "-" : out);
  }

  private int scoreAll(List<Path> paths, String destination) throws UserErrorException {
    ScoreFormat format =
        askedFormat == null
            ? OutputFormat.ofFile(ScoreFormat.class, destination).orElse(ScoreFormat.TEXT)
            : askedFormat;
    CsvSeparator separator = csv.separator(format == ScoreFormat.CSV);
    ReportFile target = ReportFile.of(destination, format.kind(), paths, terminal);
    if (paths.stream().noneMatch(Files::exists)) {
      throw new UserErrorException(RecordingMsg.MISTAKE_NO_FILE, files.getFirst());
    }
    ScoreTable table;
    try {
      table = ScoreTable.read(paths);
    } catch (IOException e) {
      throw UserErrorException.cannotRead(String.join(" ", files), e);
    }
    target.finish(format.render(table, messages, separator), messages);
    if (format != ScoreFormat.TEXT || !destination.equals("-")) {
      table.notes(messages).forEach(note -> UserErrorPrinter.print(terminal, note));
    }
    return table.isComplete() ? ExitCode.HOLDS : ExitCode.NOT_KNOWN;
  }

  private int scoreOne(String file, Path path) throws UserErrorException {
    ReportFile report = ReportFile.of(reportName, OutputKind.JSON_REPORT, List.of(path), terminal);
    RecordedScore recorded = read(file, path);
    PrintWriter console = report.console();
    HistoryDamagedException.Damage damage = recorded.damage();
    if (damage != null) {
      console.println(
          messages.get(
              ResultMsg.SCORE_DAMAGED,
              file,
              damage.line(),
              damage.column(),
              Phrases.toText(damage.phrase())));
    }
    DrillResult result = recorded.result().orElse(null);
    if (result == null) {
      boolean isVoid = recorded.reducer().progress() != null;
      UserErrorPrinter.print(
          terminal, messages.get(isVoid ? DrillMsg.END_NO_FAULT : CliMsg.SCORE_NO_DRILL, file));
      return ExitCode.NOT_KNOWN;
    }
    new DebriefPrinter(
            console,
            messages
                .forEngine(recorded.reducer().actualState().run().engine())
                .forSystem(recorded.reducer().actualState().system()))
        .printScore(
            Debrief.of(recorded.reducer(), Objects.requireNonNull(recorded.reducer().progress())));
    if (result.missing() > 0) {
      console.println(messages.get(CliMsg.SCORE_MISSING, result.missing()));
    }
    if (recorded.thinned()) {
      console.println(messages.get(CliMsg.SCORE_THINNED));
    }
    report.finish(
        JsonMappers.INDENTED.writeValueAsString(result.toFields(messages)) + "\n", messages);
    return result.isComplete() ? ExitCode.HOLDS : ExitCode.NOT_KNOWN;
  }

  private RecordedScore read(String file, Path path) throws UserErrorException {
    try {
      return RecordedScore.of(path);
    } catch (IOException e) {
      throw UserErrorException.cannotRead(file, e);
    }
  }
}
