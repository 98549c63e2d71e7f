package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.SearchBudget.ExceededException;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.ClientOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decides whether a complete history is linearizable. */
public final class LinearizabilityChecker {
  private LinearizabilityChecker() {}

  /**
   * Judges a history, key by key. Only the times matter, not the order of the list: an operation
   * that ended before another was called comes before it.
   */
  public static LinearizabilityResult check(
      List<ClientOperation> history, CheckLimits limits, StartingValue startingValue) {
    Map<String, List<ClientOperation>> keys = new LinkedHashMap<>();
    for (ClientOperation operation : history) {
      keys.computeIfAbsent(operation.key(), key -> new ArrayList<>()).add(operation);
    }
    long deadline = Environment.current().nanoTime() + limits.time().toNanos();
    ReachedLimit reached = null;
    for (Map.Entry<String, List<ClientOperation>> key : keys.entrySet()) {
      List<ClientOperation> operations = KeyHistory.of(key.getValue());
      SearchBudget budget =
          new SearchBudget(limits.configurations(), deadline, Environment.current()::nanoTime);
      try {
        List<ClientOperation> broken = KeyChecker.checkHistory(operations, startingValue, budget);
        if (broken != null) {
          HistoryConflict conflict =
              new ConflictFinder(key.getKey(), startingValue).explain(broken);
          return result(Verdict.BROKEN, history, keys.size(), conflict, null);
        }
      } catch (ExceededException e) {
        reached = reached == null ? new ReachedLimit(key.getKey(), e.bound()) : reached;
      }
    }
    boolean known = reached == null && !history.isEmpty();
    return result(known ? Verdict.HOLDS : Verdict.NOT_KNOWN, history, keys.size(), null, reached);
  }

  private static LinearizabilityResult result(
      Verdict verdict,
      List<ClientOperation> history,
      int keys,
      @Nullable HistoryConflict conflict,
      @Nullable ReachedLimit limit) {
    return new LinearizabilityResult(verdict, history.size(), keys, conflict, limit);
  }
}
