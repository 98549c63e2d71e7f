package io.lifeboat.console.cli.installation;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.Context;
import io.lifeboat.cluster.text.PlainLine;
import java.util.function.BooleanSupplier;

/**
 * The form of log lines on the terminal. An exception is named in the same line. Its stack trace is
 * for log files, and for {@code --verbose}.
 */
final class TerminalLayout extends PatternLayout {
  private static final String LINE =
      "%d{HH:mm:ss.SSS} %-5level [%thread] %logger{24}: %msg%n%nopex";

  private final BooleanSupplier showsTraces;

  TerminalLayout(Context context, BooleanSupplier showsTraces) {
    this.showsTraces = showsTraces;
    setContext(context);
    setPattern(LINE);
  }

  @Override
  public String doLayout(ILoggingEvent event) {
    return PlainLine.escapeControls(withException(event));
  }

  private String withException(ILoggingEvent event) {
    String line = super.doLayout(event);
    IThrowableProxy error = event.getThrowableProxy();
    if (error == null) {
      return line;
    }
    if (showsTraces.getAsBoolean()) {
      return line + ThrowableProxyUtil.asString(error);
    }
    while (error.getCause() != null) {
      error = error.getCause();
    }
    String message =
        error.getMessage() == null ? "" : ": " + error.getMessage().lines().findFirst().orElse("");
    return line.stripTrailing()
        + " ("
        + error.getClassName()
        + message
        + ")"
        + System.lineSeparator();
  }
}
