package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.TermRun;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * For each term, the indices at which some node has applied entries of that term. Two terms must
 * never share an index. This finds a single wrong entry, which digests miss if the other replicas
 * have no command at its index or never report it. Immutable.
 */
record AppliedTerms(NodeMap<Progress> nodes, BoundedIndexMap<AppliedRange> byTerm) {
  private static final int TERMS = 256;

  /**
   * How far a node has come since its start.
   *
   * @param compared the last index whose term was compared
   */
  private record Progress(long applied, long compared) {}

  /** A report that an entry was applied. */
  private record Witness(long index, NodeId node, long sequence) {}

  private record AppliedRange(long term, Witness first, Witness last) {
    AppliedRange plus(AppliedRange other) {
      return new AppliedRange(
          term,
          other.first.index < first.index ? other.first : first,
          other.last.index > last.index ? other.last : last);
    }

    /** Terms never decrease along a log (Raft §5.3). */
    boolean conflictsWith(AppliedRange other) {
      return (other.term < term && other.last.index >= first.index)
          || (other.term > term && other.first.index <= last.index);
    }
  }

  static AppliedTerms none() {
    return new AppliedTerms(NodeMap.empty(), BoundedIndexMap.ofCapacity(TERMS));
  }

  AppliedTerms withRestart(NodeId node) {
    return new AppliedTerms(nodes.without(node), byTerm);
  }

  AppliedTerms withAppliedIndex(NodeId node, long index) {
    return new AppliedTerms(nodes.with(node, new Progress(index, progress(node).compared)), byTerm);
  }

  /** The first entries that this node has applied and another one has applied differently. */
  @Nullable Contradiction findConflict(Fact.LogShape shape, long sequence) {
    for (AppliedRange run : newRuns(shape, sequence)) {
      for (AppliedRange other : byTerm.descendingValues(run::conflictsWith)) {
        Witness witness = other.term < run.term ? other.last : other.first;
        long from = Math.max(run.first.index, other.first.index);
        long to = Math.min(run.last.index, other.last.index);
        return new Contradiction.DifferentEntries(
            witness.node,
            shape.node(),
            Math.min(from, to),
            Math.max(from, to),
            List.of(witness.sequence, sequence));
      }
    }
    return null;
  }

  AppliedTerms plus(Fact.LogShape shape, long sequence) {
    BoundedIndexMap<AppliedRange> book = byTerm;
    Progress progress = progress(shape.node());
    for (AppliedRange run : newRuns(shape, sequence)) {
      AppliedRange known = book.get(run.term);
      book = book.with(run.term, known == null ? run : known.plus(run));
      progress = new Progress(progress.applied, Math.max(progress.compared, run.last.index));
    }
    return new AppliedTerms(nodes.with(shape.node(), progress), book);
  }

  /** The entries in this log that the node has applied since its last report, by term. */
  private List<AppliedRange> newRuns(Fact.LogShape shape, long sequence) {
    Progress progress = progress(shape.node());
    List<AppliedRange> found = new ArrayList<>();
    long to = Math.min(progress.applied, shape.lastIndex());
    for (TermRun run : shape.runs().reversed()) {
      long from = Math.max(run.fromIndex(), progress.compared + 1);
      if (from <= to) {
        found.add(
            new AppliedRange(
                run.term(),
                new Witness(from, shape.node(), sequence),
                new Witness(to, shape.node(), sequence)));
        to = from - 1;
      }
    }
    return found.reversed();
  }

  private Progress progress(NodeId node) {
    Progress progress = nodes.get(node);
    return progress == null ? new Progress(0, 0) : progress;
  }
}
