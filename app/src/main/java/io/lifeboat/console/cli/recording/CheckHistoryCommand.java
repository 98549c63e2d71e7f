package io.lifeboat.console.cli.recording;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityResult;
import io.lifeboat.cluster.checker.linearizability.ReachedLimit;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.recording.linearizability.CheckedHistory;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout;
import io.lifeboat.console.application.recording.linearizability.ConflictText;
import io.lifeboat.console.application.recording.linearizability.HistoryFile;
import io.lifeboat.console.application.recording.linearizability.HistoryFormatException;
import io.lifeboat.console.application.recording.linearizability.HistoryOptions;
import io.lifeboat.console.application.recording.linearizability.LinearizabilityPage;
import io.lifeboat.console.application.recording.report.ReportFormat;
import io.lifeboat.console.application.state.narration.ConflictFormatter;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.UserErrorPrinter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks histories of client operations from Lifeboat or other tools. */
@Command(
    description = "${linearizability.about}",
    exitCodeList = {
      "0:${linearizability.exit-holds}",
      "1:${linearizability.exit-broken}",
      "2:${linearizability.exit-mistake}",
      "3:${linearizability.exit-not-known}"
    },
    footer = "${linearizability.footer}")
public final class CheckHistoryCommand extends BaseCommand {
  @Parameters(paramLabel = "FILE", arity = "1..*", description = "${linearizability.parameter}")
  private List<String> fileArguments = new ArrayList<>();

  @Option(
      names = "--initial",
      paramLabel = "VALUE",
      description = "${linearizability.option-initial}")
  private @Nullable String initial;

  @Option(names = "--strict-cas", arity = "0", description = "${linearizability.option-strict-cas}")
  private boolean strictCas;

  @Option(names = "--json", arity = "0", description = "${linearizability.option-json}")
  private boolean json;

  @Option(names = "--report", paramLabel = "FILE", description = "${linearizability.option-report}")
  private @Nullable String report;

  public CheckHistoryCommand(CommandContext context) {
    super(context);
  }

  /** The JSON report. */
  record Report(List<File> files) {
    Report {
      files = List.copyOf(files);
    }
  }

  /** One file, with its verdict or its error. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record File(
      String file,
      @Nullable Verdict verdict,
      @Nullable Long operations,
      @Nullable Integer keys,
      @Nullable Boolean cutShort,
      @Nullable String sentence,
      @Nullable HistoryConflict conflict,
      @Nullable ReachedLimit limit,
      @Nullable ParseError mistake) {}

  /** The position of a parse error. */
  record ParseError(long line, int column, String message) {}

  @Override
  protected int run() throws UserErrorException {
    if (json && "-".equals(report)) {
      throw new UserErrorException(LinearizabilityMsg.MISTAKE_BOTH);
    }
    List<Path> inputs = new ArrayList<>();
    for (String name : fileArguments) {
      inputs.add(PathArgument.of(name));
    }
    ReportFile page = ReportFile.of(report, ReportFormat.HTML.kind(), inputs, terminal);
    HistoryOptions options = new HistoryOptions(initial, strictCas);
    List<File> files = new ArrayList<>();
    List<CheckedHistory> judged = new ArrayList<>();
    for (String name : fileArguments) {
      try {
        CheckedHistory one =
            CheckedHistory.of(name, HistoryFile.read(PathArgument.of(name), options));
        judged.add(one);
        files.add(resultEntry(one));
        if (!json) {
          print(page.console(), one);
        }
      } catch (HistoryFormatException e) {
        String reason = messages.format(e.text());
        files.add(errorEntry(name, new ParseError(e.line(), e.column(), reason)));
        UserErrorPrinter.print(
            terminal,
            messages.get(
                LinearizabilityMsg.MISTAKE_PLACE,
                name,
                String.valueOf(e.line()),
                String.valueOf(e.column()),
                sanitise(reason)));
      } catch (IOException e) {
        String reason = messages.get(CliMsg.MISTAKE_CANNOT_BE_READ, name, FileErrorText.of(e));
        files.add(errorEntry(name, new ParseError(0, 0, reason)));
        UserErrorPrinter.print(terminal, reason);
      } catch (OutOfMemoryError e) {
        // Uncaught, this would exit with code 1, which means "not linearizable".
        String reason = messages.get(LinearizabilityMsg.OUT_OF_MEMORY, name);
        files.add(new File(name, Verdict.NOT_KNOWN, null, null, null, reason, null, null, null));
        UserErrorPrinter.print(terminal, reason);
      }
    }
    if (json) {
      terminal.out().println(JsonMappers.INDENTED.writeValueAsString(new Report(files)));
      page.writePartial(LinearizabilityPage.of(judged, messages));
    } else {
      page.finish(LinearizabilityPage.of(judged, messages), messages);
    }
    return worstExitCode(files);
  }

  private static int worstExitCode(List<File> files) {
    if (files.stream().anyMatch(one -> one.mistake() != null)) {
      return ExitCode.USAGE;
    }
    return ExitCode.of(
        Verdict.overall(files.stream().map(one -> Objects.requireNonNull(one.verdict())).toList()));
  }

  private static File errorEntry(String name, ParseError mistake) {
    return new File(name, null, null, null, null, null, null, null, mistake);
  }

  private File resultEntry(CheckedHistory one) {
    LinearizabilityResult result = one.result();
    HistoryConflict conflict = result.conflict();
    return new File(
        one.name(),
        result.verdict(),
        result.operations(),
        result.keys(),
        one.history().isCutShort() ? true : null,
        conflict == null ? null : messages.format(one.formatter().describe(conflict)),
        conflict,
        result.limit(),
        null);
  }

  private void print(PrintWriter console, CheckedHistory one) {
    LinearizabilityResult result = one.result();
    console.println(
        sanitise(one.name())
            + ": "
            + messages.format(ConflictFormatter.verdict(result.verdict()))
            + " ("
            + messages.get(LinearizabilityMsg.COUNTS, result.operations(), result.keys())
            + ")");
    if (one.history().isCutShort()) {
      console.println("  " + messages.get(LinearizabilityMsg.CUT_SHORT));
    }
    HistoryConflict conflict = result.conflict();
    if (conflict != null) {
      console.println(
          "  "
              + sanitise(messages.get(LinearizabilityMsg.KEY, conflict.key()))
              + ": "
              + sanitise(messages.format(one.formatter().describe(conflict))));
      console.println();
      ConflictLayout layout =
          ConflictLayout.of(conflict, one.history().faults(), one.formatter(), messages);
      ConflictText.lines(layout, messages).forEach(line -> console.println("  " + sanitise(line)));
      console.println();
      console.println("  " + messages.get(LinearizabilityMsg.LEGEND));
    } else if (result.verdict() == Verdict.NOT_KNOWN) {
      console.println("  " + sanitise(messages.format(one.inconclusiveReason())));
    }
    console.flush();
  }

  /** A file may contain terminal control characters. */
  private static String sanitise(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Cf}]", "\ufffd");
  }
}
