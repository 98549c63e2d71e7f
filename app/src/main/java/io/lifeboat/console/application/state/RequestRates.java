package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.RequestCounts;

/**
 * What happened to requests, per second.
 *
 * @param offered the requests that became due; the others are requests that ended
 * @param served answered in full. A local read asks for a replica's answer, so it counts here
 * @param stale answered by a replica in place of the leader
 * @param refused refused with a reason
 * @param timedOut not answered in time, or failed
 * @param notSent skipped, because the clients were still waiting
 */
public record RequestRates(
    double offered, double served, double stale, double refused, double timedOut, double notSent) {
  public static final RequestRates NONE = new RequestRates(0, 0, 0, 0, 0, 0);

  /** The share of one period in the rates of a time of this length. */
  public static RequestRates of(ClassFigures counted, double seconds) {
    RequestRates ended = of(counted.counts(), seconds);
    return new RequestRates(
        counted.arrived() / seconds, ended.served, ended.stale, ended.refused, ended.timedOut, 0);
  }

  /**
   * The rates of these requests in a time of this length. Requests that are withdrawn after a sleep
   * of the machine were offered earlier, so they do not lower the load.
   */
  public static RequestRates of(RequestCounts counts, double seconds) {
    return new RequestRates(
        Math.max(0, counts.due()) / seconds,
        counts.served() / seconds,
        counts.fromReplica() / seconds,
        counts.refused() / seconds,
        (counts.failed() + counts.notKnown()) / seconds,
        counts.notSent() / seconds);
  }

  public double ended() {
    return served + stale + refused + timedOut + notSent;
  }

  public RequestRates plus(RequestRates other) {
    return new RequestRates(
        offered + other.offered,
        served + other.served,
        stale + other.stale,
        refused + other.refused,
        timedOut + other.timedOut,
        notSent + other.notSent);
  }
}
