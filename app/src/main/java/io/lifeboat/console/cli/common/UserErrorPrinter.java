package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.terminal.TypedStep;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports a user error in one line. */
public final class UserErrorPrinter {
  static final String PROGRAM = "lifeboat";

  private static final Map<String, String> SYNONYMS =
      Map.of("set", "put", "write", "put", "read", "get", "repair", "do rebuild");

  private UserErrorPrinter() {}

  public static void print(Terminal terminal, String line) {
    terminal.err().println(PROGRAM + ": " + PlainLine.of(line));
  }

  /**
   * Prints an argument error from picocli.
   *
   * @param commands all subcommands of the program, of which picocli may know only some
   */
  public static int print(
      Terminal terminal, Messages messages, ParameterException e, Set<String> commands) {
    CommandLine command = e.getCommandLine();
    String what =
        switch (e) {
          case UnmatchedArgumentException unknown ->
              describeUnknownArgument(unknown, commands, messages);
          case MissingParameterException missing when !missing.getMissing().isEmpty() ->
              messages.get(CliMsg.MISTAKE_MISSING, name(missing.getMissing().getFirst()));
          case OverwrittenOptionException twice ->
              messages.get(CliMsg.MISTAKE_TWICE, name(twice.getOverwritten()));
          default -> PlainLine.abbreviate(firstLine(e));
        };
    String name = command.getCommandSpec().qualifiedName();
    print(terminal, toSentence(what, messages) + messages.get(CliMsg.MISTAKE_TRY_HELP, name));
    return ExitCode.USAGE;
  }

  /**
   * Refuses options that precede a subcommand, where they would have no effect. The language option
   * is accepted anywhere.
   */
  public static void rejectMisplacedOptions(ParseResult parsed, Messages messages) {
    for (ParseResult outer = parsed; outer.hasSubcommand(); outer = outer.subcommand()) {
      for (OptionSpec option : outer.matchedOptions()) {
        if (!option.longestName().equals(OptionValues.LANG)) {
          CommandSpec inner = outer.subcommand().commandSpec();
          throw new ParameterException(
              inner.commandLine(),
              messages.get(CliMsg.MISTAKE_MISPLACED, option.longestName(), inner.name()));
        }
      }
    }
  }

  private static String describeUnknownArgument(
      UnmatchedArgumentException e, Set<String> commands, Messages messages) {
    CommandSpec command = e.getCommandLine().getCommandSpec();
    String all = PlainLine.abbreviate(String.join(" ", e.getUnmatched()));
    String first = e.getUnmatched().stream().findFirst().orElse("");
    Set<String> below = command.parent() == null ? commands : command.subcommands().keySet();
    Set<String> known = first.startsWith("-") ? command.optionsMap().keySet() : below;
    return (command.parent() == null ? commandFor(e.getUnmatched()) : Optional.<String>empty())
        .or(() -> KeywordMatcher.nearest(first, known))
        .filter(near -> !near.equals(first))
        .map(near -> messages.get(CliMsg.MISTAKE_UNKNOWN_NEAR, all, near))
        .orElseGet(() -> messages.get(CliMsg.MISTAKE_UNKNOWN, all));
  }

  /** The command line that does what these words would do in another tool, or after "do". */
  private static Optional<String> commandFor(List<String> words) {
    String first = words.isEmpty() ? "" : words.getFirst().toLowerCase(Locale.ROOT);
    return Optional.ofNullable(SYNONYMS.get(first))
        .or(() -> KeywordMatcher.find(first, TypedStep.names()).map(step -> "do " + step))
        .map(start -> Stream.concat(Stream.of(PROGRAM, start), words.stream().skip(1)))
        .map(line -> PlainLine.abbreviate(line.collect(Collectors.joining(" "))));
  }

  private static String toSentence(String text, Messages messages) {
    String stop = messages.language() == Language.CHINESE ? "。" : ". ";
    return text.replaceFirst("\\.$", "") + stop;
  }

  private static String name(ArgSpec argument) {
    return argument instanceof OptionSpec option
        ? option.longestName() + (option.arity().max() == 0 ? "" : " " + option.paramLabel())
        : argument.paramLabel();
  }

  private static String firstLine(ParameterException e) {
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
  }
}
