package io.lifeboat.console.ui.kit.fx;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Merges consecutive late answers into one log line with the stack of the longest. Not thread-safe.
 */
final class StallAggregator {
  /** A series is over after this time without a late answer. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** A series that does not end is logged in parts. */
  private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(5);

  private static final int DEPTH = 30;

  private int count;
  private long firstNanos;
  private long lastNanos;
  private long longestNanos;
  private List<StackTraceElement> where = List.of();

  /**
   * Adds a late answer.
   *
   * @param stack where the thread was, or null if unknown
   */
  void add(long nowNanos, long tookNanos, StackTraceElement @Nullable [] stack) {
    if (count == 0) {
      firstNanos = nowNanos - tookNanos;
    }
    count++;
    lastNanos = nowNanos;
    if (tookNanos > longestNanos) {
      longestNanos = tookNanos;
      where = stack == null ? List.of() : List.of(stack);
    }
  }

  /** Returns the log line of a finished series, once. */
  Optional<String> flushIfFinished(long nowNanos) {
    boolean over = nowNanos - lastNanos >= PAUSE_NANOS || nowNanos - firstNanos >= LONGEST_NANOS;
    return over ? flush() : Optional.empty();
  }

  /** Returns the log line of the current series, if any, and starts a new one. */
  Optional<String> flush() {
    if (count == 0) {
      return Optional.empty();
    }
    String line =
        String.format(
            Locale.ROOT,
            "The window answered too late %d times in %.1f s, after %d ms at most; it was at %s",
            count,
            (lastNanos - firstNanos) / 1e9,
            TimeUnit.NANOSECONDS.toMillis(longestNanos),
            where.isEmpty()
                ? "a place that is not known"
                : where.stream()
                    .limit(DEPTH)
                    .map(StackTraceElement::toString)
                    .collect(Collectors.joining(" < ")));
    count = 0;
    longestNanos = 0;
    where = List.of();
    return Optional.of(line);
  }
}
