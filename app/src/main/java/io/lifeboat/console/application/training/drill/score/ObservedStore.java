package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a drill observes of a store that the trainee changes with its own tools, whose commands the
 * console does not see.
 *
 * @param firstIds the members' IDs before the first malfunction
 * @param hashes the last hash of each member since its start
 * @param hasDifferentHashes whether hashes at one revision differed, and have not agreed since
 * @param sizes the last size of each member
 * @param sampled the latest write of each of the drill's keys, as most members hold it
 * @param restartedMicros when a new cluster last replaced the old one, or null
 * @param changes oldest first, at most {@value #MAX_CHANGES}
 */
public record ObservedStore(
    Map<NodeId, String> firstIds,
    Map<NodeId, Fact.ReplicaDigest> hashes,
    boolean hasDifferentHashes,
    Map<NodeId, Fact.StoreMeasured> sizes,
    Map<String, KeySample.Held> sampled,
    @Nullable Long restartedMicros,
    List<Change> changes) {
  private static final int MAX_CHANGES = 100;

  /** The last digit of a size in the debrief. */
  private static final long SHOWN_BYTES = 10_000;

  private static final KeysByName<HistoryOrigin> ORIGINS =
      KeysByName.of(HistoryOrigin.class, DrillMsg.class, "observed-from-*");

  public record Change(long atMicros, Text words) {}

  static ObservedStore of(ConsoleState start) {
    // A size is reported only when it changes.
    Map<NodeId, Fact.StoreMeasured> sizes = new HashMap<>();
    start
        .quota()
        .databases()
        .forEach((node, use) ->
            sizes.put(node, new Fact.StoreMeasured(node, use.bytes(), use.quotaBytes(), 0)));
    return new ObservedStore(idsOf(start), Map.of(), false, sizes, Map.of(), null, List.of());
  }

  ObservedStore next(Transition transition) {
    if (external(transition.after()).setUp() == null) {
      return this;
    }
    Map<NodeId, Fact.ReplicaDigest> nextHashes = new HashMap<>(hashes);
    Map<NodeId, Fact.StoreMeasured> nextSizes = new HashMap<>(sizes);
    Map<String, KeySample.Held> nextSampled = sampled;
    Long restarted = restartedMicros;
    switch (transition.record().fact()) {
      case Fact.ReplicaDigest f -> nextHashes.put(f.node(), f);
      case Fact.NodeStarting f when !hasDifferentHashes -> nextHashes.remove(f.node());
      case Fact.StoreMeasured f -> nextSizes.put(f.node(), f);
      case Fact.ValuesSampled f -> {
        nextSampled = new HashMap<>(sampled);
        nextSampled.putAll(newerWrites(f));
      }
      case Fact.NodeRemoved f -> {
        nextHashes.remove(f.node());
        nextSizes.remove(f.node());
      }
      case Fact.HistoryRestarted _ -> {
        nextHashes.clear();
        nextSizes.clear();
        nextSampled = Map.of();
        restarted = transition.at();
      }
      default -> {
        // The other facts matter only as changes.
      }
    }
    Stream<Change> added =
        describe(transition).stream().map(text -> new Change(transition.at(), text));
    return new ObservedStore(
        firstIds,
        nextHashes,
        differ(nextHashes.values()),
        nextSizes,
        nextSampled,
        restarted,
        Stream.concat(changes.stream(), added).limit(MAX_CHANGES).toList());
  }

  private Map<String, KeySample.Held> newerWrites(Fact.ValuesSampled sample) {
    Map<String, KeySample.Held> newer = new TreeMap<>();
    for (KeySample key : sample.keys()) {
      KeySample.Held known = sampled.get(key.key());
      key.values().stream()
          .filter(_ -> key.key().startsWith(Fact.KeysObserved.PREFIX))
          .max(
              Comparator.comparingLong(KeySample.Held::version)
                  .thenComparingInt(held -> held.nodes().size()))
          .filter(held -> known == null || held.version() > known.version())
          .ifPresent(held -> newer.put(key.key(), held));
    }
    return newer;
  }

  /** The keys that were written with the value that they had, which only their revision shows. */
  List<String> findRewritten(Fact.ValuesSampled sample) {
    return newerWrites(sample).entrySet().stream()
        .filter(each -> {
          KeySample.Held known = sampled.get(each.getKey());
          return known != null && known.value().equals(each.getValue().value());
        })
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The members report one after the other, so only a whole round can end a difference. */
  private boolean differ(Collection<Fact.ReplicaDigest> latest) {
    long revisions = latest.stream().map(Fact.ReplicaDigest::index).distinct().count();
    long pairs = latest.stream().map(each -> each.index() + " " + each.digest()).distinct().count();
    return pairs > revisions || (hasDifferentHashes && revisions > 1);
  }

  /** Whether all these members have reported, and the last whole round found no difference. */
  boolean haveEqualHashes(Set<NodeId> members) {
    return !hasDifferentHashes && hashes.keySet().containsAll(members);
  }

  /** The running members whose last hash is this one. */
  List<NodeId> runningWith(Fact.ReplicaDigest hash, ConsoleState now) {
    return hashes.values().stream()
        .filter(each -> each.index() == hash.index() && each.digest().equals(hash.digest()))
        .map(Fact.ReplicaDigest::node)
        .filter(node -> now.topology().running().contains(node))
        .toList();
  }

  boolean hasNewId(NodeId node, ConsoleState now) {
    String id = idsOf(now).get(node);
    return id != null && !id.equals(firstIds.get(node));
  }

  private static ExternalState external(ConsoleState state) {
    return state.run().deployment().external();
  }

  private static Map<NodeId, String> idsOf(ConsoleState state) {
    Map<NodeId, String> ids = new TreeMap<>();
    Fact.MembersSetUp setUp = external(state).setUp();
    for (MemberSettings each : setUp == null ? List.<MemberSettings>of() : setUp.nodes()) {
      if (each.id() != null) {
        ids.put(each.node(), each.id());
      }
    }
    return ids;
  }

  // Changes

  private List<Text> describe(Transition transition) {
    ExternalState before = external(transition.before());
    return switch (transition.record().fact()) {
      case Fact.MembersSetUp _ ->
          describeMembers(idsOf(transition.before()), idsOf(transition.after()));
      case Fact.HistoryRestarted f -> List.of(ORIGINS.text(f.origin(), f.node()));
      case Fact.SpaceAlarm f ->
          List.of(Text.of(f.raised() ? DrillMsg.OBSERVED_RAISED : DrillMsg.OBSERVED_DISARMED));
      case Fact.ValuesSampled f ->
          findRewritten(f).stream().map(key -> Text.of(DrillMsg.OBSERVED_REWRITTEN, key)).toList();
      case Fact.LeaderElected f -> List.of(Text.of(DrillMsg.OBSERVED_LEADER, f.node()));
      case Fact.RoleChanged f when f.role() == Role.FOLLOWER ->
          transition.before().node(f.node()).stream()
              .filter(was -> was.role() == Role.PROMOTABLE)
              .map(_ -> Text.of(DrillMsg.OBSERVED_PROMOTED, f.node()))
              .toList();
      case Fact.Certificates f ->
          f.all().stream()
              .filter(each ->
                  !each.needsRenewal()
                      && transition
                          .before()
                          .run()
                          .deployment()
                          .certificateOf(each.owner())
                          .filter(old -> !old.fingerprint().equals(each.fingerprint()))
                          .isPresent())
              .map(each -> Text.of(DrillMsg.OBSERVED_CERTIFICATE, each.owner()))
              .toList();
      case Fact.StoreDiscarded f -> List.of(Text.of(DrillMsg.OBSERVED_DISCARDED, f.node()));
      case Fact.NodeUnfrozen f when transition.record().cause() == null ->
          List.of(Text.of(DrillMsg.OBSERVED_RESUMED, f.node()));
      case Fact.StoreMeasured f -> describeSize(f);
      case Fact.KeysDeleted f -> List.of(Text.of(DrillMsg.OBSERVED_DELETED, f.keys()));
      case Fact.KeysOverwritten f -> List.of(Text.of(DrillMsg.OBSERVED_OVERWRITTEN, f.keys()));
      case Fact.KeysObserved f ->
          new TreeMap<>(f.values())
              .entrySet().stream()
                  .filter(each -> !each.getValue().equals(before.keys().get(each.getKey())))
                  .map(each -> Text.of(DrillMsg.OBSERVED_VALUE, each.getKey(), each.getValue()))
                  .toList();
      default -> List.of();
    };
  }

  /** A new cluster has no list until it has a leader. */
  private static List<Text> describeMembers(Map<NodeId, String> before, Map<NodeId, String> after) {
    if (before.isEmpty() || after.isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            before.entrySet().stream()
                .filter(each -> !after.containsValue(each.getValue()))
                .map(each -> Text.of(DrillMsg.OBSERVED_REMOVED, each.getKey())),
            after.entrySet().stream()
                .filter(each -> !each.getValue().equals(before.get(each.getKey())))
                .map(each -> Text.of(DrillMsg.OBSERVED_ADDED, each.getKey(), each.getValue())))
        .toList();
  }

  private List<Text> describeSize(Fact.StoreMeasured now) {
    List<Text> lines = new ArrayList<>();
    Fact.StoreMeasured before = sizes.get(now.node());
    if (before != null
        && sizes.values().stream().allMatch(each -> each.compacted() < now.compacted())) {
      lines.add(Text.of(DrillMsg.OBSERVED_COMPACTED, String.valueOf(now.compacted())));
    }
    if (before != null && now.bytes() <= before.bytes() - SHOWN_BYTES) {
      lines.add(
          Text.of(DrillMsg.OBSERVED_SHRUNK, now.node(), before.bytes() / 1e6, now.bytes() / 1e6));
    }
    return lines;
  }
}
