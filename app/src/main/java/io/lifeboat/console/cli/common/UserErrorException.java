package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.MessageKey;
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

  public UserErrorException causedBy(Exception cause) {
    initCause(cause);
    return this;
  }

  /** An error whose message takes the name of a file and the reason why it cannot be used. */
  public static UserErrorException ofFile(MessageKey key, Object file, IOException cause) {
    return new UserErrorException(key, file, FileErrorText.of(cause)).causedBy(cause);
  }

  /** The input of a command cannot be read. */
  public static UserErrorException cannotRead(Object file, IOException cause) {
    return ofFile(CliMsg.MISTAKE_CANNOT_BE_READ, file, cause);
  }

  /** A file or folder that describes a cluster cannot be read. */
  public static UserErrorException unreadable(String file, IOException cause) {
    return ofFile(DeploymentMsg.UNREADABLE, file, cause);
  }
}
