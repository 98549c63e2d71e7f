package io.lifeboat.console.cli.common;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets the log levels. The defaults are in {@code LogProvider}. */
public final class Logging {
  private Logging() {}

  /** Logs only to the file from now on, because an error could name a hidden fault. */
  public static void leaveTerminal() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      context.getLogger(Logger.ROOT_LOGGER_NAME).detachAppender("stderr");
    }
  }

  /** With {@code --verbose}, raises the log level of the engine and Lifeboat. */
  public static void applyVerbosity(boolean verbose) {
    if (verbose && LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      context.getLogger("io.atomix").setLevel(Level.INFO);
      context.getLogger("io.lifeboat").setLevel(Level.DEBUG);
    }
  }
}
