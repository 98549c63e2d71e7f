package io.lifeboat.console.cli;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.check.Diagnostic;
import io.lifeboat.console.application.diagnostics.NoWindowException;
import io.lifeboat.console.application.diagnostics.Versions;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.ArgumentDecoder;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.OptionValues;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.TerminalWriter;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.UserErrorPrinter;
import io.lifeboat.console.cli.installation.MemoryWatchdog;
import io.lifeboat.console.cli.installation.StartFailure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/**
 * The command line. Without a subcommand it opens the console. A user error produces one line and
 * exit code 2.
 */
public record LifeboatCommand(
    ToIntFunction<ConsoleOptions> opener,
    Function<ClusterConfig, ? extends AuditedCluster> clusters,
    RunLimits limits,
    Terminal terminal) {
  private static final Logger log = LoggerFactory.getLogger(LifeboatCommand.class);

  /** The last one reports a lack of memory as a verdict. The others must start quickly. */
  private static final Set<String> UNWATCHED =
      Set.of("status", "put", "get", "work", "do", "env", "member", "task", "check-history");

  /**
   * Runs the command that the arguments name.
   *
   * @param opener opens the console and returns its exit code when it has ended
   * @return the exit code of the process
   */
  public static int execute(String[] arguments, ToIntFunction<ConsoleOptions> opener) {
    Terminal system = Terminal.system();
    Messages messages = Messages.of(OptionValues.language(List.of(arguments)));
    List<String> complete;
    try {
      complete = withImplicitOpen(ArgumentDecoder.restore(List.of(arguments)));
    } catch (UserErrorException e) {
      UserErrorPrinter.print(system, messages.format(e.text()));
      return ExitCode.USAGE;
    }
    // A double click passes no command, or a file to open.
    boolean unseen =
        (complete.isEmpty() || complete.getFirst().equals("open")) && StartFailure.needsDialog();
    StringWriter errors = new StringWriter();
    Terminal terminal =
        unseen
            ? new Terminal(system.out(), copying(TerminalWriter.unfiltered(system.err()), errors))
            : system;
    LifeboatCommand command =
        new LifeboatCommand(opener, EmbeddedCluster::new, RunLimits.DEFAULT, terminal);
    int code =
        UNWATCHED.contains(Subcommands.firstIn(complete))
            ? command.execute(complete)
            : MemoryWatchdog.guard(messages, unseen, () -> command.execute(complete));
    if (code != 0) {
      errors.toString().lines().findFirst().ifPresent(StartFailure::showDialog);
    }
    return code;
  }

  private static PrintWriter copying(Writer target, Writer copy) {
    return new PrintWriter(
        new Writer() {
          @Override
          public void write(char[] text, int from, int length) throws IOException {
            target.write(text, from, length);
            target.flush();
            copy.write(text, from, length);
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        });
  }

  public int execute(List<String> arguments) {
    Messages messages = Messages.of(OptionValues.language(arguments));
    CommandContext context = new CommandContext(terminal, messages, opener, clusters, limits);
    CommandLine line = new ConsoleCommands(context).commandLine();
    line.getCommandSpec().versionProvider(Versions::lines);
    List<String> complete = withImplicitOpen(arguments);
    Subcommands.addTo(line, context, complete);
    // Picocli prints only the help and the version here, and the help has colours.
    line.setOut(TerminalWriter.unfiltered(terminal.out()));
    line.setErr(terminal.err());
    line.setParameterExceptionHandler(
        (e, args) -> UserErrorPrinter.print(terminal, messages, e, Subcommands.names()));
    line.setExecutionExceptionHandler((e, command, parsed) -> reportFailure(messages, e));
    line.setExecutionStrategy(parsed -> {
      if (parsed.isUsageHelpRequested() && !parsed.unmatched().contains(HelpCommand.ALL)) {
        ShortHelp.print(terminal, messages);
        return ExitCode.HOLDS;
      }
      Integer helped = CommandLine.executeHelpRequest(parsed);
      if (helped != null) {
        return helped;
      }
      UserErrorPrinter.rejectMisplacedOptions(parsed, messages);
      return new CommandLine.RunLast().execute(parsed);
    });
    return terminal.finalExitCode(line.execute(complete.toArray(String[]::new)), messages);
  }

  /** A file that is dropped on the program, or opened with it, arrives without a command. */
  private static List<String> withImplicitOpen(List<String> arguments) {
    if (arguments.isEmpty()
        || arguments.getFirst().startsWith("-")
        || Subcommands.names().contains(arguments.getFirst())
        || !PathArgument.isFile(arguments.getFirst())) {
      return arguments;
    }
    List<String> opening = new ArrayList<>(arguments);
    opening.addFirst("open");
    return opening;
  }

  private int reportFailure(Messages messages, Exception e) {
    return switch (e) {
      case UserErrorException mistake -> {
        UserErrorPrinter.print(terminal, messages.format(mistake.text()));
        yield ExitCode.USAGE;
      }
      case BadScenarioException bad -> {
        Diagnostic.allOf(bad)
            .forEach(each -> terminal.err().println(each.format(bad.file(), messages)));
        yield ExitCode.USAGE;
      }
      case NoWindowException failure -> {
        UserErrorPrinter.print(terminal, messages.format(StartFailure.explain(failure)));
        yield ExitCode.NOT_STARTED;
      }
      case InvalidPathException path -> {
        UserErrorPrinter.print(
            terminal, messages.get(CliMsg.MISTAKE_NO_PATH, PlainLine.abbreviate(path.getInput())));
        yield ExitCode.USAGE;
      }
      default -> {
        UserErrorPrinter.print(terminal, messages.get(CliMsg.UNEXPECTED, e.toString()));
        log.error("An error of this program, not of its user", e);
        yield ExitCode.UNEXPECTED;
      }
    };
  }
}
