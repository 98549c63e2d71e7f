package io.lifeboat.cluster.degradation;

import org.jspecify.annotations.Nullable;

/**
 * One operator setting, as one gateway knows it: the replicated value, and a local one that could
 * not be replicated yet. A local value applies at once, until the replicated value is at least as
 * new. Thread-safe.
 *
 * @param <T> the type of the value
 */
public final class Setting<T extends OperatorOverride> {
  private @Nullable T replicated;
  private @Nullable T local;

  /** Sets the value for this gateway only. */
  public synchronized void setLocally(T here) {
    local = here;
  }

  /**
   * Updates the replicated value.
   *
   * @param known null when it was never set
   * @return the local value that this replaces, or null
   */
  public synchronized @Nullable T updateReplicated(@Nullable T known) {
    replicated = known;
    T here = local;
    if (known == null || here == null || here.sinceMillis() > known.sinceMillis()) {
      return null;
    }
    local = null;
    return here;
  }

  /** The latest value that this gateway knows, expired or not; or null. */
  public synchronized @Nullable T current() {
    return local == null ? replicated : local;
  }

  /** The value that applies; null when there is none or it has expired. */
  public synchronized @Nullable T effectiveValue(long nowMillis) {
    T now = current();
    return now == null || now.isExpired(nowMillis) ? null : now;
  }

  /** Whether this gateway applies a value that is not replicated yet. */
  public synchronized boolean isLocal() {
    return local != null;
  }

  /** The value that must still be replicated, or null. */
  public synchronized @Nullable T unreplicatedValue() {
    return local;
  }
}
