package io.lifeboat.console.cli.recording;

import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.recording.SideNotes;
import io.lifeboat.console.application.recording.report.ReportFormat;
import io.lifeboat.console.application.recording.report.RunReader;
import io.lifeboat.console.application.recording.report.RunReport;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Mistakes;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.UserMistakeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a report from a recording. */
@Command(
    description = "${report.about}",
    exitCodeList = {
      "0:${report.exit-whole}",
      "2:${cli.exit-usage}",
      "3:${report.exit-damaged}",
      "4:${cli.exit-unexpected}"
    },
    footer = "${report.examples}")
public final class ReportCommand extends BaseCommand {
  @Parameters(paramLabel = "FILE", description = "${report.parameter-file}")
  private String asked = "";

  @Option(names = "--format", paramLabel = "FORMAT", description = "${report.option-format}")
  private @Nullable ReportFormat askedFormat;

  @Option(names = "--out", paramLabel = "FILE", description = "${report.option-out}")
  private String out = "-";

  public ReportCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserMistakeException {
    ReportFormat format = askedFormat == null ? formatBySuffix() : askedFormat;
    Path file = RecordingFile.require(asked);
    ReportFile target = ReportFile.of(out, format.kind(), List.of(file), terminal);
    RunReport report;
    try {
      report = RunReader.read(file);
    } catch (IOException e) {
      UserMistakeException mistake =
          new UserMistakeException(CliMsg.MISTAKE_CANNOT_BE_READ, file, Mistakes.reason(e));
      mistake.initCause(e);
      throw mistake;
    }
    target.finish(format.write(report, messages), format.fileMark(), messages);
    return judged(report, file);
  }

  /** Omissions are printed separately, because a table has no place for them. */
  private int judged(RunReport report, Path file) {
    Text notesProblem = report.notesProblem();
    if (notesProblem != null) {
      String notes = String.valueOf(SideNotes.beside(file).getFileName());
      Mistakes.print(terminal, messages.get(ReportMsg.NOTES_NOT_READ, notes, notesProblem));
    }
    HistoryDamagedException.Damage damage = report.damage();
    if (damage == null) {
      return ExitCode.HOLDS;
    }
    Mistakes.print(
        terminal,
        messages.get(
            ReportMsg.DAMAGED,
            report.name(),
            damage.line(),
            damage.column(),
            Phrases.toText(PlainLine.start(damage.phrase()))));
    return ExitCode.NOT_KNOWN;
  }

  private ReportFormat formatBySuffix() {
    String name = out.strip().toLowerCase(Locale.ROOT);
    return Arrays.stream(ReportFormat.values())
        .filter(format -> name.endsWith(format.suffix()))
        .findFirst()
        .orElse(ReportFormat.HTML);
  }
}
