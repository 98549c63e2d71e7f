package io.lifeboat.console.application.state;

import io.lifeboat.console.application.state.trend.Series;

/**
 * How the gateway handled requests, in requests per second; empty without reports.
 *
 * @param full answered in full
 * @param stale answered by a replica that may be behind
 * @param queued requests that waited for their class to be served again
 * @param refused refused with a reason
 */
public record AdmissionTrends(Series full, Series stale, Series queued, Series refused) {
  public static final AdmissionTrends NONE =
      new AdmissionTrends(Series.EMPTY, Series.EMPTY, Series.EMPTY, Series.EMPTY);
}
