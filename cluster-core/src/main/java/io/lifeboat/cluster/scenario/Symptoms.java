package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.account.ServiceAccount;
import org.jspecify.annotations.Nullable;

/**
 * What an operator would have noticed while a scenario's clock ran.
 *
 * @param elections how many were won
 * @param quietMs the time from the last of them, or from the start, to the end
 * @param alarms null if they were not watched
 * @param service the account of the whole run
 * @param clockStartMicros on the clock of the facts
 */
record Symptoms(
    long elections,
    long quietMs,
    AlarmWatch.@Nullable Seen alarms,
    ServiceAccount service,
    long clockStartMicros) {

  /** Requests that were due while the clock ran may end after it has stopped. */
  Symptoms with(ServiceAccount settled) {
    return new Symptoms(elections, quietMs, alarms, settled, clockStartMicros);
  }
}
