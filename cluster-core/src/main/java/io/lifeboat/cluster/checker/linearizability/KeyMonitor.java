package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.checker.linearizability.ReachedLimit.Bound;
import io.lifeboat.cluster.checker.linearizability.SearchBudget.ExceededException;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.ClientOperation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Judges one key while the run continues. */
final class KeyMonitor {
  /**
   * The maximum number of operations to buffer while waiting for a moment at which none is open.
   */
  private static final int MAX_WAITING = 20_000;

  private static final int MAX_REMEMBERED = 10_000;

  private final String key;
  private final CheckLimits limits;

  /** The possible values before the first operation in {@link #recent}. */
  private StartingValue recentStart;

  private KeyChecker checker;
  private final List<ClientOperation> waiting = new ArrayList<>();
  private final List<ClientOperation> recent = new ArrayList<>();
  private @Nullable HistoryConflict conflict;
  private @Nullable ReachedLimit limit;

  KeyMonitor(String key, CheckLimits limits, StartingValue startingValue) {
    this.key = key;
    this.limits = limits;
    this.recentStart = startingValue;
    this.checker = new KeyChecker(startingValue);
  }

  void add(ClientOperation operation) {
    if (conflict == null && limit == null) {
      waiting.add(operation);
    }
  }

  /**
   * Judges up to the last moment at which no answered operation was open.
   *
   * @param mostRecent how many judged operations to keep at least; at most twice as many are kept
   */
  void check(long completeUntilMicros, int mostRecent) {
    List<ClientOperation> history = KeyHistory.of(waiting);
    int closed = closedPrefixLength(history, completeUntilMicros);
    if (closed > 0) {
      List<ClientOperation> segment = List.copyOf(history.subList(0, closed));
      waiting.clear();
      waiting.addAll(history.subList(closed, history.size()));
      check(segment, mostRecent);
    }
    if (waiting.size() > MAX_WAITING || checker.retainedSize() > MAX_REMEMBERED) {
      giveUp(Bound.OPERATIONS);
    }
  }

  /**
   * The length of the longest prefix, in call order, whose operations all ended before the next one
   * was called.
   */
  private static int closedPrefixLength(List<ClientOperation> history, long completeUntilMicros) {
    int closed = 0;
    long latestEnd = Long.MIN_VALUE;
    for (int at = 0; at < history.size(); at++) {
      ClientOperation operation = history.get(at);
      if (operation.calledMicros() >= completeUntilMicros) {
        return closed;
      }
      if (latestEnd < operation.calledMicros()) {
        closed = at;
      }
      if (KeyHistory.isAnswered(operation)) {
        latestEnd = Math.max(latestEnd, KeyHistory.endMicros(operation));
      }
    }
    return latestEnd < completeUntilMicros ? history.size() : closed;
  }

  private void check(List<ClientOperation> segment, int mostRecent) {
    SearchBudget budget =
        new SearchBudget(
            limits.configurations(),
            Environment.current().nanoTime() + limits.time().toNanos(),
            Environment.current()::nanoTime);
    try {
      List<ClientOperation> broken = checker.checkSegment(segment, budget);
      recent.addAll(segment);
      if (broken != null) {
        conflict = explain(broken);
        waiting.clear();
        recent.clear();
      } else if (recent.size() > 2 * mostRecent) {
        recent.subList(0, recent.size() - mostRecent).clear();
        recentStart = StartingValue.NOT_KNOWN;
      }
    } catch (ExceededException e) {
      giveUp(e.bound());
    }
  }

  /**
   * Explains a conflict. Includes the preceding operations, so that the conflict shows the write
   * that a read missed.
   */
  private HistoryConflict explain(List<ClientOperation> broken) {
    ConflictFinder finder = new ConflictFinder(key, recentStart);
    return finder.explain(finder.isNonLinearizable(recent) ? recent : broken);
  }

  /**
   * Stops judging this key. Resuming later would be unsound, because a forgotten write may still
   * take effect.
   */
  private void giveUp(Bound bound) {
    limit = new ReachedLimit(key, bound);
    waiting.clear();
    recent.clear();
    checker = new KeyChecker(StartingValue.NOT_KNOWN);
  }

  /** How many operations are kept in memory. */
  int retainedCount() {
    return waiting.size() + recent.size();
  }

  /** Whether any operations are waiting to be judged. */
  boolean hasPendingOperations() {
    return !waiting.isEmpty();
  }

  @Nullable HistoryConflict conflict() {
    return conflict;
  }

  @Nullable ReachedLimit limit() {
    return limit;
  }
}
