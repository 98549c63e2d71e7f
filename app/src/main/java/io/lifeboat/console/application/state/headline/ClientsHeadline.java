package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;

/** Says what clients get at this moment. */
final class ClientsHeadline {
  private static final long SECOND_MICROS = 1_000_000;

  /** For this long after the last failure, the sentence says how long the failures lasted. */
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
    long seconds = failingMicros(state) / SECOND_MICROS;
    return seconds == 0
        ? Text.of(HeadlineMsg.CLIENTS_SERVED)
        : Text.of(HeadlineMsg.CLIENTS_SERVED_AGAIN, seconds);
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
   * The length of the last period with failures; 0 if it is long ago, or was the cluster's start.
   */
  private static long failingMicros(ConsoleState state) {
    List<ServiceAccount.Slot> slots = state.client().account().slots();
    long length = 0;
    long calm = 0;
    for (int place = slots.size() - 1; place >= 0; place--) {
      ServiceAccount.Slot slot = slots.get(place);
      if (length == 0
          ? slot.fromMicros() < state.nowMicros() - RECALL_MICROS
          : calm > RecentService.WINDOW_MICROS) {
        return length;
      }
      if (slot.requests().counts().notServed() > 0) {
        if (place == 0) {
          return 0;
        }
        length += length == 0 ? ServiceAccount.SLOT_MICROS : calm;
        calm = 0;
      }
      calm += RecentService.stepMicros(slots, place);
    }
    return length;
  }
}
