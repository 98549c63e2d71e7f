package io.lifeboat.cluster.fact;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TermRun;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The log that the cluster has committed, according to the facts. It outlasts the nodes' files, so
 * it tells what a survivor lacks even if all other logs are gone (decision 30).
 *
 * <p>A higher term in another log proves nothing (Raft Figure 8). A term counts only when one of
 * its entries is committed, which commits all entries before it.
 *
 * @param runs the terms of the committed entries; the oldest may be missing
 * @param commitIndex the highest that was reported; a node forgets its own when it restarts
 * @param restores the restores in this log, the oldest first
 * @param reported the terms in each node's log, committed or not
 */
public record CommittedLog(
    List<TermRun> runs,
    long commitIndex,
    List<Fact.BackupRestored> restores,
    Map<NodeId, List<TermRun>> reported) {
  public static final CommittedLog NONE = new CommittedLog(List.of(), 0, List.of(), Map.of());

  private static final int RUNS_KEPT = 256;

  public CommittedLog {
    runs = List.copyOf(runs);
    restores = List.copyOf(restores);
    reported = ImmutableMap.copyOf(reported);
  }

  /** Returns this object if the fact adds nothing. */
  public CommittedLog next(Fact fact) {
    return switch (fact) {
      case Fact.NodeLevels f -> onCommit(f.node(), f.term(), f.commitIndex());
      case Fact.LeaderReady f ->
          onCommit(f.node(), f.term(), f.index()).withTerm(new TermRun(f.index(), f.term()));
      case Fact.LogShape f -> onShape(f);
      case Fact.BackupRestored f ->
          new CommittedLog(
              runs,
              Math.max(commitIndex, f.index()),
              Stream.concat(restores.stream(), Stream.of(f)).toList(),
              reported);
      case Fact.QuorumRecovered f -> {
        List<String> undone = f.undoneRestores();
        int kept = Math.max(0, restores.size() - (undone == null ? 0 : undone.size()));
        yield new CommittedLog(List.of(), 0, restores.subList(0, kept), Map.of());
      }
      case Fact.HistoryRestarted _ -> NONE;
      default -> this;
    };
  }

  /** Entries of an earlier term than the node's may have been replaced since it reported them. */
  private CommittedLog onCommit(NodeId node, long term, long index) {
    List<TermRun> own = reported.getOrDefault(node, List.of());
    boolean isNewTerm = term > lastTerm(runs) && termAt(own, index) == term;
    return isNewTerm || index > commitIndex
        ? new CommittedLog(
            isNewTerm ? endingWith(own) : runs, Math.max(commitIndex, index), restores, reported)
        : this;
  }

  private CommittedLog withTerm(TermRun run) {
    return run.term() > lastTerm(runs)
        ? new CommittedLog(endingWith(List.of(run)), commitIndex, restores, reported)
        : this;
  }

  private CommittedLog onShape(Fact.LogShape log) {
    Map<NodeId, List<TermRun>> all = new HashMap<>(reported);
    all.put(log.node(), log.runs());
    boolean matches = !log.runs().isEmpty() && lastTerm(log.runs()) == lastTerm(runs); // Raft §5.3
    return new CommittedLog(matches ? endingWith(log.runs()) : runs, commitIndex, restores, all);
  }

  /** Keeps the earlier runs, which a compacted log no longer has. */
  private List<TermRun> endingWith(List<TermRun> later) {
    List<TermRun> earlier =
        runs.stream().filter(run -> run.fromIndex() < later.getFirst().fromIndex()).toList();
    return Stream.concat(
            earlier.stream().skip(Math.max(0, earlier.size() - RUNS_KEPT)),
            later.stream().filter(run -> run.term() > lastTerm(earlier)))
        .toList();
  }

  /** The end of a node's snapshot and log, without the entries that other ones have replaced. */
  public long validIndex(List<TermRun> own, long snapshotIndex, long lastIndex) {
    return Stream.concat(own.stream(), runs.stream())
        .mapToLong(run -> Math.max(run.fromIndex(), snapshotIndex + 1))
        .filter(index -> index <= lastIndex && termAt(own, index) > 0 && termAt(runs, index) > 0)
        .filter(index -> termAt(own, index) != termAt(runs, index))
        .map(index -> index - 1)
        .min()
        .orElse(Math.max(snapshotIndex, lastIndex));
  }

  /** The names of the backups that were restored after this index. */
  public List<String> restoresAfter(long index) {
    return restores.stream()
        .filter(restore -> restore.index() > index)
        .map(restore -> restore.backup().name())
        .toList();
  }

  private static long lastTerm(List<TermRun> log) {
    return termAt(log, Long.MAX_VALUE);
  }

  private static long termAt(List<TermRun> log, long index) {
    for (TermRun run : log.reversed()) {
      if (run.fromIndex() <= index) {
        return run.term();
      }
    }
    return 0;
  }
}
