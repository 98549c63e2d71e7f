package io.lifeboat.console.cli;

import io.lifeboat.console.application.files.BuiltInFile;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.TerminalWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code help run} prints the same as {@code run --help}. */
@Command(description = "${cli.summary-help}")
final class HelpCommand extends BaseCommand {
  static final String ALL = "--all";
  private static final String RUNBOOK = "runbook";

  @Parameters(paramLabel = "COMMAND", description = "${cli.parameter-help}")
  private List<String> words = new ArrayList<>();

  @Option(names = ALL, arity = "0", description = "${cli.option-help-all}")
  private boolean all;

  HelpCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    if (words.isEmpty() && !all) {
      ShortHelp.print(terminal, messages);
      return ExitCode.HOLDS;
    }
    if (words.equals(List.of(RUNBOOK))) {
      printRunbook();
      return ExitCode.HOLDS;
    }
    CommandLine command = spec.root().commandLine();
    for (String word : words) {
      CommandLine below = command.getSubcommands().get(word);
      if (below == null) {
        throw new UnmatchedArgumentException(command, List.of(word));
      }
      command = below;
    }
    command.usage(TerminalWriter.unfiltered(terminal.out()));
    return ExitCode.HOLDS;
  }

  /** On call, the trainee has a shell, and perhaps no copy of the manual. */
  private void printRunbook() {
    String page = messages.get(CliMsg.RUNBOOK_PAGE);
    BuiltInFile.text(RUNBOOK, page).lines().forEach(terminal.out()::println);
  }
}
