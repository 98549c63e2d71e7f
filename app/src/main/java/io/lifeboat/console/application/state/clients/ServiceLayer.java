package io.lifeboat.console.application.state.clients;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.application.text.Text;

/** The layers of a bar in the clients' chart, from the bottom up. */
public enum ServiceLayer {
  SERVED,
  FROM_REPLICA,
  LATE,
  WAITING,
  REFUSED,
  TIMED_OUT,
  NOT_SENT,
  RETRIES;

  /**
   * The latencies do not say who answered. Late answers are taken from the leader's first, so that
   * those of replicas, which may be stale, stay visible.
   */
  public long count(ServiceBar bar) {
    RequestCounts counts = bar.counts();
    return switch (this) {
      case SERVED -> Math.max(0, counts.served() - bar.late());
      case FROM_REPLICA -> Math.min(counts.fromReplica(), counts.answered() - bar.late());
      case LATE -> bar.late();
      case WAITING -> counts.open();
      case REFUSED -> counts.refused();
      case TIMED_OUT -> counts.failed() + counts.notKnown();
      case NOT_SENT -> counts.notSent();
      case RETRIES -> bar.retries();
    };
  }

  public boolean isNotServed() {
    return this == REFUSED || this == TIMED_OUT || this == NOT_SENT;
  }

  /** Without latencies, the name must not suggest that the answers came in time. */
  public Text label(boolean hasLatencies) {
    return switch (this) {
      case SERVED -> Text.of(hasLatencies ? ClientsMsg.SERVED : ClientsMsg.SERVED_UNTIMED);
      case FROM_REPLICA -> Text.of(ClientsMsg.FROM_REPLICA);
      case LATE -> Text.of(ClientsMsg.LATE, Requests.LATE_MS);
      case WAITING -> Text.of(ClientsMsg.WAITING);
      case REFUSED -> Text.of(ClientsMsg.REFUSED);
      case TIMED_OUT -> Text.of(ClientsMsg.TIMED_OUT);
      case NOT_SENT -> Text.of(ClientsMsg.NOT_SENT);
      case RETRIES -> Text.of(ClientsMsg.RETRIES);
    };
  }
}
