package io.lifeboat.cluster.storage.keyvalue;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.text.HashedPrefix;
import org.jspecify.annotations.Nullable;

/**
 * Shortens the long values of commands and outcomes for facts and reports, where each write would
 * otherwise repeat its value three times. A {@code Submission} has the whole value.
 */
public final class RecordedValue {
  /** A value up to this length is recorded whole. */
  private static final int LONGEST = 1_024;

  /**
   * What is kept of a longer one, before its hash. It is part of the format of released recordings:
   * with another number, their values would no longer {@linkplain #matches match}.
   */
  private static final int KEPT_CHARS = 200;

  /** Longer than any valid key. */
  private static final int LONGEST_KEY = 2 * KeyLimits.MAX_KEY_CHARS;

  private RecordedValue() {}

  /** A value that is shortened already stays as it is. */
  public static String of(String value) {
    return shorten(value, LONGEST);
  }

  public static Command of(Command command) {
    return switch (command) {
      case OperatorCommand.ClientWrite c ->
          new OperatorCommand.ClientWrite(key(c.key()), of(c.value()), c.priority());
      case OperatorCommand.ClientRead c ->
          new OperatorCommand.ClientRead(key(c.key()), c.priority());
      case OperatorCommand.LocalRead c -> new OperatorCommand.LocalRead(c.node(), key(c.key()));
      default -> command;
    };
  }

  public static Outcome of(Outcome outcome) {
    return ReadAnswer.of(outcome)
                instanceof ReadAnswer(String value, long index, var replica, boolean isWrong)
            && value != null
        ? new Outcome.Ok(new ReadAnswer(of(value), index, replica, isWrong).toPhrase())
        : outcome;
  }

  /** Compares two values, each of which may be whole or shortened. */
  public static boolean matches(String value, @Nullable String other) {
    return other != null && of(value).equals(of(other));
  }

  /**
   * Whether this may be only the start of the value. Facts do not say whether a value was
   * shortened, and a whole one can look the same. But a shortened one is the kept characters and a
   * hash, so a value of at most {@value #KEPT_CHARS} characters is certainly whole.
   */
  public static boolean mayBeShortened(String value) {
    return value.length() > KEPT_CHARS;
  }

  private static String key(String key) {
    return shorten(key, LONGEST_KEY);
  }

  private static String shorten(String text, int longest) {
    return text.length() <= longest ? text : HashedPrefix.of(text, KEPT_CHARS);
  }
}
