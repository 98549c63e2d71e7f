package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.console.application.state.DigestMatch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The digests that replicas reported at the last few indices. Only digests of the same index are
 * comparable, and replicas report at different times. So a replica is compared at the latest index
 * that another one reported too, and the verdict contains this index.
 */
final class DigestTracker {
  static final DigestTracker EMPTY = new DigestTracker(List.of());
  private static final int INDICES = 32;

  /** Sorted by index. */
  private final List<IndexDigests> reported;

  /**
   * The digests at one index.
   *
   * @param unanimous true if they are known to be equal, which saves comparing them again
   */
  private record IndexDigests(long index, NodeMap<String> digests, boolean unanimous) {
    IndexDigests with(NodeId node, String digest) {
      String other = digests.get(digests.keySet().iterator().next());
      return new IndexDigests(index, digests.with(node, digest), unanimous && digest.equals(other));
    }
  }

  private DigestTracker(List<IndexDigests> reported) {
    this.reported = reported;
  }

  DigestTracker plus(NodeId node, long index, String digest) {
    List<IndexDigests> next = new ArrayList<>(reported);
    int place = next.size();
    while (place > 0 && next.get(place - 1).index >= index) {
      place--;
    }
    if (place < next.size() && next.get(place).index == index) {
      next.set(place, next.get(place).with(node, digest));
    } else {
      next.add(place, new IndexDigests(index, NodeMap.<String>empty().with(node, digest), true));
    }
    if (next.size() > INDICES) {
      next.removeFirst();
    }
    return new DigestTracker(next);
  }

  /** Removes the reports of a restarted replica, which may apply the same indices again. */
  DigestTracker without(NodeId node) {
    return new DigestTracker(
        reported.stream()
            .map(each -> new IndexDigests(each.index, each.digests.without(node), each.unanimous))
            .filter(each -> !each.digests.isEmpty())
            .toList());
  }

  /** The digest of this replica, or null, and the comparison with the others. */
  MatchResult evaluate(NodeId node) {
    MatchResult latest = MatchResult.NONE;
    for (int i = reported.size() - 1; i >= 0; i--) {
      IndexDigests each = reported.get(i);
      String digest = each.digests.get(node);
      if (digest == null) {
        continue;
      }
      if (each.digests.size() > 1) {
        return new MatchResult(
            each.index, digest, each.unanimous ? DigestMatch.EQUAL : compare(each.digests, digest));
      }
      if (latest.digest() == null) {
        latest = new MatchResult(each.index, digest, DigestMatch.NOT_KNOWN);
      }
    }
    return latest;
  }

  /** The digests are equal when more than half of the reporting replicas agree. */
  private static DigestMatch compare(NodeMap<String> reported, String digest) {
    int same = 0;
    for (NodeId node : reported.keySet()) {
      same += digest.equals(reported.get(node)) ? 1 : 0;
    }
    return same * 2 > reported.size() ? DigestMatch.EQUAL : DigestMatch.DIFFERS;
  }

  record MatchResult(long index, @Nullable String digest, DigestMatch verdict) {
    static final MatchResult NONE = new MatchResult(0, null, DigestMatch.NOT_KNOWN);
  }
}
