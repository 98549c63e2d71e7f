package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.ReachedLimit.Bound;
import io.lifeboat.cluster.model.ClientOperation;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Judges a run while it continues. For each key it keeps the possible values, the writes that may
 * still take effect, and a few recent operations to explain a contradiction. Not thread-safe.
 */
public final class LinearizabilityMonitor {
  /** Limits for the live console, where a pause of a second would be noticeable. */
  public static final CheckLimits LIVE = new CheckLimits(50_000, Duration.ofMillis(200));

  private static final int MAX_KEYS = 20_000;

  /** The keys share this many recent operations, so that many keys need no more memory than few. */
  static final int RECENT_OF_ALL_KEYS = 20_000;

  private static final int FEWEST_RECENT = 4;
  private static final int MAX_RECENT = 100;

  private final CheckLimits limits;
  private final StartingValue startingValue;
  private final Map<String, KeyMonitor> keys = new HashMap<>();
  private final Set<KeyMonitor> changed = new LinkedHashSet<>();
  private long operations;
  private @Nullable HistoryConflict conflict;
  private @Nullable ReachedLimit limit;

  public LinearizabilityMonitor(CheckLimits limits, StartingValue startingValue) {
    this.limits = limits;
    this.startingValue = startingValue;
  }

  /**
   * Adds operations that have ended, in any order.
   *
   * @param completeUntilMicros every operation called before this moment has been given to this
   *     monitor: the earliest call among those still open, or the present when none is. Only what
   *     happened before it is judged
   */
  public void add(List<ClientOperation> ended, long completeUntilMicros) {
    if (conflict != null) {
      return;
    }
    for (ClientOperation operation : ended) {
      KeyMonitor key = keys.get(operation.key());
      if (key == null && keys.size() < MAX_KEYS) {
        key = new KeyMonitor(operation.key(), limits, startingValue);
        keys.put(operation.key(), key);
      }
      if (key == null) {
        limit = limit == null ? new ReachedLimit(operation.key(), Bound.OPERATIONS) : limit;
      } else {
        key.add(operation);
        changed.add(key);
        operations++;
      }
    }
    int recent =
        Math.clamp(RECENT_OF_ALL_KEYS / Math.max(1, keys.size()), FEWEST_RECENT, MAX_RECENT);
    for (KeyMonitor key : List.copyOf(changed)) {
      key.check(completeUntilMicros, recent);
      conflict = conflict == null ? key.conflict() : conflict;
      limit = limit == null ? key.limit() : limit;
      if (!key.hasPendingOperations()) {
        changed.remove(key);
      }
    }
  }

  /** How many operations are kept in memory. */
  int retainedCount() {
    return keys.values().stream().mapToInt(KeyMonitor::retainedCount).sum();
  }

  /** The result so far. A broken history stays broken. */
  public LinearizabilityResult result() {
    Verdict verdict =
        conflict != null
            ? Verdict.BROKEN
            : limit != null || operations == 0 ? Verdict.NOT_KNOWN : Verdict.HOLDS;
    return new LinearizabilityResult(
        verdict, operations, keys.size(), conflict, conflict == null ? limit : null);
  }
}
