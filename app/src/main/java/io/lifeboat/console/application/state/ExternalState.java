package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.MemberMetric;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.StoreAlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What only a cluster of an external engine reports.
 *
 * @param setUp null with other engines
 * @param keys those under {@link Fact.KeysObserved#PREFIX}
 * @param alarms those that are raised, apart from the lack of space
 * @param origin what the cluster continued from when its history last restarted, or null
 * @param setBack null unless the revision went back at that restart
 */
public record ExternalState(
    Fact.@Nullable MembersSetUp setUp,
    Map<String, String> keys,
    boolean isOutOfSpace,
    List<Fact.StoreAlarm> alarms,
    @Nullable HistoryOrigin origin,
    Fact.@Nullable RevisionSetBack setBack,
    Map<NodeId, Map<MemberMetric, Double>> metrics,
    Fact.VersionsObserved versions) {
  public static final ExternalState NONE =
      new ExternalState(
          null,
          Map.of(),
          false,
          List.of(),
          null,
          null,
          Map.of(),
          new Fact.VersionsObserved(Map.of(), null));

  /** The view after a fact; the same one if the fact does not concern it. */
  public ExternalState next(Fact fact) {
    return switch (fact) {
      case Fact.MembersSetUp f ->
          new ExternalState(f, keys, isOutOfSpace, alarms, origin, setBack, metrics, versions);
      case Fact.KeysObserved f ->
          new ExternalState(
              setUp, f.values(), isOutOfSpace, alarms, origin, setBack, metrics, versions);
      case Fact.SpaceAlarm f ->
          new ExternalState(setUp, keys, f.raised(), alarms, origin, setBack, metrics, versions);
      case Fact.StoreAlarm f ->
          new ExternalState(
              setUp, keys, isOutOfSpace, alarmsAfter(f), origin, setBack, metrics, versions);
      case Fact.HistoryRestarted f ->
          new ExternalState(setUp, keys, isOutOfSpace, alarms, f.origin(), null, metrics, versions);
      case Fact.RevisionSetBack f ->
          new ExternalState(setUp, keys, isOutOfSpace, alarms, origin, f, metrics, versions);
      case Fact.MetricsScraped f ->
          new ExternalState(
              setUp, keys, isOutOfSpace, alarms, origin, setBack, f.members(), versions);
      case Fact.VersionsObserved f ->
          new ExternalState(setUp, keys, isOutOfSpace, alarms, origin, setBack, metrics, f);
      default -> this;
    };
  }

  private List<Fact.StoreAlarm> alarmsAfter(Fact.StoreAlarm change) {
    List<Fact.StoreAlarm> next = new ArrayList<>(alarms);
    next.remove(new Fact.StoreAlarm(change.type(), change.subject(), true));
    if (change.raised()) {
      next.add(change);
    }
    return List.copyOf(next);
  }

  /** The last known version of each member. Empty in recordings that are older than this fact. */
  public Map<NodeId, String> memberVersions() {
    return versions.members();
  }

  public @Nullable String clusterVersion() {
    return versions.cluster();
  }

  public boolean has(StoreAlarmKind kind) {
    return alarms.stream().anyMatch(alarm -> alarm.type() == kind);
  }

  /** Whether the store refuses all writes of the built-in client. */
  public boolean refusesWrites() {
    return isOutOfSpace || has(StoreAlarmKind.CORRUPT) || has(StoreAlarmKind.NO_CREDENTIALS);
  }

  public Optional<MemberSettings> settingsOf(NodeId node) {
    return setUp == null
        ? Optional.empty()
        : setUp.nodes().stream().filter(each -> each.node().equals(node)).findFirst();
  }

  /** The members whose last scrape has this figure above its threshold, with their values. */
  public Map<NodeId, Double> exceeding(MemberMetric metric) {
    Map<NodeId, Double> found = new TreeMap<>();
    metrics.forEach((node, values) -> {
      if (metric.isExceededIn(values)) {
        found.put(node, values.getOrDefault(metric, 0.0));
      }
    });
    return found;
  }

  /** With an external engine, only its own alerts page a trainee. */
  public boolean isPage(AlarmKind alarm) {
    return setUp == null || alarm.isAlert();
  }
}
