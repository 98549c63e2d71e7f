package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.Text;

/**
 * The condition of the alarm on what clients get.
 *
 * @param critical whether critical requests are failing
 * @param untilMicros when it ends unless more requests become due
 */
public record FailingRequests(boolean critical, long untilMicros) {
  void addSignalTo(SignalCollector signals) {
    AlarmKey key = AlarmKey.cluster(AlarmKind.REQUESTS_FAILING);
    signals.addUntil(key, untilMicros);
    if (critical) {
      signals.setTitle(key, Text.of(AlarmMsg.REQUESTS_FAILING_CRITICAL));
    }
  }
}
