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
      return "Term "
          + term
          + " had two leaders: "
          + one
          + formatFactReference(sequences, 0)
          + " and "
          + other
          + formatFactReference(sequences, 1)
          + ".";
    }
  }

  /** A leader's log became shorter while it led. */
  record ShorterLog(
      NodeId leader, long term, long lastIndex, long nowLastIndex, List<Long> sequences)
      implements Contradiction {
    @Override
    public String describe() {
      return "The log of "
          + leader
          + " ended at index "
          + lastIndex
          + formatFactReference(sequences, 0)
          + " and then at "
          + nowLastIndex
          + formatFactReference(sequences, 1)
          + " while it led term "
          + term
          + ".";
    }
  }

  /** The term of an entry in a leader's log changed while it led. */
  record RewrittenLog(
      NodeId leader, long term, long index, long was, long now, List<Long> sequences)
      implements Contradiction {
    @Override
    public String describe() {
      return "The entry at index "
          + index
          + " in the log of "
          + leader
          + " was of term "
          + was
          + formatFactReference(sequences, 0)
          + " and then of term "
          + now
          + formatFactReference(sequences, 1)
          + " while it led term "
          + term
          + ".";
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
      return "The logs of "
          + one
          + formatFactReference(sequences, 0)
          + " and "
          + other
          + formatFactReference(sequences, 1)
          + " both have an entry of term "
          + sharedTerm
          + " at index "
          + sharedIndex
          + ", but at index "
          + index
          + " terms "
          + termOfOne
          + " and "
          + termOfOther
          + ".";
    }
  }

  /** Two journals contain different committed entries at the same indices. */
  record DifferentEntries(
      NodeId one, NodeId other, long fromIndex, long toIndex, List<Long> sequences)
      implements Contradiction {
    @Override
    public String describe() {
      return "The committed entries from index "
          + fromIndex
          + " to "
          + toIndex
          + " differ in the journals of "
          + one
          + formatFactReference(sequences, 0)
          + " and "
          + other
          + formatFactReference(sequences, 1)
          + ".";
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
      return "The entry at index "
          + index
          + " was committed in term "
          + term
          + " by "
          + committedBy
          + formatFactReference(sequences, 0)
          + ", but "
          + leader
          + ", the leader of term "
          + leaderTerm
          + (found == null ? ", does not have it" : ", has one of term " + found + " there")
          + formatFactReference(sequences, 1)
          + ".";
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
      return "After index "
          + index
          + " the digests differ: "
          + one
          + " has "
          + digestOfOne
          + formatFactReference(sequences, 0)
          + ", "
          + other
          + " has "
          + digestOfOther
          + formatFactReference(sequences, 1)
          + ".";
    }
  }

  private static String formatFactReference(List<Long> sequences, int place) {
    return " (fact " + sequences.get(place) + ")";
  }
}
