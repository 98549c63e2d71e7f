package io.lifeboat.console.cli.installation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class TerminalLayoutTest {
  private static String shown(boolean verbose) {
    LoggerContext context = new LoggerContext();
    TerminalLayout layout = new TerminalLayout(context, () -> verbose);
    layout.start();
    Exception error = new IllegalStateException(new IOException("no space"));
    return layout.doLayout(
        new LoggingEvent("", context.getLogger("x"), Level.ERROR, "n1 failed", error, null));
  }

  @Test
  void printsErrorAndCauseOnOneLine() {
    assertThat(shown(false).lines())
        .singleElement()
        .asString()
        .endsWith("x: n1 failed (java.io.IOException: no space)");
  }

  @Test
  void verboseShowsStackTrace() {
    assertThat(shown(true)).contains("\tat ", "TerminalLayoutTest.shown");
  }
}
