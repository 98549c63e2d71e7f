package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.model.TermRun;
import io.lifeboat.console.application.state.NodeLog;
import java.util.ArrayList;
import java.util.List;

/**
 * A range of one node's log that is drawn uniformly.
 *
 * @param from first index
 * @param to last index
 * @param term the term of its entries; 0 unless they are {@link Kind#ENTRIES}
 * @param committed whether it is committed, as far as that node knows
 */
record LogPiece(Kind kind, long from, long to, long term, boolean committed) {

  enum Kind {
    /** Entries of one term. */
    ENTRIES,
    /** Entries of several terms, too many to distinguish at this zoom. */
    MIXED,
    /** Entries whose terms have not been reported. */
    NOT_KNOWN,
    /** Entries that were compacted into a snapshot. */
    SNAPSHOT,
    /** Neither in the log nor covered by a snapshot. */
    MISSING
  }

  /**
   * The pieces of a log between two indices, in order. Indices beyond the log are omitted.
   *
   * @param step how many indices a piece must have to be distinguished from its neighbours
   */
  static List<LogPiece> of(NodeLog log, long from, long to, long step) {
    return new Splitter(log, Math.max(1, from), Math.min(to, log.lastIndex()), step).split();
  }

  /** Splits one log. The cost depends on the number of pieces, not of entries. */
  private static final class Splitter {
    private final NodeLog log;
    private final long from;
    private final long to;
    private final long step;
    private final List<LogPiece> pieces = new ArrayList<>();

    Splitter(NodeLog log, long from, long to, long step) {
      this.log = log;
      this.from = from;
      this.to = to;
      this.step = step;
    }

    List<LogPiece> split() {
      if (from > to) {
        return List.of();
      }
      if (!log.isShapeKnown()) {
        addSplit(Kind.NOT_KNOWN, from, to, 0);
        return List.copyOf(pieces);
      }
      long covered = Math.min(log.firstIndex() - 1, log.snapshotIndex());
      add(Kind.SNAPSHOT, from, Math.min(to, covered), 0, true);
      add(Kind.MISSING, Math.max(from, covered + 1), Math.min(to, log.firstIndex() - 1), 0, true);
      long known = Math.max(log.firstIndex(), log.firstKnownIndex());
      addSplit(Kind.NOT_KNOWN, Math.max(from, log.firstIndex()), Math.min(to, known - 1), 0);
      addRuns(Math.max(from, known));
      return List.copyOf(pieces);
    }

    private void addRuns(long begin) {
      List<TermRun> runs = log.runs();
      long at = begin;
      while (at <= to) {
        int run = log.runAt(at);
        long runEnd = run + 1 < runs.size() ? runs.get(run + 1).fromIndex() - 1 : to;
        long end = Math.min(runEnd, to);
        boolean narrow = end < to && end - at + 1 < step;
        if (narrow) {
          end = Math.min(to, at + step - 1);
          addSplit(Kind.MIXED, at, end, 0);
        } else {
          addSplit(Kind.ENTRIES, at, end, runs.get(run).term());
        }
        at = end + 1;
      }
    }

    private void addSplit(Kind kind, long begin, long end, long term) {
      add(kind, begin, Math.min(end, log.commitIndex()), term, true);
      add(kind, Math.max(begin, log.commitIndex() + 1), end, term, false);
    }

    private void add(Kind kind, long begin, long end, long term, boolean committed) {
      if (begin > end) {
        return;
      }
      LogPiece last = pieces.isEmpty() ? null : pieces.getLast();
      boolean joins =
          last != null
              && last.kind == kind
              && last.term == term
              && last.committed == committed
              && last.to + 1 == begin;
      if (last != null && joins) {
        pieces.set(pieces.size() - 1, new LogPiece(kind, last.from, end, term, committed));
      } else {
        pieces.add(new LogPiece(kind, begin, end, term, committed));
      }
    }
  }
}
