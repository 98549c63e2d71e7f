package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.Maintenance;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmMsg;
import io.lifeboat.console.application.text.EtcdMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;

/** Describes what only an etcd cluster reports. */
final class EtcdEvents {
  private static final KeysByName<HistoryOrigin> ORIGINS =
      KeysByName.of(HistoryOrigin.class, EtcdMsg.class, "from-*");
  private static final KeysByName<Maintenance> WORK =
      KeysByName.of(Maintenance.class, EtcdMsg.class, "work-*");
  private static final KeysByName<Maintenance> WORK_REASONS =
      KeysByName.of(Maintenance.class, EtcdMsg.class, "work-*-why");

  private EtcdEvents() {}

  static EventText spaceAlarm(Fact.SpaceAlarm f) {
    return EventText.of(
        ClusterEvent.Category.STATE,
        f.raised() ? ClusterEvent.Severity.ABNORMAL : ClusterEvent.Severity.NOTICE,
        Text.of(
            f.raised() ? EtcdMsg.SPACE_ALARM_RAISED : EtcdMsg.SPACE_ALARM_DISARMED,
            f.storeBytes() / 1e6),
        Text.of(AlarmMsg.NO_SPACE_CAUSE),
        List.of());
  }

  static EventText storeAlarm(Fact.StoreAlarm f) {
    Text title =
        switch (f.type()) {
          case NO_CREDENTIALS -> Text.of(f.raised() ? EtcdMsg.AUTH_ENABLED : EtcdMsg.AUTH_DISABLED);
          case CORRUPT ->
              f.subject().isEmpty()
                  ? alarmTitle(f, "CORRUPT")
                  : Text.of(
                      f.raised() ? EtcdMsg.CORRUPT_RAISED : EtcdMsg.CORRUPT_DISARMED, f.subject());
          case OTHER -> alarmTitle(f, "“" + f.subject() + "”");
        };
    return EventText.of(
        ClusterEvent.Category.STATE,
        f.raised() ? ClusterEvent.Severity.ABNORMAL : ClusterEvent.Severity.NOTICE,
        title,
        f.raised() ? AlarmKind.of(f.type()).cause() : Text.of(EtcdMsg.ALARM_ENDED_WHY),
        List.of());
  }

  private static Text alarmTitle(Fact.StoreAlarm f, String name) {
    return Text.of(f.raised() ? EtcdMsg.ALARM_RAISED : EtcdMsg.ALARM_DISARMED, name);
  }

  static EventText keysDeleted(Fact.KeysDeleted f) {
    return EventText.of(
        ClusterEvent.Category.STATE,
        ClusterEvent.Severity.NOTICE,
        Text.of(EtcdMsg.KEYS_DELETED, f.keys()),
        Text.of(EtcdMsg.KEYS_DELETED_WHY),
        List.of());
  }

  static EventText keysOverwritten(Fact.KeysOverwritten f) {
    return EventText.of(
        ClusterEvent.Category.STATE,
        ClusterEvent.Severity.NOTICE,
        Text.of(EtcdMsg.KEYS_OVERWRITTEN, f.keys()),
        Text.of(EtcdMsg.KEYS_OVERWRITTEN_WHY),
        List.of());
  }

  static EventText storeDiscarded(Fact.StoreDiscarded f) {
    return EventText.process(
        f.node(),
        ClusterEvent.Severity.NOTICE,
        Text.of(EtcdMsg.STORE_DISCARDED, f.node()),
        Text.of(EtcdMsg.STORE_DISCARDED_WHY));
  }

  static EventText maintenance(Fact.MaintenanceObserved f) {
    return EventText.of(
        ClusterEvent.Category.STATE,
        ClusterEvent.Severity.NOTICE,
        WORK.text(f.work(), f.node()),
        WORK_REASONS.text(f.work()),
        List.of(f.node()));
  }

  /** The first version that is seen of a member or of the cluster is no change. */
  static List<EventText> versionChanges(ExternalState before, Fact.VersionsObserved f) {
    List<EventText> events = new ArrayList<>();
    f.members()
        .forEach((node, version) -> {
          String was = before.memberVersions().getOrDefault(node, version);
          if (!was.equals(version)) {
            events.add(
                EventText.process(
                    node,
                    ClusterEvent.Severity.NOTICE,
                    Text.of(EtcdMsg.MEMBER_VERSION, node, version, was),
                    Text.of(EtcdMsg.MEMBER_VERSION_WHY)));
          }
        });
    String was = before.clusterVersion();
    String version = f.cluster();
    if (was != null && version != null && !was.equals(version)) {
      events.add(
          EventText.of(
              ClusterEvent.Category.STATE,
              ClusterEvent.Severity.NOTICE,
              Text.of(EtcdMsg.CLUSTER_VERSION, was, version),
              Text.of(EtcdMsg.CLUSTER_VERSION_WHY),
              List.of()));
    }
    return events;
  }

  static EventText revisionSetBack(Fact.RevisionSetBack f) {
    return EventText.of(
        ClusterEvent.Category.STATE,
        ClusterEvent.Severity.NOTICE,
        Text.of(EtcdMsg.REVISION_SET_BACK, String.valueOf(f.from()), String.valueOf(f.to())),
        Text.of(EtcdMsg.RESTART_WATCHERS),
        List.of());
  }

  static EventText historyRestarted(Fact.HistoryRestarted f) {
    return EventText.process(
        f.node(),
        ClusterEvent.Severity.NOTICE,
        ORIGINS.text(f.origin(), f.node()),
        Text.of(EtcdMsg.HISTORY_RESTARTED_WHY));
  }
}
