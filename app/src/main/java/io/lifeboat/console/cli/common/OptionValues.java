package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.detection.checksum.ErrorKind;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.recording.report.ReportFormat;
import io.lifeboat.console.application.text.Language;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Converts and checks the values of options. The converters refuse nothing, so that {@code --help}
 * works beside an invalid value. {@link #check} refuses it before the command runs.
 */
public final class OptionValues {
  static final String LANG = "--lang";

  /** Their errors say "one of a, b, c" instead of "a, b or c". */
  private static final Set<Class<?>> ONE_OF = Set.of(ErrorKind.class, ReportFormat.class);

  private OptionValues() {}

  static void addConverters(CommandLine line) {
    line.registerConverter(int.class, typed -> (int) number(typed).orElse(0));
    line.registerConverter(Integer.class, typed -> (int) number(typed).orElse(0));
    line.registerConverter(long.class, typed -> number(typed).orElse(0));
    line.registerConverter(Long.class, typed -> number(typed).orElse(0));
    for (OptionSpec option : line.getCommandSpec().options()) {
      if (option.type().isEnum()) {
        addConverter(line, option.type());
      }
    }
    line.registerConverter(Language.class, typed -> languageOf(typed).orElse(Language.ENGLISH));
  }

  private static <T> void addConverter(CommandLine line, Class<T> type) {
    line.registerConverter(type, typed -> find(type, typed).orElse(type.getEnumConstants()[0]));
  }

  /** Refuses a value that does not fit the type of its option's field, or its {@link Range}. */
  static void check(OptionSpec option) throws UserErrorException {
    String name = option.longestName();
    Class<?> type = option.type();
    for (String typed : option.stringValues()) {
      if (type == Language.class) {
        if (languageOf(typed).isEmpty()) {
          throw new UserErrorException(CliMsg.MISTAKE_WORD, name, "en", "zh", typed);
        }
      } else if (type.isEnum()) {
        constant(name, type, typed);
      } else if (option.getValue() instanceof Number) {
        long value =
            number(typed)
                .orElseThrow(
                    () -> new UserErrorException(CliMsg.MISTAKE_NOT_A_NUMBER, name, typed));
        Range range = ((Field) option.userObject()).getAnnotation(Range.class);
        if (range != null) {
          inRange(name, value, range.min(), range.max());
        }
      }
    }
  }

  public static int inRange(String option, long value, int least, int most)
      throws UserErrorException {
    if (value < least || value > most) {
      throw new UserErrorException(
          CliMsg.MISTAKE_RANGE,
          option,
          String.valueOf(least),
          String.valueOf(most),
          String.valueOf(value));
    }
    return (int) value;
  }

  /** The constant of an enum that the user typed as a value of this option. */
  public static <T> T constant(String option, Class<T> type, String typed)
      throws UserErrorException {
    Optional<T> found = find(type, typed);
    if (found.isPresent()) {
      return found.get();
    }
    List<String> words = words(type);
    String allButLast = String.join(", ", words.subList(0, words.size() - 1));
    throw ONE_OF.contains(type)
        ? new UserErrorException(CliMsg.MISTAKE_ONE_OF, option, String.join(", ", words), typed)
        : new UserErrorException(CliMsg.MISTAKE_WORD, option, allButLast, words.getLast(), typed);
  }

  /** The constants of an enum as they are typed. */
  public static List<String> words(Class<?> type) {
    return Stream.of(type.getEnumConstants())
        .map(each -> KeywordMatcher.normalize(((Enum<?>) each).name()))
        .toList();
  }

  private static <T> Optional<T> find(Class<T> type, String typed) {
    int index = words(type).indexOf(KeywordMatcher.normalize(typed));
    return index < 0 ? Optional.empty() : Optional.of(type.getEnumConstants()[index]);
  }

  private static OptionalLong number(String typed) {
    try {
      return OptionalLong.of(Long.parseLong(typed));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  /** The language requested anywhere in the arguments or by a drill's shell, or the locale's. */
  public static Language language(List<String> arguments) {
    for (int i = 0; i < arguments.size() && !arguments.get(i).equals("--"); i++) {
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
    return Optional.ofNullable(System.getenv(Language.VARIABLE))
        .flatMap(OptionValues::languageOf)
        .orElseGet(() -> Language.forLocale(Locale.getDefault()));
  }

  private static Optional<Language> languageOf(String word) {
    String plain = KeywordMatcher.normalize(word);
    return plain.equals("zh")
        ? Optional.of(Language.CHINESE)
        : Stream.of(Language.values())
            .filter(each -> KeywordMatcher.normalize(each.tag()).equals(plain))
            .findFirst();
  }
}
