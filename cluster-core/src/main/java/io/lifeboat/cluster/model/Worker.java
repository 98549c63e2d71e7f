package io.lifeboat.cluster.model;

/**
 * One of Lifeboat's two workers, or a copy of the user's own program.
 *
 * @param token the fencing token with which it believes to be active; 0 if it does not
 * @param cutOff whether its requests do not reach the cluster
 */
public record Worker(String name, long token, Status status, boolean cutOff) {
  /** The state of its process. */
  public enum Status {
    RUNNING,
    FROZEN,
    KILLED
  }

  public static Worker running(String name, long token) {
    return new Worker(name, token, Status.RUNNING, false);
  }

  /** A frozen worker keeps its belief, but does no work. */
  public boolean works() {
    return token > 0 && status == Status.RUNNING;
  }
}
