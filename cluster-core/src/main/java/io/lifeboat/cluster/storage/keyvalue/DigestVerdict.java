package io.lifeboat.cluster.storage.keyvalue;

import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.Quorum;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the replicas with a wrong state by majority. The leader counts like the others. A replica
 * that did not report does not count and is not suspected.
 *
 * @param groups replicas with equal digests, the largest group first
 * @param majority the group that more than half of all independent witnesses confirm; null when
 *     there is none, because then it is not known which replicas are wrong
 */
public record DigestVerdict(List<DigestGroup> groups, @Nullable DigestGroup majority) {

  /** The result for the replicas that reported. */
  public enum Kind {
    /** Fewer than two replicas reported, so nothing was compared. */
    NOT_KNOWN,
    AGREE,
    DIFFER
  }

  public DigestVerdict {
    groups = List.copyOf(groups);
  }

  /**
   * Compares the digests of replicas, which need not all be independent.
   *
   * @param digests of one index, by node
   * @param members how many replicas there are
   * @param copies the replicas that took the data in question from another one. They add no weight
   *     to a group, but a group of copies alone stands for their source
   */
  public static DigestVerdict of(Map<NodeId, String> digests, int members, Set<NodeId> copies) {
    Map<String, List<NodeId>> byDigest = new TreeMap<>();
    new TreeMap<>(digests)
        .forEach(
            (node, digest) -> byDigest.computeIfAbsent(digest, d -> new ArrayList<>()).add(node));
    List<DigestGroup> groups =
        byDigest.entrySet().stream()
            .map(each -> new DigestGroup(each.getKey(), each.getValue()))
            .sorted(
                Comparator.comparingInt((DigestGroup group) -> -group.nodes().size())
                    .thenComparing(group -> group.nodes().getFirst()))
            .toList();
    ToIntFunction<DigestGroup> witnesses =
        group -> Math.max(1, NodeSet.copyOf(group.nodes()).minusAll(copies).size());
    int absent = members - digests.size();
    int needed = Quorum.of(groups.stream().mapToInt(witnesses).sum() + absent);
    return new DigestVerdict(
        groups,
        groups.stream()
            .filter(group -> witnesses.applyAsInt(group) >= needed)
            .findFirst()
            .orElse(null));
  }

  public Kind kind() {
    if (groups.size() > 1) {
      return Kind.DIFFER;
    }
    return groups.isEmpty() || groups.getFirst().nodes().size() < 2 ? Kind.NOT_KNOWN : Kind.AGREE;
  }

  /** The replicas that differ from the majority; empty when there is no majority. */
  public List<NodeId> suspects() {
    DigestGroup right = majority;
    if (right == null) {
      return List.of();
    }
    return groups.stream()
        .filter(group -> !group.equals(right))
        .flatMap(group -> group.nodes().stream())
        .sorted()
        .toList();
  }

  /**
   * A replica that is not suspected: one from the majority, or any if all reported digests are
   * equal. Null when it is not known.
   */
  public @Nullable NodeId trustedReplica() {
    if (majority != null) {
      return majority.nodes().getFirst();
    }
    return groups.size() == 1 ? groups.getFirst().nodes().getFirst() : null;
  }
}
