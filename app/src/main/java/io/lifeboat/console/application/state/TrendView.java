package io.lifeboat.console.application.state;

import io.lifeboat.console.application.state.trend.Series;

/**
 * The data of the live trends for at most five minutes.
 *
 * @param throughput acknowledged operations per second
 * @param commitSpread the difference between the highest and the lowest commit index of running
 *     nodes
 * @param suspicion the highest φ between any two nodes, up to {@value #MAX_SUSPICION}
 * @param admission how the gateway handles requests
 */
public record TrendView(
    Series throughput,
    Series p50Ms,
    Series p99Ms,
    Series commitSpread,
    Series suspicion,
    AdmissionTrends admission) {
  /**
   * Higher values add no information: at this φ, the odds that a running node is silent for so long
   * are 1 in 10^20.
   */
  public static final int MAX_SUSPICION = 20;

  public static final TrendView NONE =
      new TrendView(
          Series.EMPTY,
          Series.EMPTY,
          Series.EMPTY,
          Series.EMPTY,
          Series.EMPTY,
          AdmissionTrends.NONE);
}
