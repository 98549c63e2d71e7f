package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.checker.linearizability.SearchBudget.ExceededException;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a history without a legal order to a minimal subset that has none either. It leaves out
 * ever smaller groups of operations as long as the rest stays broken. The writes that an operation
 * saw stay with it; see {@link ObservedWrites}.
 */
final class ConflictFinder {
  private static final long MAX_NANOS = Duration.ofSeconds(3).toNanos();
  private static final long MAX_CONFIGURATIONS = 2_000_000;

  private static final int LONG_HISTORY = 500;

  private final String key;
  private final StartingValue startingValue;
  private final long deadlineNanos = Environment.current().nanoTime() + MAX_NANOS;

  ConflictFinder(String key, StartingValue startingValue) {
    this.key = key;
    this.startingValue = startingValue;
  }

  /** Whether these operations alone have no legal order; false when that is not known. */
  boolean isNonLinearizable(List<ClientOperation> part) {
    return findUnexplained(part) != null;
  }

  /** Explains why a part of the history of a key has no legal order. */
  HistoryConflict explain(List<ClientOperation> broken) {
    List<ClientOperation> smallest = shrink(findViolatingSuffix(broken));
    List<ClientOperation> order = LegalOrderSearch.findLongest(smallest, startingValue);
    return ConflictClassifier.classify(key, smallest, order, culprit(smallest, order));
  }

  /** The operation that contradicts the others: the first one to end that returned something. */
  private static ClientOperation culprit(
      List<ClientOperation> operations, List<ClientOperation> order) {
    return operations.stream()
        .filter(one -> !order.contains(one))
        .min(
            Comparator.comparing((ClientOperation one) -> !ObservedWrites.isObserver(one))
                .thenComparingLong(KeyHistory::endMicros))
        .orElseGet(operations::getLast);
  }

  /**
   * Finds a suffix of the history that has no legal order. The search stops at the contradiction,
   * so the end of a long history usually contains it.
   */
  private List<ClientOperation> findViolatingSuffix(List<ClientOperation> history) {
    int size = history.size();
    if (size <= LONG_HISTORY) {
      return history;
    }
    for (ClientOperation one : history.subList(size - LONG_HISTORY, size)) {
      if (isReadOfUnwrittenValue(one, history) && isNonLinearizable(List.of(one))) {
        return List.of(one);
      }
    }
    for (int last = 1; last < LONG_HISTORY; last *= 2) {
      List<ClientOperation> end =
          ObservedWrites.withRequiredWrites(history.subList(size - last, size), history);
      if (end.size() > size / 2) {
        break;
      }
      if (isNonLinearizable(end)) {
        return end;
      }
    }
    return history;
  }

  private static boolean isReadOfUnwrittenValue(
      ClientOperation read, List<ClientOperation> history) {
    return read.action() == ClientAction.READ
        && history.stream()
            .filter(ObservedWrites::isWrite)
            .noneMatch(write ->
                write.action() == ClientAction.APPEND
                    || Objects.equals(KeyHistory.writtenValue(write), read.result()));
  }

  private List<ClientOperation> shrink(List<ClientOperation> history) {
    List<ClientOperation> smallest = history;
    int group = Math.max(1, history.size() / 2);
    while (Environment.current().nanoTime() - deadlineNanos < 0) {
      int before = smallest.size();
      for (int from = 0;
          from < smallest.size() && Environment.current().nanoTime() - deadlineNanos < 0; ) {
        int to = Math.min(smallest.size(), from + group);
        List<ClientOperation> rest = new ArrayList<>(smallest.subList(0, from));
        rest.addAll(smallest.subList(to, smallest.size()));
        List<ClientOperation> candidate = ObservedWrites.withRequiredWrites(rest, smallest);
        if (candidate.size() < smallest.size() && findUnexplained(candidate) != null) {
          smallest = candidate;
        } else {
          from = to;
        }
      }
      if (group == 1 && smallest.size() == before) {
        break;
      }
      group = Math.max(1, Math.min(group, smallest.size()) / 2);
    }
    return smallest;
  }

  private @Nullable ClientOperation findUnexplained(List<ClientOperation> history) {
    try {
      return ConfigurationSearch.firstUnexplained(
          history,
          startingValue,
          new SearchBudget(MAX_CONFIGURATIONS, deadlineNanos, Environment.current()::nanoTime));
    } catch (ExceededException e) {
      return null; // The rest is not known to be broken, so this group of operations stays.
    }
  }
}
