package io.lifeboat.console.cli.hunt;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.lifeboat.cluster.hunt.StackTraceCollector;
import io.lifeboat.console.cli.installation.MemoryWatchdog;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Passes every stack trace that would reach the terminal to a hunt: those in the log, and those of
 * uncaught exceptions.
 */
final class StackTraceInterceptor implements AutoCloseable {
  private final Logger root =
      ((LoggerContext) LoggerFactory.getILoggerFactory()).getLogger(Logger.ROOT_LOGGER_NAME);
  private final Thread.@Nullable UncaughtExceptionHandler handlerBefore =
      Thread.getDefaultUncaughtExceptionHandler();
  private final List<Appender<ILoggingEvent>> silenced = new ArrayList<>();
  private final Collector collector;

  /**
   * Starts to collect.
   *
   * @param printed whether the log still goes to the terminal, where it would bury the progress
   */
  StackTraceInterceptor(StackTraceCollector traces, boolean printed) {
    if (!printed) {
      root.iteratorForAppenders().forEachRemaining(silenced::add);
      silenced.forEach(root::detachAppender);
    }
    collector = new Collector(traces);
    collector.setContext(root.getLoggerContext());
    collector.start();
    root.addAppender(collector);
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      if (!MemoryWatchdog.takes(error)) {
        root.error("Uncaught in thread {}", thread.getName(), error);
      }
    });
  }

  @Override
  public void close() {
    Thread.setDefaultUncaughtExceptionHandler(handlerBefore);
    root.detachAppender(collector);
    silenced.forEach(root::addAppender);
  }

  private static final class Collector extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private final StackTraceCollector traces;

    Collector(StackTraceCollector traces) {
      this.traces = traces;
    }

    @Override
    protected void append(ILoggingEvent event) {
      if (event.getThrowableProxy() instanceof ThrowableProxy thrown) {
        String head =
            event.getLevel() + " [" + event.getThreadName() + "] " + event.getLoggerName();
        traces.report(
            thrown.getThrowable(),
            head + ": " + event.getFormattedMessage() + "\n" + ThrowableProxyUtil.asString(thrown));
      }
    }
  }
}
