package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The members of the cluster according to its latest leader. Other members may lag, and list old
 * configurations while they replay their logs. Thread-safe.
 */
final class MemberList {
  private final EtcdPorts ports;
  private final Runnable onChange;
  private final Set<Long> addedLater = new HashSet<>();
  private @Nullable List<Entry> entries;

  /** The configuration that the console shows, with the index by which it was applied. */
  private List<Member> shown;

  private long index;
  private long term;
  private long listedTerm;
  private long highestLeaderTerm;
  private long ownChanges;

  /**
   * @param name empty for a member that has not started yet
   */
  record Entry(NodeId node, long id, String name, String peerUrl, boolean learner) {}

  /**
   * @param onChange called when an entry has changed, without a lock
   */
  MemberList(EtcdPorts ports, List<NodeId> initial, Runnable onChange) {
    this.ports = ports;
    this.onChange = onChange;
    this.shown = initial.stream().map(node -> new Member(node, MemberType.VOTER)).toList();
  }

  /**
   * Reads a list of the gateway or of a peer. A member with a mistyped URL counts for the quorum
   * too, so it is shown as the node of its name, or else as the last free one.
   */
  List<Entry> parse(JsonNode members) {
    Map<NodeId, Entry> found = new TreeMap<>();
    List<JsonNode> ownFirst =
        members
            .valueStream()
            .sorted(
                Comparator.comparing(
                        (JsonNode each) -> ports.nodeWithPeerUrl(peerUrl(each)).isEmpty())
                    .thenComparing(MemberList::peerUrl))
            .toList();
    for (JsonNode each : ownFirst) {
      String name = each.path("name").asString("");
      long id = EtcdApi.number(each.path(each.has("ID") ? "ID" : "id"));
      Stream.of(
              ports.nodeWithPeerUrl(peerUrl(each)).stream(),
              NodeId.ALL.stream().filter(node -> node.value().equals(name)),
              NodeId.ALL.reversed().stream())
          .flatMap(nodes -> nodes)
          .filter(node -> !found.containsKey(node))
          .findFirst()
          .ifPresent(node ->
              found.put(
                  node,
                  new Entry(
                      node, id, name, peerUrl(each), each.path("isLearner").asBoolean(false))));
    }
    return List.copyOf(found.values());
  }

  private static String peerUrl(JsonNode member) {
    return member
        .path("peerURLs")
        .valueStream()
        .map(url -> url.asString(""))
        .collect(Collectors.joining(","));
  }

  /** A number that changes with {@link #onOwnChange}. Read it before asking for a list. */
  synchronized long changeCount() {
    return ownChanges;
  }

  /** Takes the list of a member that is or was the ready leader of this term. */
  void onLeadersList(List<Entry> listed, long ofTerm, long appliedIndex, long changesBefore) {
    synchronized (this) {
      if (changesBefore != ownChanges || ofTerm < listedTerm) {
        return;
      }
      listedTerm = ofTerm;
      if (!update(listed, appliedIndex)) {
        return;
      }
    }
    onChange.run();
  }

  /** Takes the list in the response to a change that Lifeboat has asked for. */
  void onOwnChange(List<Entry> listed, long appliedIndex) {
    synchronized (this) {
      ownChanges++;
      update(listed, appliedIndex);
    }
    onChange.run();
  }

  private boolean update(List<Entry> listed, long appliedIndex) {
    if (listed.equals(entries)) {
      return false;
    }
    if (!toMembers(listed).equals(shown)) {
      shown = toMembers(listed);
      index = Math.max(index + 1, appliedIndex);
      term = listedTerm;
    }
    entries = listed;
    listed.stream()
        .filter(entry -> entry.name.isEmpty())
        .forEach(entry -> addedLater.add(entry.id));
    return true;
  }

  private static List<Member> toMembers(List<Entry> listed) {
    return listed.stream()
        .map(entry ->
            new Member(entry.node, entry.learner ? MemberType.PROMOTABLE : MemberType.VOTER))
        .toList();
  }

  /** Forgets the list and all terms, because another history starts. */
  synchronized void restart() {
    ownChanges++;
    entries = null;
    shown = List.of();
    index = 0;
    listedTerm = 0;
    highestLeaderTerm = 0;
  }

  synchronized Optional<Fact> configurationOf(NodeId node, List<Entry> own) {
    return entries != null && toMembers(own).equals(shown)
        ? Optional.of(new Fact.ConfigurationChanged(node, index, term, shown))
        : Optional.empty();
  }

  synchronized void onElected(long inTerm) {
    highestLeaderTerm = Math.max(highestLeaderTerm, inTerm);
  }

  synchronized long highestLeaderTerm() {
    return highestLeaderTerm;
  }

  synchronized Optional<List<Entry>> entries() {
    return Optional.ofNullable(entries);
  }

  List<NodeId> nodes() {
    return entries().orElse(List.of()).stream().map(Entry::node).toList();
  }

  Optional<Entry> find(NodeId node) {
    return entries().orElse(List.of()).stream()
        .filter(entry -> entry.node.equals(node))
        .findFirst();
  }

  Optional<NodeId> nodeWithId(long id) {
    return entries().orElse(List.of()).stream()
        .filter(entry -> entry.id == id)
        .map(Entry::node)
        .findFirst();
  }

  boolean isLearner(NodeId node) {
    return find(node).filter(Entry::learner).isPresent();
  }

  /** Whether the node joined a running cluster, and so must not start a new one. */
  synchronized boolean wasAddedLater(NodeId node) {
    return find(node).filter(entry -> addedLater.contains(entry.id)).isPresent();
  }
}
