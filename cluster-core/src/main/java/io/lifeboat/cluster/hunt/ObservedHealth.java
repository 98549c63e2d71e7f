package io.lifeboat.cluster.hunt;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.CertificateInfo;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.MemberMetric;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.model.SwitchPosition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is still wrong with a cluster that serves again, according to the facts. It shares no code
 * with the console's alarms, because it is used to check them.
 */
public final class ObservedHealth {
  private static final long MINUTE_MICROS = 60_000_000;
  private static final int FLAPPING_ELECTIONS = 3;

  /** These must end once the cluster serves and no fault is in force. */
  private static final Set<String> PASSING_ALARMS =
      ImmutableSet.of(
          "quorum-lost",
          "no-leader",
          "service-unavailable",
          "requests-failing",
          "stale-leader",
          "replica-not-applying",
          "no-credentials",
          "replica-lagging",
          "shed-rate",
          "breaker-open",
          "policy-faulted",
          "force-expiring",
          "link-degraded",
          "scrub-overdue",
          "insufficient-members",
          "member-without-leader",
          "grpc-requests-slow",
          "quota-low-space",
          "members-down",
          "high-leader-changes",
          "failed-grpc-requests",
          "failed-proposals",
          "communication-slow",
          "high-commit-durations",
          "stale-writes",
          "no-active-worker");

  private final ObservedQuorum quorum = new ObservedQuorum();
  private final ObservedCopies copies = new ObservedCopies();
  private final Set<NodeId> badFiles = new HashSet<>();
  private final Set<NodeId> badState = new HashSet<>();
  private final Set<NodeId> disputing = new HashSet<>();
  private final Set<NodeId> quarantined = new HashSet<>();
  private final Set<NodeId> failedRepairs = new HashSet<>();
  private final Set<NodeId> underRepair = new HashSet<>();
  private final Set<NodeId> fullDisks = new HashSet<>();
  private final Set<NodeId> slowDisks = new HashSet<>();
  private final Set<String> storeAlarms = new HashSet<>();
  private final Set<String> inForce = new TreeSet<>();
  private final List<Long> electionMicros = new ArrayList<>();
  private Fact.Certificates certificates = new Fact.Certificates(List.of(), List.of(), Map.of());
  private boolean outOfSpace;
  private Fact.MetricsScraped metrics = new Fact.MetricsScraped(Map.of());
  private Fact.@Nullable QuotaUsed quota;
  private final List<Long> tokens = new ArrayList<>();
  private long nowMicros;

  void accept(FactRecord record) {
    quorum.accept(record.fact());
    copies.accept(record.fact());
    recordDamage(record.fact());
    nowMicros = record.atMicros();
    switch (record.fact()) {
      case Fact.LeaderElected _ -> electionMicros.add(nowMicros);
      case Fact.DiskSpace f -> set(fullDisks, f.node(), f.freeBytes() < f.neededBytes());
      case Fact.DiskLatency f -> set(slowDisks, f.node(), f.slow());
      case Fact.RepairChanged f -> set(underRepair, f.node(), f.phase() == RepairPhase.STARTED);
      case Fact.Certificates f -> certificates = f;
      case Fact.MetricsScraped f -> metrics = f;
      case Fact.WorkerChanged f when f.worker().works() -> tokens.add(f.worker().token());
      case Fact.QuotaUsed f -> quota = f;
      case Fact.SpaceAlarm f -> outOfSpace = f.raised();
      case Fact.StoreAlarm f -> set(storeAlarms, f.type() + " " + f.subject(), f.raised());
      // The state of nodes and copies tells what is left of a kill or of damage.
      case Fact.FaultChanged f when f.fault() != FaultKind.KILL && !f.fault().isDamage() ->
          set(inForce, Json.externalName(f.fault()) + " " + f.id(), f.phase().isActive());
      case Fact.DegradeSwitchChanged f ->
          set(inForce, Json.externalName(f.name()), f.position() != SwitchPosition.AUTO);
      case Fact.ServiceLevelChanged f -> set(inForce, "a chosen level", f.chosen() != null);
      default -> {
        // Other facts report nothing that outlasts a recovery.
      }
    }
  }

  private void recordDamage(Fact fact) {
    switch (fact) {
      case Fact.DamageFound f -> {
        badFiles.add(f.node());
        // It may be a value in memory, which a scan of the files does not clear.
        badState.add(f.node());
      }
      case Fact.NodeScrubbed f when f.verdict() != ScanVerdict.NO_JOURNAL ->
          set(badFiles, f.node(), f.verdict() == ScanVerdict.DAMAGED);
      case Fact.NodeQuarantined f -> quarantined.add(f.node());
      case Fact.NodeStarted f -> quarantined.remove(f.node());
      case Fact.ReplicasDiffer f when f.suspects().isEmpty() ->
          f.groups().forEach(group -> disputing.addAll(group.nodes()));
      case Fact.ReplicasDiffer f -> badState.addAll(f.suspects());
      case Fact.ReplicasAgree f -> {
        f.nodes().forEach(badState::remove);
        if (f.nodes().containsAll(disputing)) {
          disputing.clear();
        }
      }
      case Fact.RepairChanged f when f.phase() == RepairPhase.FAILED -> failedRepairs.add(f.node());
      case Fact.RepairChanged f when f.phase() == RepairPhase.COMPLETED -> forget(f.node());
      case Fact.NodeRemoved f -> forget(f.node());
      default -> {
        // Other facts neither show nor end damage.
      }
    }
  }

