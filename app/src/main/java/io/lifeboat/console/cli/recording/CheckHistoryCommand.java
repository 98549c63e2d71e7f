package io.lifeboat.console.cli.recording;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityResult;
import io.lifeboat.cluster.checker.linearizability.ReachedLimit;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout;
import io.lifeboat.console.application.recording.linearizability.ConflictText;
import io.lifeboat.console.application.recording.linearizability.ConflictWords;
import io.lifeboat.console.application.recording.linearizability.HistoryFile;
import io.lifeboat.console.application.recording.linearizability.HistoryMistakeException;
import io.lifeboat.console.application.recording.linearizability.HistoryOptions;
import io.lifeboat.console.application.recording.linearizability.JudgedHistory;
import io.lifeboat.console.application.recording.linearizability.LinearizabilityMsg;
import io.lifeboat.console.application.recording.linearizability.LinearizabilityPage;
import io.lifeboat.console.application.recording.report.ReportFormat;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.GivenPath;
import io.lifeboat.console.cli.common.JsonOutput;
import io.lifeboat.console.cli.common.Mistakes;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.UserMistakeException;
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
  private List<String> names = new ArrayList<>();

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
      @Nullable String sentence,
      @Nullable HistoryConflict conflict,
      @Nullable ReachedLimit limit,
      @Nullable Mistake mistake) {}

  /** The position of a parse error. */
  record Mistake(long line, int column, String message) {}

  @Override
  protected int run() throws UserMistakeException {
    if (json && "-".equals(report)) {
      throw new UserMistakeException(LinearizabilityMsg.MISTAKE_BOTH);
    }
    List<Path> inputs = new ArrayList<>();
    for (String name : names) {
      inputs.add(GivenPath.of(name));
    }
    ReportFile page = ReportFile.of(report, ReportFormat.HTML.kind(), inputs, terminal);
    HistoryOptions options = new HistoryOptions(initial, strictCas);
    List<File> files = new ArrayList<>();
    List<JudgedHistory> judged = new ArrayList<>();
    for (String name : names) {
      try {
        JudgedHistory one = JudgedHistory.of(name, HistoryFile.read(GivenPath.of(name), options));
        judged.add(one);
        files.add(file(one));
        if (!json) {
          print(page.console(), one);
        }
      } catch (HistoryMistakeException e) {
        String why = messages.format(e.text());
        files.add(mistaken(name, new Mistake(e.line(), e.column(), why)));
        Mistakes.print(
            terminal,
            messages.get(
                LinearizabilityMsg.MISTAKE_PLACE,
                name,
                String.valueOf(e.line()),
                String.valueOf(e.column()),
                plain(why)));
      } catch (IOException e) {
        String why = messages.get(CliMsg.MISTAKE_CANNOT_BE_READ, name, Mistakes.reason(e));
        files.add(mistaken(name, new Mistake(0, 0, why)));
        Mistakes.print(terminal, why);
      } catch (OutOfMemoryError e) {
        // Uncaught, this would exit with code 1, which means "not linearizable".
        String why = messages.get(LinearizabilityMsg.OUT_OF_MEMORY, name);
        files.add(new File(name, Verdict.NOT_KNOWN, null, null, why, null, null, null));
        Mistakes.print(terminal, why);
      }
    }
    if (json) {
      terminal.out().println(JsonOutput.of(new Report(files)));
      page.keep(LinearizabilityPage.of(judged, messages));
    } else {
      page.finish(LinearizabilityPage.of(judged, messages), messages);
    }
    return worst(files);
  }

  private static int worst(List<File> files) {
    if (files.stream().anyMatch(one -> one.mistake() != null)) {
      return ExitCode.USAGE;
    }
    return ExitCode.of(
        Verdict.overall(files.stream().map(one -> Objects.requireNonNull(one.verdict())).toList()));
  }

  private static File mistaken(String name, Mistake mistake) {
    return new File(name, null, null, null, null, null, null, mistake);
  }

  private File file(JudgedHistory one) {
    LinearizabilityResult result = one.result();
    HistoryConflict conflict = result.conflict();
    return new File(
        one.name(),
        result.verdict(),
        result.operations(),
        result.keys(),
        conflict == null ? null : messages.format(one.words().sentence(conflict)),
        conflict,
        result.limit(),
        null);
  }

  private void print(PrintWriter console, JudgedHistory one) {
    LinearizabilityResult result = one.result();
    console.println(
        plain(one.name())
            + ": "
            + messages.format(ConflictWords.verdict(result.verdict()))
            + " ("
            + messages.get(LinearizabilityMsg.COUNTS, result.operations(), result.keys())
            + ")");
    HistoryConflict conflict = result.conflict();
    if (conflict != null) {
      console.println(
          "  "
              + plain(messages.get(LinearizabilityMsg.KEY, conflict.key()))
              + ": "
              + plain(messages.format(one.words().sentence(conflict))));
      console.println();
      ConflictLayout layout =
          ConflictLayout.of(conflict, one.history().faults(), one.words(), messages);
      ConflictText.lines(layout, messages).forEach(line -> console.println("  " + plain(line)));
      console.println();
      console.println("  " + messages.get(LinearizabilityMsg.LEGEND));
    } else if (result.verdict() == Verdict.NOT_KNOWN) {
      console.println("  " + plain(messages.format(one.whyNotKnown())));
    }
    console.flush();
  }

  /** A file may contain terminal control characters. */
  private static String plain(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Cf}]", "\ufffd");
  }
}
