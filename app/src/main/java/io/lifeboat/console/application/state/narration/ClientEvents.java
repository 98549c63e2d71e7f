package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.timeline.ClientAvailability;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.Set;

/** Describes client requests and the availability of the service. */
final class ClientEvents {
  private ClientEvents() {}

  static EventText workload(NarrationContext context, WorkloadSettings s) {
    EventText event =
        s.enabled()
            ? clientEvent(
                Severity.NORMAL,
                context.after().isLoadReplaced()
                    ? Text.of(FactsMsg.WORKLOAD_REPLACED)
                    : Text.of(FactsMsg.WORKLOAD_ON, s.operationsPerSecond(), s.writePercent()),
                Text.of(FactsMsg.WORKLOAD_ON_WHY, s.keys(), s.valueBytes()))
            : clientEvent(
                Severity.NOTICE,
                Text.of(FactsMsg.WORKLOAD_OFF),
                Text.of(FactsMsg.WORKLOAD_OFF_WHY));
    return event.withCauses(context.commandAsCause());
  }

  static EventText keyChanged(Fact.KeyChanged f) {
    String value = f.value();
    return clientEvent(
        Severity.NOTICE,
        value == null
            ? Text.of(FactsMsg.KEY_ABSENT, f.key())
            : Text.of(FactsMsg.KEY_HOLDS, f.key(), KeySample.shorten(value)),
        Text.of(f.acknowledged() ? FactsMsg.KEY_CHANGED_WHY : FactsMsg.KEY_READ_WHY));
  }

  static EventText outcomeUnknown(NarrationContext context, Fact.OperationsNotKnown f) {
    return clientEvent(
            Severity.ABNORMAL,
            Text.of(FactsMsg.NOT_KNOWN, f.count()),
            Text.of(
                FactsMsg.NOT_KNOWN_WHY,
                f.count(),
                context.msSince(f.firstStartedMicros()) / 1_000.0))
        .withCauses(leaderLossCauses(context).withLast(Fact.ServiceUnavailable.class));
  }

  static EventText unavailable(NarrationContext context, Fact.ServiceUnavailable f) {
    return clientEvent(
            Severity.ABNORMAL,
            unavailable(context.after()),
            Text.of(
                FactsMsg.SERVICE_UNAVAILABLE_WHY,
                context.since(f.sinceMicros()),
                leadershipState(context.after().service())))
        .withCauses(leaderLossCauses(context));
  }

  /**
   * A ready leader that clients cannot reach looks like a failure of the cluster, but is not one.
   */
  private static Text unavailable(ConsoleState state) {
    ServiceState service = state.service();
    NodeId leader = service.leader();
    return leader != null
            && service.leaderReady()
            && service.margin() >= 0
            && (state.links().isClientTrafficBlocked(NodeId.CLIENT, leader)
                || state.links().isClientTrafficBlocked(leader, NodeId.CLIENT))
        ? Text.of(FactsMsg.SERVICE_OUT_OF_REACH, leader, service.term())
        : Text.of(FactsMsg.SERVICE_UNAVAILABLE);
  }

  /** The state of the leadership while the service is unavailable. */
  private static Object leadershipState(ServiceState service) {
    if (service.voters() > 0 && service.margin() < 0) {
      return Text.of(
          FactsMsg.SERVICE_NO_QUORUM, service.available(), service.voters(), service.quorum());
    }
    NodeId leader = service.leader();
    if (leader == null) {
      return Text.of(FactsMsg.SERVICE_NO_LEADER);
    }
    return service.leaderReady() ? "" : Text.of(FactsMsg.SERVICE_NOT_READY, leader, service.term());
  }

  /** Names the length of the whole outage. The fact leaves out the time with only refusals. */
  static EventText available(NarrationContext context, Fact.ServiceAvailable f) {
    Interval<ClientAvailability> service = context.after().timeline().clients().openInterval();
    if (service != null && service.value() == ClientAvailability.UNAVAILABLE) {
      return clientEvent(
          Severity.NOTICE,
          Text.of(FactsMsg.REPLICAS_ANSWER),
          Text.of(FactsMsg.REPLICAS_ANSWER_WHY));
    }
    long outageMicros = context.before().timeline().outageMicrosAt(context.atMicros());
    long outageMs = Math.max(f.unavailableMs(), Math.round(outageMicros / 1_000.0));
    return clientEvent(
            Severity.NOTICE,
            Text.of(FactsMsg.SERVICE_AVAILABLE, Duration.ofMillis(outageMs)),
            Text.of(FactsMsg.SERVICE_AVAILABLE_WHY))
        .withCauses(
            context
                .causeFinder()
                .withLast(Fact.ServiceUnavailable.class)
                .withLast(Fact.LeaderReady.class)
                .withLast(Fact.FirstWriteAcknowledged.class));
  }

  /** Why the last leader was lost. */
  private static CauseFinder leaderLossCauses(NarrationContext context) {
    NarrationHistory.ReportedEvent ready = context.history().last(Fact.LeaderReady.class);
    NodeId leader = ready != null && ready.fact() instanceof Fact.LeaderReady f ? f.node() : null;
    return context.causeFinder().withLeaderLoss(leader);
  }

  private static EventText clientEvent(Severity severity, Text title, Text reason) {
    return EventText.of(Category.CLIENT, severity, title, reason, Set.of(NodeId.CLIENT));
  }
}
