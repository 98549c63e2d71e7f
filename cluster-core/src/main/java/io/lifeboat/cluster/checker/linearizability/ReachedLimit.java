package io.lifeboat.cluster.checker.linearizability;

/**
 * Why a verdict is not known.
 *
 * @param key the key whose operations could not be judged
 */
public record ReachedLimit(String key, Bound bound) {

  /** A limit of the judgement. */
  public enum Bound {
    /** Too many possible orders: {@link CheckLimits#configurations}. */
    CONFIGURATIONS,
    /** The time limit was reached: {@link CheckLimits#time}. */
    TIME,
    /** Too many operations had to be kept until they could be judged. */
    OPERATIONS
  }
}
