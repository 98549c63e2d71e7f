package io.lifeboat.console.cli.installation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.FileAppender;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.StandardStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the process when its memory runs out. Executors and futures swallow an {@link
 * OutOfMemoryError}, but the JVM clears all soft references before it throws one, so the watchdog
 * keeps one as a sensor. The JVM's own flag would exit without advice and without shutdown hooks.
 */
public final class MemoryWatchdog {
  private static final Logger log = LoggerFactory.getLogger(MemoryWatchdog.class);
  private static final long TICK_MS = 1_000;
  private static final long HOOKS_LIMIT_MS = 10_000;
  private static final int RESERVE_BYTES = 4 << 20;
  private static final int MAX_CAUSES = 16;

  /** The process has one, like its handler for uncaught errors. */
  private static volatile @Nullable MemoryWatchdog running;

  private final ReferenceQueue<Object> cleared = new ReferenceQueue<>();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("memory-watchdog").unstarted(this::watch);
  private final Thread closer =
      Thread.ofPlatform().daemon().name("memory-exit").unstarted(this::close);
  private final FileOutputStream standardError = new FileOutputStream(FileDescriptor.err);
  private final String sentence;
  private final byte[] line;
  private final boolean showsDialog;

  /** Released at the end, so that the dialog and the shutdown hooks have room. */
  @SuppressWarnings("UnusedVariable")
  private byte @Nullable [] reserve = new byte[RESERVE_BYTES];

  private volatile SoftReference<Object> sensor = new SoftReference<>(new Object(), cleared);
  private volatile @Nullable Throwable uncaught;
  private volatile boolean isWorkDone;

  /** Prepared at each tick, because other threads may take the reserve before it is written. */
  private volatile @Nullable LogLine logLine;

  @SuppressWarnings("ArrayRecordComponent")
  private record LogLine(FileAppender<ILoggingEvent> file, byte[] bytes) {}

  private MemoryWatchdog(Messages messages, boolean showsDialog) {
    this.showsDialog = showsDialog;
    // A packaged program has no script, and only this variable overrides its flags.
    String variable =
        System.getProperty("jpackage.app-path") == null ? "LIFEBOAT_JAVA_OPTS" : "_JAVA_OPTIONS";
    long gigabytes = Math.ceilDiv(2 * (Runtime.getRuntime().maxMemory() >> 20), 1_024);
    sentence = messages.get(CliMsg.OUT_OF_MEMORY, variable + "=-Xmx" + gigabytes + "g");
    line =
        ("lifeboat: " + sentence + System.lineSeparator())
            .getBytes(StandardStream.STDERR.charset());
  }

  /**
   * Runs the work of this process and returns its exit code. Never returns if memory runs out.
   *
   * @param showsDialog whether a printed line would be lost
   */
  public static int guard(Messages messages, boolean showsDialog, IntSupplier work) {
    MemoryWatchdog watchdog = new MemoryWatchdog(messages, showsDialog);
    // This call loads the JDK's classes for halting while there is room for them.
    Runtime.getRuntime().removeShutdownHook(watchdog.closer);
    running = watchdog;
    watchdog.thread.start();
    try {
      return work.getAsInt();
    } catch (Error e) {
      takes(e);
      throw e;
    } finally {
      watchdog.finish();
    }
  }

  /** Names the log file that also gets the line. */
  public static void logTo(FileAppender<ILoggingEvent> file) {
    MemoryWatchdog watchdog = running;
    if (watchdog != null) {
      watchdog.prepareLogLine(file);
    }
  }

  /** Whether this uncaught error is a lack of memory, for which the process now ends. */
  public static boolean takes(Throwable error) {
    MemoryWatchdog watchdog = running;
    Throwable cause = error;
    for (int i = 0; watchdog != null && cause != null && i < MAX_CAUSES; i++) {
      if (cause instanceof OutOfMemoryError) {
        watchdog.uncaught = cause;
        watchdog.sensor.enqueue();
        return true;
      }
      cause = cause.getCause();
    }
    return false;
  }

