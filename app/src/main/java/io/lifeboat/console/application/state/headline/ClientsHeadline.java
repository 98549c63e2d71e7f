package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.timeline.ClientAvailability;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.Optional;

/** Says what clients get at this moment. */
final class ClientsHeadline {
  /** For this long after an outage, the sentence says how long it lasted. */
  private static final long RECALL_MICROS = 30_000_000;

  private ClientsHeadline() {}

  /** Whether there is anything to say. A cluster may never have had a request. */
  static boolean isKnown(ConsoleState state) {
    return state.service().status() == ServiceStatus.DOWN
        || WriteRefusal.of(state).isPresent()
        || TrafficHeadline.isStrained(state)
        || (!state.run().isStarting() && !state.client().account().slots().isEmpty());
  }

  static Text describe(ConsoleState state) {
    if (state.service().status() == ServiceStatus.DOWN) {
      return Text.of(
          doReplicasAnswer(state) ? HeadlineMsg.CLIENTS_READS_ONLY : HeadlineMsg.SERVICE_DOWN);
    }
    RecentService recent = RecentService.of(state);
    return WriteRefusal.of(state)
        .map(refusal -> refusal.sentence(state.ledger().symptomsOnly()))
        .or(() -> ShopHeadline.describe(state).filter(_ -> TrafficHeadline.isStrained(state)))
        .or(() -> TrafficHeadline.describeLosses(state, recent))
        .orElseGet(() -> describe(recent, state));
  }

  private static Text describe(RecentService recent, ConsoleState state) {
    if (recent.judged() == 0) {
      boolean isIdle = !state.workload().enabled() && recent.counts().due() == 0;
      return Text.of(isIdle ? HeadlineMsg.CLIENTS_IDLE : HeadlineMsg.CLIENTS_NOT_KNOWN);
    }
    if (recent.isBehind() || recent.overdue() > recent.counts().notServed()) {
      return Text.of(
          recent.ended().counts().notServed() > 0
              ? HeadlineMsg.CLIENTS_WAITING_AND_MISSED
              : HeadlineMsg.CLIENTS_WAITING);
    }
    if (recent.missed() > 0) {
      return Text.of(HeadlineMsg.CLIENTS_SHARE, (int) recent.servedPercent());
    }
    if (recent.counts().fromReplica() > 0) {
      return Text.of(HeadlineMsg.CLIENTS_STALE);
    }
    return lastOutage(state)
        .map(length -> Text.of(HeadlineMsg.CLIENTS_SERVED_AGAIN, length))
        .orElse(Text.of(HeadlineMsg.CLIENTS_SERVED));
  }

  /** Replicas may answer in place of the leader, and they answer local reads anyway. */
  private static boolean doReplicasAnswer(ConsoleState state) {
    ServiceAccount account = state.client().account();
    long now = state.nowMicros();
    long from = now - RecentService.WINDOW_MICROS;
    Long down = state.service().downSinceMicros();
    RequestCounts counts =
        account
            .between(down == null ? from : Math.max(from, down + ServiceAccount.SLOT_MICROS), now)
            .counts();
    return (down == null ? counts.fromReplica() : counts.answered()) > 0;
  }

  /**
   * As the timeline shows it. After a later fault, it would be taken for the effect of that one.
   */
  private static Optional<Duration> lastOutage(ConsoleState state) {
    long now = state.nowMicros();
    return state.timeline().clients().within(now - RECALL_MICROS, now).reversed().stream()
        .filter(period -> period.value() == ClientAvailability.UNAVAILABLE)
        .findFirst()
        .filter(outage -> !state.timeline().hasFaultSince(outage.endMicros(now)))
        .map(outage ->
            Duration.ofNanos(state.timeline().outageMicrosAt(outage.endMicros(now)) * 1_000))
        .filter(length -> length.toSeconds() > 0);
  }
}
