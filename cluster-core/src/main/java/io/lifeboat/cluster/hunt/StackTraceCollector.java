package io.lifeboat.cluster.hunt;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Assigns stack traces to the runs in progress. A thread belongs to the run whose thread started
 * it. A trace on any other thread is assigned to all runs, as uncertain. Thread-safe.
 */
public final class StackTraceCollector {
  private static final int MAX_PER_RUN = 16;

  @SuppressWarnings("ThreadLocalUsage") // Each hunt has its own runs.
  private final InheritableThreadLocal<Capture> owner = new InheritableThreadLocal<>();

  private final Set<Capture> watches = ConcurrentHashMap.newKeySet();

  /**
   * Reports a stack trace. Call it on the thread on which the trace would be printed.
   *
   * @param text the message and the trace, as they would be printed
   */
  public void report(Throwable error, String text) {
    Throwable cause = error;
    for (int depth = 0; depth < MAX_PER_RUN && cause.getCause() != null; depth++) {
      cause = cause.getCause();
    }
    Symptom symptom =
        new Symptom(
            Symptom.Kind.STACK_TRACE,
            cause.getClass().getSimpleName(),
            firstApplicationFrame(cause),
            text);
    Capture own = owner.get();
    if (own != null && watches.contains(own)) {
      own.add(symptom, true);
    } else {
      List<Capture> all = List.copyOf(watches);
      all.forEach(watch -> watch.add(symptom, all.size() == 1));
    }
  }

  /** The first method outside the Java library. */
  private static String firstApplicationFrame(Throwable error) {
    for (StackTraceElement frame : error.getStackTrace()) {
      if (frame.getModuleName() == null) {
        return frame.getClassName() + "." + frame.getMethodName();
      }
    }
    return "";
  }

  /** Starts to collect the traces of a run on this thread. */
  Capture startCapture() {
    Capture watch = new Capture();
    owner.set(watch);
    watches.add(watch);
    return watch;
  }

  /** The traces of one run, one for each signature. */
  final class Capture implements AutoCloseable {
    private final Map<String, Symptom> certain = new ConcurrentHashMap<>();
    private final Map<String, Symptom> uncertain = new ConcurrentHashMap<>();

    private void add(Symptom symptom, boolean isCertain) {
      Map<String, Symptom> traces = isCertain ? certain : uncertain;
      if (traces.size() < MAX_PER_RUN) {
        traces.putIfAbsent(symptom.signature(), symptom);
      }
    }

    List<Symptom> attributedTraces() {
      return List.copyOf(certain.values());
    }

    /** The traces that this run or another one at the same time caused. */
    List<Symptom> ambiguousTraces() {
      return List.copyOf(uncertain.values());
    }

    @Override
    public void close() {
      watches.remove(this);
      owner.remove();
    }
  }
}
