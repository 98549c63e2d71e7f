package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A violation of a safety property, and the facts that show it. */
public sealed interface Contradiction {

  /** The sequence numbers of the facts that show it, ascending. */
  List<Long> sequences();

  /** One English sentence that describes it, without the facts. */
  String describe();

  /** Two nodes led one term. */
  record TwoLeaders(long term, NodeId one, NodeId other, List<Long> sequences)
      implements Contradiction {
    @Override
    public String describe() {
      return "Term %s had two leaders: %s (fact %s) and %s (fact %s)."
          .formatted(term, one, sequences.get(0), other, sequences.get(1));
    }
  }

  /** A leader's log became shorter while it led. */
  record ShorterLog(
      NodeId leader, long term, long lastIndex, long nowLastIndex, List<Long> sequences)
      implements Contradiction {
    @Override
    public String describe() {
      return ("The log of %s ended at index %s (fact %s)"
              + " and then at %s (fact %s) while it led term %s.")
          .formatted(leader, lastIndex, sequences.get(0), nowLastIndex, sequences.get(1), term);
    }
  }

  /** The term of an entry in a leader's log changed while it led. */
  record RewrittenLog(
      NodeId leader, long term, long index, long was, long now, List<Long> sequences)
      implements Contradiction {
    @Override
    public String describe() {
      return ("The entry at index %s in the log of %s had term %s (fact %s)"
              + " and then term %s (fact %s) while it led term %s.")
          .formatted(index, leader, was, sequences.get(0), now, sequences.get(1), term);
    }
  }

  /**
   * Two logs contain the same entry but differ before it.
   *
   * @param other another node, or the same node at another time
   * @param sharedIndex the index at which both logs have an entry of {@code sharedTerm}
   * @param index the highest index below it at which they differ
   */
  record DifferentPrefixes(
      NodeId one,
      NodeId other,
      long sharedIndex,
      long sharedTerm,
      long index,
      long termOfOne,
      long termOfOther,
      List<Long> sequences)
      implements Contradiction {
    @Override
    public String describe() {
      return ("The logs of %s (fact %s) and %s (fact %s) both have an entry of term %s at index %s,"
              + " but at index %s they have terms %s and %s.")
          .formatted(
              one,
              sequences.get(0),
              other,
              sequences.get(1),
              sharedTerm,
              sharedIndex,
              index,
              termOfOne,
              termOfOther);
    }
  }

  /** Two journals contain different committed entries at the same indices. */
  record DifferentEntries(
      NodeId one, NodeId other, long fromIndex, long toIndex, List<Long> sequences)
      implements Contradiction {
    @Override
    public String describe() {
      return ("The committed entries from index %s to %s differ"
              + " in the journals of %s (fact %s) and %s (fact %s).")
          .formatted(fromIndex, toIndex, one, sequences.get(0), other, sequences.get(1));
    }
  }

  /**
   * A leader lacks an entry that was committed in an earlier term.
   *
   * @param found the term of the leader's entry at this index, or null when its log ends before
   *     this index or its own first entry is not above it
   */
  record MissingEntry(
      NodeId leader,
      long leaderTerm,
      long index,
      long term,
      NodeId committedBy,
      @Nullable Long found,
      List<Long> sequences)
      implements Contradiction {
    @Override
    public String describe() {
      String instead = found == null ? "does not have it" : "has one of term " + found + " there";
      return ("The entry at index %s was committed in term %s by %s (fact %s),"
              + " but %s, the leader of term %s, %s (fact %s).")
          .formatted(
              index,
              term,
              committedBy,
              sequences.get(0),
              leader,
              leaderTerm,
              instead,
              sequences.get(1));
    }
  }

  /** Two replicas have different states after applying the same index. */
  record DifferentStates(
      NodeId one,
      NodeId other,
      long index,
      String digestOfOne,
      String digestOfOther,
      List<Long> sequences)
      implements Contradiction {
    @Override
    public String describe() {
      return "After index %s the digests differ: %s has %s (fact %s), %s has %s (fact %s)."
          .formatted(
              index, one, digestOfOne, sequences.get(0), other, digestOfOther, sequences.get(1));
    }
  }
}
