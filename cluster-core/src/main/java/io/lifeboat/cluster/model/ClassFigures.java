package io.lifeboat.cluster.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How the requests of one class ended in a period.
 *
 * @param full answered in full
 * @param stale answered by a replica that may be behind
 * @param queued requests that waited for their class to be served again
 * @param refused refused with a reason, certainly without effect
 * @param failed failed for another reason, certainly without effect
 * @param notKnown not answered in time
 * @param arrived the requests that began in the period; null in older recordings
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ClassFigures(
    RequestKind kind,
    RequestPriority priority,
    long full,
    long stale,
    long queued,
    long refused,
    long failed,
    long notKnown,
    @Nullable Long arrived) {

  /** How many requests ended in the period, in whatever way. */
  public long ended() {
    return full + stale + refused + failed + notKnown;
  }
}