  private void forget(NodeId node) {
    Stream.of(badFiles, badState, disputing, quarantined, failedRepairs)
        .forEach(nodes -> nodes.remove(node));
  }

  private static <T> void set(Set<T> items, T item, boolean present) {
    if (present) {
      items.add(item);
    } else {
      items.remove(item);
    }
  }

  /** The faults and overrides that would explain almost any alarm or refusal. */
  List<String> inForce() {
    return List.copyOf(inForce);
  }

  /** Whether a member may be missing or without a vote for now. */
  boolean isRepairing() {
    return !underRepair.isEmpty();
  }

  /** Whether the alarm may stay while the cluster serves and nothing is {@link #inForce}. */
  boolean hasCause(String alarm) {
    return causes().getOrDefault(alarm, false);
  }

  /** The alarms that it knows. A test of the console compares them with its catalogue. */
  public static Set<String> alarms() {
    return new ObservedHealth().causes().keySet();
  }

  private Map<String, Boolean> causes() {
    boolean isAnyDown = !members().stream().allMatch(quorum::isUp);
    boolean isAnyImpaired = !members().stream().allMatch(this::isUpAndIntact);
    Map<String, Boolean> causes = new HashMap<>();
    PASSING_ALARMS.forEach(alarm -> causes.put(alarm, false));
    // It never clears, and the checks judge its cause.
    causes.put("safety-broken", true);
    causes.put("node-down", isAnyDown);
    causes.put("quorum-margin-zero", isAnyDown);
    causes.put("degraded", isAnyImpaired);
    causes.put("emergency", isAnyImpaired);
    causes.put("corruption-found", !badFiles.isEmpty() || !quarantined.isEmpty());
    causes.put("quarantined", !quarantined.isEmpty());
    causes.put("replica-differs", !badState.isEmpty());
    causes.put("cannot-tell", disputing.size() > 1);
    causes.put(
        "repair-failed",
        failedRepairs.stream()
            .anyMatch(node -> !isUpAndIntact(node) || !quorum.voters().contains(node)));
    causes.put(
        "leader-flapping",
        electionMicros.stream().filter(at -> nowMicros - at <= MINUTE_MICROS).count()
            >= FLAPPING_ELECTIONS);
    causes.put("disk-full", members().stream().anyMatch(fullDisks::contains));
    causes.put("slow-disk", members().stream().anyMatch(slowDisks::contains));
    causes.put("certificate-refused", !certificates.refused().isEmpty());
    causes.put(
        "certificate-expiring",
        certificates.all().stream().anyMatch(CertificateInfo::needsRenewal));
    causes.put("store-nearly-full", quota != null && 4 * quota.bytes() >= 3 * quota.quotaBytes());
    causes.put("store-full", quota != null && quota.refusesLargestWrite());
    causes.put("no-space", outOfSpace);
    causes.put("high-fsync-durations", isMeasured(MemberMetric.FSYNC_SECONDS));
    causes.put("database-growth", isMeasured(MemberMetric.PREDICTED_QUOTA_PERCENT));
    causes.put("high-fragmentation", isMeasured(MemberMetric.UNUSED_PERCENT));

    causes.put("store-corrupt", !storeAlarms.isEmpty());
    causes.put("store-alarm", !storeAlarms.isEmpty());
    causes.put("tokens-set-back", !Comparators.isInStrictOrder(tokens, Long::compare));
    return causes;
  }

  private boolean isMeasured(MemberMetric metric) {
    return metrics.members().values().stream().anyMatch(metric::isExceededIn);
  }

  /** Includes those without a vote, because an operator counts on them. */
  Set<NodeId> members() {
    Set<NodeId> members = new TreeSet<>(copies.members());
    members.addAll(quorum.voters());
    return members;
  }

  @Nullable NodeId leader() {
    return quorum.leader();
  }

  /** Whether most members are up and have no known damage. */
  boolean hasIntactMajority() {
    return 2 * members().stream().filter(this::isUpAndIntact).count() > members().size();
  }

  private boolean isUpAndIntact(NodeId node) {
    return quorum.isUp(node)
        && copies.possibleCopies().contains(node)
        && !(disputing.size() > 1 && disputing.contains(node))
        && Stream.of(badFiles, badState, fullDisks).noneMatch(nodes -> nodes.contains(node));
  }
}
