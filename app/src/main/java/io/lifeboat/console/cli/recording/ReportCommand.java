package io.lifeboat.console.cli.recording;

import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.files.OutputFormat;
import io.lifeboat.console.application.recording.SideNotes;
import io.lifeboat.console.application.recording.report.ReportFormat;
import io.lifeboat.console.application.recording.report.RunReader;
import io.lifeboat.console.application.recording.report.RunReport;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.CsvOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.UserErrorPrinter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a report from a recording. */
@Command(
    description = "${report.about}",
    exitCodeList = {"0:${report.exit-whole}", "3:${report.exit-damaged}"},
    footer = "${report.examples}")
public final class ReportCommand extends BaseCommand {
  @Parameters(paramLabel = "FILE", description = "${report.parameter-file}")
  private String fileArgument = "";

  @Option(names = "--format", paramLabel = "FORMAT", description = "${report.option-format}")
  private @Nullable ReportFormat askedFormat;

  @Option(names = "--out", paramLabel = "FILE", description = "${report.option-out}")
  private String out = "-";

  @Mixin private final CsvOptions csv = new CsvOptions();

  public ReportCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserErrorException {
    ReportFormat format =
        askedFormat == null
            ? OutputFormat.ofFile(ReportFormat.class, out).orElse(ReportFormat.HTML)
            : askedFormat;
    CsvSeparator separator = csv.separator(format == ReportFormat.CSV);
    Path file = RecordingFile.require(fileArgument);
    ReportFile target = ReportFile.of(out, format.kind(), List.of(file), terminal);
    RunReport report;
    try {
      report = RunReader.read(file);
    } catch (IOException e) {
      throw UserErrorException.cannotRead(file, e);
    }
    target.finish(format.write(report, messages, separator), format.filePrefix(), messages);
    return reportOutcome(report, file);
  }

  /** Omissions are printed separately, because a table has no place for them. */
  private int reportOutcome(RunReport report, Path file) {
    Text notesProblem = report.sideNotes().problem();
    if (notesProblem != null) {
      String notes = String.valueOf(SideNotes.fileFor(file).getFileName());
      UserErrorPrinter.print(terminal, messages.get(ReportMsg.NOTES_NOT_READ, notes, notesProblem));
    }
    HistoryDamagedException.Damage damage = report.completeness().damage();
    if (damage == null) {
      return ExitCode.HOLDS;
    }
    UserErrorPrinter.print(
        terminal,
        messages.get(
            ReportMsg.DAMAGED,
            report.recording().name(),
            damage.line(),
            damage.column(),
            Phrases.toText(PlainLine.abbreviate(damage.phrase()))));
    return ExitCode.NOT_KNOWN;
  }
}