  /** Work that has lost a task to a lack of memory must not report its own exit code. */
  private void finish() {
    isWorkDone = true;
    if (uncaught == null && !sensor.refersTo(null)) {
      return;
    }
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        log.trace("A shutdown hook has interrupted the work", e);
      }
    }
  }

  private void watch() {
    try {
      if (!awaitExhaustion()) {
        return;
      }
    } catch (RuntimeException | Error e) {
      // Without memory, loading a class fails with errors of many types.
      if (!takes(e) && !sensor.refersTo(null)) {
        throw e;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return;
    }
    try {
      reserve = null;
      write(standardError, line);
      LogLine prepared = logLine;
      if (prepared != null) {
        write(prepared.file().getOutputStream(), prepared.bytes());
      }
      closer.start();
      closer.join(HOOKS_LIMIT_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      // Nodes notice the end of this process, and exit too.
      Runtime.getRuntime().halt(ExitCode.UNEXPECTED);
    }
  }

  /** False if the work has ended first. */
  private boolean awaitExhaustion() throws InterruptedException {
    long tick = System.nanoTime();
    long collectedAfter = tick;
    long collections = 0;
    long freeMb = freeMb();
    // Loaded after the first tick, so that a short command never pays for them.
    List<GarbageCollectorMXBean> collectors = null;
    while (true) {
      cleared.remove(TICK_MS);
      if (uncaught != null) {
        return true;
      }
      if (collectors == null) {
        collectors = ManagementFactory.getGarbageCollectorMXBeans();
      }
      long now = System.nanoTime();
      long count = 0;
      for (GarbageCollectorMXBean each : collectors) {
        count += each.getCollectionCount();
      }
      // Reading it also marks it as used.
      if (sensor.get() == null) {
        long ageSeconds = TimeUnit.NANOSECONDS.toSeconds(now - collectedAfter);
        long heapMb = Runtime.getRuntime().maxMemory() >> 20;
        if (!clearsEarly(collectors)
            && !mayHaveExpired(ageSeconds, Math.min(freeMb, freeMb()), heapMb)) {
          return true;
        }
        sensor = new SoftReference<>(new Object(), cleared);
      }
      if (isWorkDone) {
        return uncaught != null;
      }
      if (count != collections) {
        collectedAfter = tick;
      }
      collections = count;
      tick = now;
      freeMb = freeMb();
      LogLine prepared = logLine;
      if (prepared != null) {
        prepareLogLine(prepared.file());
      }
    }
  }

  private void prepareLogLine(FileAppender<ILoggingEvent> file) {
    var logger = ((LoggerContext) file.getContext()).getLogger(MemoryWatchdog.class);
    LoggingEvent event = new LoggingEvent("", logger, Level.ERROR, sentence, null, null);
    logLine = new LogLine(file, file.getEncoder().encode(event));
  }

  /**
   * The JVM also clears a soft reference that was unused for one second per free megabyte. It dates
   * a use by the collection before it, so the sensor ages while the process is idle or suspended.
   * With a sixteenth of the heap left, memory has as good as run out.
   */
  static boolean mayHaveExpired(long ageSeconds, long freeMb, long heapMb) {
    return ageSeconds > Math.max(Math.max(8, heapMb / 16), freeMb / 2);
  }

  /** These collectors clear soft references as soon as they fall behind. */
  private static boolean clearsEarly(List<GarbageCollectorMXBean> collectors) {
    for (GarbageCollectorMXBean each : collectors) {
      if (each.getName().startsWith("ZGC") || each.getName().startsWith("Shenandoah")) {
        return true;
      }
    }
    return false;
  }

  private static long freeMb() {
    Runtime runtime = Runtime.getRuntime();
    return (runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory()) >> 20;
  }

  /** Needs no memory. */
  private static void write(OutputStream out, byte[] bytes) {
    try {
      out.write(bytes);
      out.flush();
    } catch (IOException e) {
      log.debug("The lack of memory cannot be reported", e);
    }
  }

  private void close() {
    try {
      if (showsDialog) {
        StartFailure.showDialog(sentence);
      }
      if (uncaught != null) {
        log.info("The lack of memory was noticed here", uncaught);
      }
    } finally {
      Runtime.getRuntime().exit(ExitCode.UNEXPECTED);
    }
  }
}
