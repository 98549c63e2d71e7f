package io.lifeboat.cluster.degradation.script;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/** The processor time of a thread, in nanoseconds; on Windows in steps of 16 ms. */
final class ProcessorTime {
  /** Returned where the JVM does not measure it. */
  static final long UNKNOWN = -1;

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final boolean IS_KNOWN =
      THREADS.isThreadCpuTimeSupported() && THREADS.isThreadCpuTimeEnabled();

  private ProcessorTime() {}

  /** The processor time of a thread; unknown if the thread has ended. */
  static long of(Thread thread) {
    return IS_KNOWN ? THREADS.getThreadCpuTime(thread.threadId()) : UNKNOWN;
  }
}
