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
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.GivenPath;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.JsonOutput;
import io.lifeboat.console.cli.common.Mistakes;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserMistakeException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Checks histories of client operations from Lifeboat or other tools. */
public final class CheckHistoryCommand {

  private static final String INITIAL = "--initial";
  private static final String STRICT_CAS = "--strict-cas";

  private final Grammar grammar;
  private final Terminal terminal;
  private final Messages messages;

  public CheckHistoryCommand(Grammar grammar, Terminal terminal, Messages messages) {
    this.grammar = grammar;
    this.terminal = terminal;
    this.messages = messages;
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

  public CommandSpec command() {
    CommandSpec command = grammar.command("check-history", LinearizabilityMsg.ABOUT, this::run);
    grammar.parameters(command, "FILE", LinearizabilityMsg.PARAMETER);
    grammar.value(command, INITIAL, "VALUE", LinearizabilityMsg.OPTION_INITIAL);
    grammar.flag(command, STRICT_CAS, LinearizabilityMsg.OPTION_STRICT_CAS);
    grammar.flag(command, Grammar.JSON, LinearizabilityMsg.OPTION_JSON);
    grammar.value(command, Grammar.REPORT, "FILE", LinearizabilityMsg.OPTION_REPORT);
    grammar.common(command);
    grammar.exitCodes(
        command,
        Map.entry(ExitCode.HOLDS, LinearizabilityMsg.EXIT_HOLDS),
        Map.entry(ExitCode.BROKEN, LinearizabilityMsg.EXIT_BROKEN),
        Map.entry(ExitCode.USAGE, LinearizabilityMsg.EXIT_MISTAKE),
        Map.entry(ExitCode.NOT_KNOWN, LinearizabilityMsg.EXIT_NOT_KNOWN));
    grammar.footer(command, LinearizabilityMsg.FOOTER);
    return command;
  }

  private int run(ParseResult parsed) throws UserMistakeException {
    Grammar.language(parsed);
    boolean json = Grammar.isSet(parsed, Grammar.JSON);
    String report = Grammar.text(parsed, Grammar.REPORT);
    if (json && "-".equals(report)) {
      throw new UserMistakeException(LinearizabilityMsg.MISTAKE_BOTH);
    }
    List<Path> inputs = new ArrayList<>();
    for (String name : Grammar.texts(parsed)) {
      inputs.add(GivenPath.of(name));
    }
    ReportFile page = ReportFile.of(report, ReportFormat.HTML.kind(), inputs, terminal);
    HistoryOptions options =
        new HistoryOptions(Grammar.text(parsed, INITIAL), Grammar.isSet(parsed, STRICT_CAS));
    List<File> files = new ArrayList<>();
    List<JudgedHistory> judged = new ArrayList<>();
    for (String name : Grammar.texts(parsed)) {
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
