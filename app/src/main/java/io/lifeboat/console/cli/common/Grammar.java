package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.Words;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** Helpers for all commands: options with localised help, and value parsers with clear errors. */
public final class Grammar {
  static final String LANG = "--lang";
  public static final String VERBOSE = "--verbose";
  public static final String SEED = "--seed";
  public static final String JSON = "--json";
  public static final String REPORT = "--report";
  private static final int WIDTH = 100;

  /** Keeps seeds short enough to retype. */
  private static final int SEEDS = 1_000_000;

  private final Messages messages;

  public Grammar(Messages messages) {
    this.messages = messages;
  }

  /** The language requested anywhere in the arguments, or the locale's language. */
  public static Language language(List<String> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      String value =
          argument.startsWith(LANG + "=")
              ? argument.substring(LANG.length() + 1)
              : argument.equals(LANG) && i + 1 < arguments.size() ? arguments.get(i + 1) : "";
      Optional<Language> asked = languageOf(value);
      if (asked.isPresent()) {
        return asked.get();
      }
    }
    return Language.suiting(Locale.getDefault());
  }

  static Optional<Language> languageOf(String word) {
    String plain = Words.plain(word);
    return plain.equals("zh")
        ? Optional.of(Language.CHINESE)
        : Stream.of(Language.values())
            .filter(each -> Words.plain(each.tag()).equals(plain))
            .findFirst();
  }

  public CommandSpec command(String name, MessageKey about, Deed deed) {
    Doing doing = new Doing(deed);
    CommandSpec command = CommandSpec.wrapWithoutInspection(doing).name(name);
    doing.command = command;
    command
        .usageMessage()
        .width(WIDTH)
        .adjustLineBreaksForWideCJKCharacters(true)
        .abbreviateSynopsis(true)
        .synopsisHeading(messages.get(CliMsg.USAGE_HEADING))
        .descriptionHeading("%n")
        .description(words(about))
        .parameterListHeading("%n")
        .optionListHeading("%n" + messages.get(CliMsg.OPTIONS_HEADING) + "%n")
        .commandListHeading("%n" + messages.get(CliMsg.COMMANDS_HEADING) + "%n")
        .footerHeading("%n")
        .sortOptions(false);
    return command;
  }

  /** Runs a command with its arguments and returns the exit code. */
  public interface Deed {
    int run(ParseResult parsed) throws UserMistakeException, BadScenarioException;
  }

  /** Passes a command's parsed arguments to its action. */
  private static final class Doing implements Callable<Integer> {
    private final Deed deed;
    private @Nullable CommandSpec command;

    Doing(Deed deed) {
      this.deed = deed;
    }

    @Override
    public Integer call() throws UserMistakeException, BadScenarioException {
      CommandSpec mine = Objects.requireNonNull(command);
      return deed.run(mine.commandLine().getParseResult());
    }
  }

  public void footer(CommandSpec command, MessageKey key) {
    command.usageMessage().footer(words(key));
  }

  @SafeVarargs
  public final void exitCodes(
      CommandSpec command, Map.Entry<Integer, ? extends MessageKey>... meanings) {
    Map<String, String> list = new LinkedHashMap<>();
    for (Map.Entry<Integer, ? extends MessageKey> code : meanings) {
      list.put(String.valueOf(code.getKey()), words(code.getValue()));
    }
    command
        .usageMessage()
        .exitCodeListHeading("%n" + messages.get(CliMsg.EXIT_CODES_HEADING) + "%n")
        .exitCodeList(list);
  }

  public void flag(CommandSpec command, String name, MessageKey about) {
    command.addOption(
        OptionSpec.builder(name).arity("0").type(boolean.class).description(words(about)).build());
  }

  public void value(
      CommandSpec command, String name, String label, MessageKey about, Object... given) {
    command.addOption(
        OptionSpec.builder(name)
            .arity("1")
            .type(String.class)
            .paramLabel(label)
            .description(words(about, given))
            .build());
  }

  /** Adds an option that can be repeated, or list its values with commas. */
  public void values(
      CommandSpec command, String name, String label, MessageKey about, Object... given) {
    command.addOption(
        OptionSpec.builder(name)
            .arity("1")
            .type(List.class)
            .auxiliaryTypes(String.class)
            .splitRegex(",")
            .hideParamSyntax(true)
            .paramLabel(label)
            .description(words(about, given))
            .build());
  }

  public void parameter(CommandSpec command, String label, MessageKey about) {
    parameter(command, label, about, true);
  }

  public void optionalParameter(CommandSpec command, String label, MessageKey about) {
    parameter(command, label, about, false);
  }

  private void parameter(CommandSpec command, String label, MessageKey about, boolean required) {
    command.addPositional(
        PositionalParamSpec.builder()
            .index("0")
            .arity(required ? "1" : "0..1")
            .required(required)
            .type(String.class)
            .paramLabel(label)
            .description(words(about))
            .build());
  }

  /** Adds a parameter for one or more files. */
  public void parameters(CommandSpec command, String label, MessageKey about) {
    command.addPositional(
        PositionalParamSpec.builder()
            .index("0..*")
            .arity("1..*")
            .required(true)
            .type(List.class)
            .auxiliaryTypes(String.class)
            .paramLabel(label)
            .description(words(about))
            .build());
  }

  /** The values given for {@link #parameters}. */
  public static List<String> texts(ParseResult parsed) {
    return parsed.matchedPositionals().stream()
        .flatMap(each -> each.stringValues().stream())
        .toList();
  }

  /** Adds the language and help options, which every command has. */
  public void common(CommandSpec command) {
    value(command, LANG, "LANG", CliMsg.OPTION_LANG);
    command.addOption(
        OptionSpec.builder("-h", "--help")
            .arity("0")
            .type(boolean.class)
            .usageHelp(true)
            .description(words(CliMsg.OPTION_HELP))
            .build());
  }

  private String words(MessageKey key, Object... arguments) {
    return escaped(messages.get(key, arguments));
  }

  /** Escapes a text, because picocli treats it as a format string. */
  private static String escaped(String text) {
    return text.replace("%", "%%");
  }

  // Values

  public static long anySeed() {
    return RandomGenerator.getDefault().nextInt(1, SEEDS);
  }

  public static @Nullable String text(ParseResult parsed, String option) {
    return parsed.matchedOptionValue(option, (String) null);
  }

  public static boolean isSet(ParseResult parsed, String option) {
    return parsed.hasMatchedOption(option);
  }

  public static int number(ParseResult parsed, String option, int least, int most, int otherwise)
      throws UserMistakeException {
    if (!isSet(parsed, option)) {
      return otherwise;
    }
    long value = number(parsed, option, otherwise);
    if (value < least || value > most) {
      throw new UserMistakeException(
          CliMsg.MISTAKE_RANGE,
          option,
          String.valueOf(least),
          String.valueOf(most),
          String.valueOf(value));
    }
    return (int) value;
  }

  public static long number(ParseResult parsed, String option, long otherwise)
      throws UserMistakeException {
    String value = text(parsed, option);
    if (value == null) {
      return otherwise;
    }
    try {
      return Long.parseLong(value);
    } catch (NumberFormatException e) {
      UserMistakeException mistake =
          new UserMistakeException(CliMsg.MISTAKE_NOT_A_NUMBER, option, value);
      mistake.initCause(e);
      throw mistake;
    }
  }

  /** The requested language, or null. An unknown language is a user error. */
  public static @Nullable Language language(ParseResult parsed) throws UserMistakeException {
    String word = text(parsed, LANG);
    if (word == null) {
      return null;
    }
    Optional<Language> language = languageOf(word);
    if (language.isEmpty()) {
      throw new UserMistakeException(CliMsg.MISTAKE_WORD, LANG, "en", "zh", word);
    }
    return language.get();
  }
}
