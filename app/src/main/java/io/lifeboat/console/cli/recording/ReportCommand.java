package io.lifeboat.console.cli.recording;

import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.cluster.text.Words;
import io.lifeboat.console.application.recording.SideNotes;
import io.lifeboat.console.application.recording.report.ReportFormat;
import io.lifeboat.console.application.recording.report.RunReader;
import io.lifeboat.console.application.recording.report.RunReport;
import io.lifeboat.console.application.text.FileMistakes;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.Mistakes;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserMistakeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Creates a report from a recording. */
public final class ReportCommand {
  private static final String FORMAT = "--format";
  private static final String OUT = "--out";

  private final Grammar grammar;
  private final Terminal terminal;
  private final Messages messages;

  public ReportCommand(Grammar grammar, Terminal terminal, Messages messages) {
    this.grammar = grammar;
    this.terminal = terminal;
    this.messages = messages;
  }

  public CommandSpec command() {
    CommandSpec command = grammar.command("report", ReportMsg.ABOUT, this::run);
    grammar.parameter(command, "FILE", ReportMsg.PARAMETER_FILE);
    grammar.value(command, FORMAT, "FORMAT", ReportMsg.OPTION_FORMAT);
    grammar.value(command, OUT, "FILE", ReportMsg.OPTION_OUT);
    grammar.common(command);
    grammar.exitCodes(
        command,
        Map.entry(ExitCode.HOLDS, ReportMsg.EXIT_WHOLE),
        Map.entry(ExitCode.USAGE, CliMsg.EXIT_USAGE),
        Map.entry(ExitCode.NOT_KNOWN, ReportMsg.EXIT_DAMAGED),
        Map.entry(ExitCode.UNEXPECTED, CliMsg.EXIT_UNEXPECTED));
    grammar.footer(command, ReportMsg.EXAMPLES);
    return command;
  }

  private int run(ParseResult parsed) throws UserMistakeException {
    Grammar.language(parsed);
    String out = Grammar.text(parsed, OUT);
    ReportFormat format = format(Grammar.text(parsed, FORMAT), out == null ? "" : out);
    Path file = RecordingFile.require(parsed.matchedPositionalValue(0, ""));
    ReportFile target =
        ReportFile.of(out == null ? "-" : out, format.kind(), List.of(file), terminal);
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
            FileMistakes.of(PlainLine.start(damage.message()))));
    return ExitCode.NOT_KNOWN;
  }

  private static ReportFormat format(@Nullable String word, String out)
      throws UserMistakeException {
    if (word == null) {
      String name = out.strip().toLowerCase(Locale.ROOT);
      return Arrays.stream(ReportFormat.values())
          .filter(format -> name.endsWith(format.suffix()))
          .findFirst()
          .orElse(ReportFormat.HTML);
    }
    for (ReportFormat format : ReportFormat.values()) {
      if (format.name().toLowerCase(Locale.ROOT).equals(Words.plain(word))) {
        return format;
      }
    }
    String all =
        Arrays.stream(ReportFormat.values())
            .map(format -> format.name().toLowerCase(Locale.ROOT))
            .collect(Collectors.joining(", "));
    throw new UserMistakeException(CliMsg.MISTAKE_ONE_OF, FORMAT, all, word);
  }
}
