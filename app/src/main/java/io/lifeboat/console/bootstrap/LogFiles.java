package io.lifeboat.console.bootstrap;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.Duration;
import ch.qos.logback.core.util.FileSize;
import io.lifeboat.console.cli.installation.MemoryWatchdog;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Writes the log to rotating files of bounded size. Concurrent consoles use separate files. */
public final class LogFiles implements AutoCloseable {
  static final int OLDER_FILES = 4;
  private static final long FILE_BYTES = 1 << 20;
  private static final int CONSOLES = 4;
  private static final String OWN = "io.lifeboat";
  private static final String PATTERN =
      "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{24}: %msg%n";

  private static final org.slf4j.Logger log = LoggerFactory.getLogger(LogFiles.class);

  private final RollingFileAppender<ILoggingEvent> appender;
  private final FileChannel lock;

  private LogFiles(RollingFileAppender<ILoggingEvent> appender, FileChannel lock) {
    this.appender = appender;
    this.lock = lock;
  }

  /** Starts logging to this directory, if possible. */
  public static void start(Path directory) {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      try {
        LogFiles files = start(directory, context, FILE_BYTES);
        if (files == null) {
          log.warn("{} consoles keep logs in {}; this one does not", CONSOLES, directory);
        } else {
          JavaLogging.install();
          MemoryWatchdog.logTo(files.appender);
        }
      } catch (IOException e) {
        log.warn("No log is kept in {}", directory, e);
      }
    }
  }

  /**
   * Starts logging with the given size limit.
   *
   * @param fileBytes the size limit of one file, which one line may exceed
   * @return null if every name is taken by a running console
   */
  static @Nullable LogFiles start(Path directory, LoggerContext context, long fileBytes)
      throws IOException {
    Files.createDirectories(directory);
    for (int i = 1; i <= CONSOLES; i++) {
      String name = i == 1 ? "console" : "console-" + i;
      FileChannel lock = tryLock(directory.resolve(name + ".lock"));
      if (lock != null) {
        LogFiles files =
            new LogFiles(appender(directory.resolve(name).toString(), context, fileBytes), lock);
        attach(files.appender, context);
        return files;
      }
    }
    return null;
  }

  /** Locks a file unless another process holds it. The lock is released when the process exits. */
  private static @Nullable FileChannel tryLock(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    FileLock lock;
    try {
      lock = channel.tryLock();
    } catch (OverlappingFileLockException e) {
      log.debug("{} is held by this process", file, e);
      lock = null;
    }
    if (lock == null) {
      channel.close();
      return null;
    }
    return channel;
  }

  private static RollingFileAppender<ILoggingEvent> appender(
      String name, LoggerContext context, long fileBytes) {
    PatternLayoutEncoder encoder = new PatternLayoutEncoder();
    encoder.setContext(context);
    encoder.setCharset(StandardCharsets.UTF_8);
    encoder.setPattern(PATTERN);
    encoder.start();

    RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
    FixedWindowRollingPolicy rolling = new FixedWindowRollingPolicy();
    rolling.setContext(context);
    rolling.setParent(appender);
    rolling.setFileNamePattern(name + ".%i.log");
    rolling.setMinIndex(1);
    rolling.setMaxIndex(OLDER_FILES);

    SizeBasedTriggeringPolicy<ILoggingEvent> size = new SizeBasedTriggeringPolicy<>();
    size.setContext(context);
    size.setMaxFileSize(new FileSize(fileBytes));
    // Check the size on every line, or a burst of errors could exceed the limit.
    size.setCheckIncrement(Duration.buildByMilliseconds(0));

    appender.setContext(context);
    appender.setName("file");
    appender.setFile(name + ".log");
    appender.setEncoder(encoder);
    appender.setRollingPolicy(rolling);
    appender.setTriggeringPolicy(size);
    rolling.start();
    size.start();
    appender.start();
    return appender;
  }

  /**
   * The file also gets informational messages. The terminal gets only errors, unless verbose output
   * was requested.
   */
  private static void attach(Appender<ILoggingEvent> file, LoggerContext context) {
    Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    Logger own = context.getLogger(OWN);
    if (own.getLevel() == null) {
      Iterator<Appender<ILoggingEvent>> others = root.iteratorForAppenders();
      while (others.hasNext()) {
        ThresholdFilter errors = new ThresholdFilter();
        errors.setLevel(Level.ERROR.toString());
        errors.start();
        others.next().addFilter(errors);
      }
      own.setLevel(Level.INFO);
    }
    root.addAppender(file);
  }

  @Override
  public void close() throws IOException {
    appender.stop();
    lock.close();
  }
}
