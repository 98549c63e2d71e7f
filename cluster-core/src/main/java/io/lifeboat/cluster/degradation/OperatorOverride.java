package io.lifeboat.cluster.degradation;

import org.jspecify.annotations.Nullable;

/**
 * A setting made by an operator. Times are wall-clock times in milliseconds since 1970, because
 * settings outlive the process.
 */
public interface OperatorOverride {

  /** When it was set. The latest setting wins. */
  long sinceMillis();

  /** When it expires; null for never. */
  @Nullable Long untilMillis();

  /** Whether it has expired. */
  default boolean isExpired(long nowMillis) {
    Long until = untilMillis();
    return until != null && nowMillis >= until;
  }
}
