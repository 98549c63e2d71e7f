package io.lifeboat.cluster.model;

/**
 * How the requests of one class ended in a period.
 *
 * @param full answered in full
 * @param stale answered by a replica that may be behind
 * @param queued requests that waited for their class to be served again
 * @param refused refused with a reason, certainly without effect
 * @param failed failed for another reason, certainly without effect
 * @param notKnown not answered in time
 * @param arrived the requests that began in the period
 */
public record ClassFigures(
    RequestKind kind,
    RequestPriority priority,
    long full,
    long stale,
    long queued,
    long refused,
    long failed,
    long notKnown,
    long arrived) {

  /** How many requests ended in the period, in whatever way. */
  public long ended() {
    return full + stale + refused + failed + notKnown;
  }

  /** The requests that ended. A local read asks for a replica's answer, so that serves it. */
  public RequestCounts counts() {
    long local = kind == RequestKind.LOCAL_READ ? stale : 0;
    return new RequestCounts(ended(), full + local, stale - local, refused, failed, notKnown, 0);
  }
}
