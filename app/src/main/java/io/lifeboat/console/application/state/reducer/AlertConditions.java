package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.model.MemberMetric;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmMsg;
import io.lifeboat.console.application.state.alarm.AlarmSubject;
import io.lifeboat.console.application.state.alarm.Condition;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The alerts of an external engine's monitoring. Each names all members that it concerns. */
final class AlertConditions {
  private final List<Condition> found = new ArrayList<>();

  private AlertConditions() {}

  static List<Condition> of(ConsoleState state) {
    ExternalState store = state.run().deployment().external();
    if (store.metrics().isEmpty()) {
      return List.of();
    }
    AlertConditions all = new AlertConditions();
    all.add(
        AlarmKind.HIGH_FSYNC_DURATIONS,
        AlarmMsg.HIGH_FSYNC_DURATIONS_AT,
        store.exceeding(MemberMetric.FSYNC_SECONDS));
    all.add(
        AlarmKind.DATABASE_GROWTH,
        AlarmMsg.DATABASE_GROWTH_AT,
        store.exceeding(MemberMetric.PREDICTED_QUOTA_PERCENT));
    all.add(
        AlarmKind.HIGH_FRAGMENTATION,
        AlarmMsg.HIGH_FRAGMENTATION_AT,
        store.exceeding(MemberMetric.UNUSED_PERCENT));
    if (state.ledger().hidden()) {
      all.addForTrainee(store);
    }
    return all.found;
  }

  /** These repeat the console's own alarms, but a trainee is to learn the real ones. */
  private void addForTrainee(ExternalState store) {
    Map<NodeId, Double> down = new TreeMap<>(store.exceeding(MemberMetric.DOWN));
    int members = store.metrics().size();
    if (Quorum.margin(members, members - down.size()) < 0) {
      add(AlarmKind.INSUFFICIENT_MEMBERS, AlarmMsg.INSUFFICIENT_MEMBERS_AT, down);
    }
    down.putAll(store.exceeding(MemberMetric.SEND_FAILURES));
    add(AlarmKind.MEMBERS_DOWN, AlarmMsg.MEMBERS_DOWN_AT, down);
    add(
        AlarmKind.MEMBER_WITHOUT_LEADER,
        AlarmMsg.MEMBER_WITHOUT_LEADER_AT,
        store.exceeding(MemberMetric.LEADERLESS));
    add(
        AlarmKind.GRPC_REQUESTS_SLOW,
        AlarmMsg.GRPC_REQUESTS_SLOW_AT,
        store.exceeding(MemberMetric.REQUEST_SECONDS));
    add(
        AlarmKind.QUOTA_LOW_SPACE,
        AlarmMsg.QUOTA_LOW_SPACE_AT,
        store.exceeding(MemberMetric.QUOTA_PERCENT));
    add(
        AlarmKind.HIGH_LEADER_CHANGES,
        AlarmMsg.HIGH_LEADER_CHANGES_AT,
        store.exceeding(MemberMetric.LEADER_CHANGES));
    add(
        AlarmKind.FAILED_GRPC_REQUESTS,
        AlarmMsg.FAILED_GRPC_REQUESTS_AT,
        store.exceeding(MemberMetric.FAILED_REQUESTS_PERCENT));
    add(
        AlarmKind.FAILED_PROPOSALS,
        AlarmMsg.FAILED_PROPOSALS_AT,
        store.exceeding(MemberMetric.FAILED_PROPOSALS));
    add(
        AlarmKind.COMMUNICATION_SLOW,
        AlarmMsg.COMMUNICATION_SLOW_AT,
        store.exceeding(MemberMetric.ROUND_TRIP_SECONDS));
    add(
        AlarmKind.HIGH_COMMIT_DURATIONS,
        AlarmMsg.HIGH_COMMIT_DURATIONS_AT,
        store.exceeding(MemberMetric.COMMIT_SECONDS));
  }

  private void add(AlarmKind kind, AlarmMsg title, Map<NodeId, Double> values) {
    if (!values.isEmpty()) {
      found.add(
          new Condition(
              new AlarmKey(kind, new AlarmSubject.Cluster()),
              Text.of(title, List.copyOf(values.keySet()), Collections.max(values.values()))));
    }
  }
}
