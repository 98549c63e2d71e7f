package io.lifeboat.console.application.state;

import io.lifeboat.cluster.collect.BinarySearch;
import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TermRun;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The known state of one node's log. Indices are log indices, 0 for none.
 *
 * @param firstIndex the first index in the log; 0 while it is not known
 * @param snapshotIndex the last index that a snapshot covers
 * @param runs the terms of its entries; the oldest may be missing, and there are none while they
 *     are not known
 * @param fetched entries that were read from its journal on request
 */
public record NodeLog(
    NodeId node,
    long firstIndex,
    long snapshotIndex,
    long lastIndex,
    long commitIndex,
    long appliedIndex,
    List<TermRun> runs,
    FetchedEntries fetched) {

  public NodeLog {
    runs = List.copyOf(runs);
  }

  static NodeLog empty(NodeId node) {
    return new NodeLog(node, 0, 0, 0, 0, 0, List.of(), FetchedEntries.NONE);
  }

  /**
   * The log of the leader of this term, given a later report of another node. An entry of the term
   * can only have come from its leader (Raft §5.3).
   */
  NodeLog includeReplicated(NodeLog other, long term) {
    boolean isAhead = other.lastIndex > lastIndex || other.commitIndex > commitIndex;
    return isAhead && endsInTerm(term) && other.endsInTerm(term)
        ? withIndices(
            Math.max(lastIndex, other.lastIndex),
            Math.max(commitIndex, other.commitIndex),
            appliedIndex)
        : this;
  }

  NodeLog includeCommitted(long index) {
    return index > commitIndex
        ? withIndices(Math.max(lastIndex, index), index, appliedIndex)
        : this;
  }

  public NodeLog withIndices(long last, long commit, long applied) {
    return new NodeLog(node, firstIndex, snapshotIndex, last, commit, applied, runs, fetched);
  }

  public NodeLog withShape(long first, long snapshot, long last, List<TermRun> terms) {
    return new NodeLog(node, first, snapshot, last, commitIndex, appliedIndex, terms, fetched);
  }

  public NodeLog withFetched(FetchedEntries entries) {
    return new NodeLog(
        node, firstIndex, snapshotIndex, lastIndex, commitIndex, appliedIndex, runs, entries);
  }

  private boolean endsInTerm(long term) {
    return termAt(lastIndex).equals(OptionalLong.of(term));
  }

  /** Whether its runs are known. */
  public boolean isShapeKnown() {
    return !runs.isEmpty();
  }

  /** The term of the entry at this index; empty when there is none or it is not known. */
  public OptionalLong termAt(long index) {
    if (runs.isEmpty() || index > lastIndex || index < Math.max(firstIndex, firstKnownIndex())) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(runs.get(runAt(index)).term());
  }

  /** The position in {@link #runs} of the run with this index. */
  public int runAt(long index) {
    return BinarySearch.first(1, runs.size(), i -> runs.get(i).fromIndex() > index) - 1;
  }

  /** The first index whose term is known. */
  public long firstKnownIndex() {
    return runs.isEmpty() ? lastIndex + 1 : runs.getFirst().fromIndex();
  }

  public boolean isCommitted(long index) {
    return index <= commitIndex;
  }

  /** The entry, if it was read and is still in the log with the same term. */
  public Optional<LogEntry> entry(long index) {
    LogEntry entry = fetched.get(index);
    OptionalLong term = termAt(index);
    boolean same = entry != null && term.isPresent() && entry.term() == term.getAsLong();
    return same ? Optional.ofNullable(entry) : Optional.empty();
  }
}
