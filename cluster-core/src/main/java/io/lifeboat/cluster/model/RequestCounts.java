package io.lifeboat.cluster.model;

/**
 * Requests that were due, and their outcomes. Each request gets exactly one outcome.
 *
 * @param served answered as the client asked, which for a local read means by a replica
 * @param fromReplica answered by a replica in place of the leader, so possibly stale
 * @param refused refused with a reason, certainly without effect
 * @param failed failed for another reason, certainly without effect
 * @param notKnown not answered in time
 * @param notSent skipped, because the clients were still waiting
 */
public record RequestCounts(
    long due,
    long served,
    long fromReplica,
    long refused,
    long failed,
    long notKnown,
    long notSent) {
  public static final RequestCounts NONE = new RequestCounts(0, 0, 0, 0, 0, 0, 0);

  /** Served in full or from a replica. */
  public long answered() {
    return served + fromReplica;
  }

  public long notServed() {
    return refused + failed + notKnown + notSent;
  }

  public long ended() {
    return answered() + notServed();
  }

  /** The requests that have no outcome yet. */
  public long open() {
    return Math.max(0, due - ended());
  }

  /**
   * The answered share of the requests with an outcome; NaN without any. It is rounded down to two
   * decimals, so that 100 means that none was missed.
   */
  public double answeredPercent() {
    return Math.floor(10_000.0 * answered() / ended()) / 100;
  }

  public RequestCounts plus(RequestCounts other) {
    return new RequestCounts(
        due + other.due,
        served + other.served,
        fromReplica + other.fromReplica,
        refused + other.refused,
        failed + other.failed,
        notKnown + other.notKnown,
        notSent + other.notSent);
  }
}
