package io.lifeboat.console.bootstrap;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.slf4j.LoggerFactory;

/**
 * Redirects the {@code java.util.logging} output of the JDK and JavaFX from the terminal to the
 * application's log.
 */
final class JavaLogging extends Handler {
  /** JavaFX warns about running from the class path at every start. A user cannot act on that. */
  private static final String CLASS_PATH = "Unsupported JavaFX configuration";

  private final SimpleFormatter formatter = new SimpleFormatter();

  /** Replaces the existing handlers for the whole process. */
  static void install() {
    Logger root = LogManager.getLogManager().getLogger("");
    for (Handler other : root.getHandlers()) {
      root.removeHandler(other);
    }
    root.addHandler(new JavaLogging());
  }

  @Override
  public void publish(LogRecord record) {
    String name = record.getLoggerName();
    org.slf4j.Logger log = LoggerFactory.getLogger(name == null ? "java" : name);
    String text = formatter.formatMessage(record);
    int level = record.getLevel().intValue();
    if (level >= Level.SEVERE.intValue()) {
      log.error(text, record.getThrown());
    } else if (level >= Level.WARNING.intValue() && !String.valueOf(text).startsWith(CLASS_PATH)) {
      log.warn(text, record.getThrown());
    } else {
      log.debug(text, record.getThrown());
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
