package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * What all commands share: the layout of the help, {@code --lang} and {@code --help}. A subclass
 * declares each of its options as an annotated field, and names its help texts as {@link HelpTexts}
 * describes.
 */
@Command(
    usageHelpWidth = 100,
    abbreviateSynopsis = true,
    sortOptions = false,
    synopsisHeading = "${cli.usage-heading}",
    descriptionHeading = "%n",
    parameterListHeading = "%n",
    optionListHeading = "%n${cli.options-heading}%n",
    commandListHeading = "%n${cli.commands-heading}%n",
    footerHeading = "%n")
public abstract class BaseCommand implements Callable<Integer> {
  /** Keeps seeds short enough to retype. */
  private static final int SEEDS = 1_000_000;

  protected final CommandContext context;
  protected final Terminal terminal;
  protected final Messages messages;

  @Spec
  @SuppressWarnings("NullAway.Init") // Set by picocli.
  protected CommandSpec spec;

  @Option(
      names = OptionValues.LANG,
      paramLabel = "LANG",
      description = "${cli.option-lang}",
      order = 1)
  protected @Nullable Language language;

  @Option(
      names = {"-h", "--help"},
      arity = "0",
      usageHelp = true,
      description = "${cli.option-help}",
      order = 2)
  boolean help;

  protected BaseCommand(CommandContext context) {
    this.context = context;
    this.terminal = context.terminal();
    this.messages = context.messages();
  }

  /** Carries out the command and returns the exit code. */
  protected abstract int run() throws UserErrorException, BadScenarioException;

  protected List<BaseCommand> subcommands() {
    return List.of();
  }

  /** The help texts that have placeholders, with their arguments. */
  protected List<Text> helpArguments() {
    return List.of();
  }

  /** Whether an invalid value of this option is passed over. */
  protected boolean ignores(String option) {
    return false;
  }

  /** The parser for this command and its subcommands. */
  public final CommandLine commandLine() {
    CommandLine line = new CommandLine(this);
    line.setResourceBundle(new HelpTexts(messages, helpArguments()));
    if (!spec.usageMessage().exitCodeList().isEmpty()) {
      completeExitCodes(spec.usageMessage());
    }
    OptionValues.addConverters(line);
    subcommands().forEach(command -> line.addSubcommand(command.commandLine()));
    return line;
  }

  /**
   * Adds the two error codes that the commands share. A command whose list has a line for a usage
   * error lists all its codes itself.
   */
  private void completeExitCodes(UsageMessageSpec usage) {
    Map<String, String> codes =
        new TreeMap<>(
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
    codes.putAll(usage.exitCodeList());
    if (!codes.containsKey(String.valueOf(ExitCode.USAGE))) {
      codes.put(String.valueOf(ExitCode.USAGE), messages.get(CliMsg.EXIT_USAGE));
      codes.put(String.valueOf(ExitCode.UNEXPECTED), messages.get(CliMsg.EXIT_UNEXPECTED));
    }
    usage.exitCodeList(codes);
    usage.exitCodeListHeading("%n" + messages.get(CliMsg.EXIT_CODES_HEADING) + "%n");
  }

  @Override
  public final Integer call() throws UserErrorException, BadScenarioException {
    for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
      if (!ignores(option.longestName())) {
        OptionValues.check(option);
      }
    }
    return run();
  }

  /** Opens the console and returns its exit code when it has ended. */
  protected final int open(ConsoleOptions options) {
    return context.opener().applyAsInt(options);
  }

  /** Prints the help when there is nothing to do. */
  protected final int usage() {
    spec.commandLine().usage(TerminalWriter.unfiltered(terminal.out()));
    return ExitCode.USAGE;
  }

  protected static long anySeed() {
    return RandomGenerator.getDefault().nextInt(1, SEEDS);
  }
}
