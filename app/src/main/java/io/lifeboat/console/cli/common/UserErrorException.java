package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.SurroundingsMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.util.Arrays;

/** A user error, reported in one line without a stack trace. */
public final class UserErrorException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Text text;

  public UserErrorException(MessageKey key, Object... arguments) {
    super(key.key());
    this.text = Text.of(key, Arrays.stream(arguments).map(UserErrorException::truncate).toArray());
  }

  /** Long input is truncated in the message. */
  private static Object truncate(Object argument) {
    return argument instanceof String typed ? PlainLine.abbreviate(typed) : argument;
  }

  public Text text() {
    return text;
  }

  /** A file that the user named cannot be read. */
  public static UserErrorException unreadable(String file, IOException cause) {
    UserErrorException mistake =
        new UserErrorException(SurroundingsMsg.UNREADABLE, file, UserErrorPrinter.reason(cause));
    mistake.initCause(cause);
    return mistake;
  }
}
