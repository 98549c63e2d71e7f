package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.model.TermRun;
import io.lifeboat.console.application.state.NodeLog;
import java.util.ArrayList;
import java.util.List;

/**
 * A range of indices at which two logs have different terms. If uncommitted, one version will be
 * overwritten (Raft §5.3).
 *
 * @param committed whether both nodes consider part of it committed, which violates Log Matching
 *     (Raft Figure 3)
 */
record LogDifference(long from, long to, boolean committed) {

  /**
   * The ranges where this log differs from the reference, in order, as far as both logs' terms are
   * known.
   */
  static List<LogDifference> of(NodeLog log, NodeLog reference) {
    if (!log.isShapeKnown() || !reference.isShapeKnown()) {
      return List.of();
    }
    long at = Math.max(firstKnown(log), firstKnown(reference));
    long end = Math.min(log.lastIndex(), reference.lastIndex());
    long bothCommitted = Math.min(log.commitIndex(), reference.commitIndex());
    TermCursor a = new TermCursor(log.runs());
    TermCursor b = new TermCursor(reference.runs());
    List<LogDifference> found = new ArrayList<>();
    while (at <= end) {
      a.advanceTo(at);
      b.advanceTo(at);
      long to = Math.min(end, Math.min(a.end(), b.end()));
      if (a.term() != b.term()) {
        add(found, at, to, at <= bothCommitted);
      }
      at = to + 1;
    }
    return List.copyOf(found);
  }

  private static void add(List<LogDifference> found, long from, long to, boolean committed) {
    LogDifference last = found.isEmpty() ? null : found.getLast();
    if (last != null && last.to + 1 == from) {
      found.set(found.size() - 1, new LogDifference(last.from, to, last.committed || committed));
    } else {
      found.add(new LogDifference(from, to, committed));
    }
  }

  private static long firstKnown(NodeLog log) {
    return Math.max(log.firstIndex(), log.firstKnownIndex());
  }

  boolean contains(long index) {
    return from <= index && index <= to;
  }

  /** A forward-only cursor over a log's term runs. */
  private static final class TermCursor {
    private final List<TermRun> runs;
    private int runIndex;

    TermCursor(List<TermRun> runs) {
      this.runs = runs;
    }

    void advanceTo(long index) {
      while (runIndex + 1 < runs.size() && runs.get(runIndex + 1).fromIndex() <= index) {
        runIndex++;
      }
    }

    long term() {
      return runs.get(runIndex).term();
    }

    long end() {
      return runIndex + 1 < runs.size() ? runs.get(runIndex + 1).fromIndex() - 1 : Long.MAX_VALUE;
    }
  }
}
