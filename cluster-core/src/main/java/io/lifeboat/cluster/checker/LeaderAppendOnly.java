package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks Leader Append-Only (Raft Figure 3): a leader never overwrites or deletes entries in its
 * log. Each log that a leader reports is compared with its previous report in the same term: the
 * last index, and the terms of all entries that both reports contain. A report counts only if it
 * contains an entry of that term, because then it was certainly made after the election. Immutable.
 */
record LeaderAppendOnly(LeaderTerms leading, NodeMap<LeaderLog> own, SafetyFinding finding) {
  /**
   * The last report of a leader about its own log in a term. Parts are null until they were
   * reported.
   */
  private record LeaderLog(long term, @Nullable LastIndexReport last, @Nullable LogTerms terms) {}

  private record LastIndexReport(long index, long sequence) {}

  static LeaderAppendOnly start() {
    return new LeaderAppendOnly(
        LeaderTerms.none(), NodeMap.empty(), SafetyFinding.none(SafetyProperty.LEADER_APPEND_ONLY));
  }

  @SuppressWarnings("ReferenceEquality") // The same object is returned if nothing has changed.
  LeaderAppendOnly next(FactRecord record) {
    return switch (record.fact()) {
      case Fact.NodeLevels f -> onLevels(f, record);
      case Fact.LogShape f -> onLogShape(new LogTerms(f, record.sequence()), record);
      case Fact.FactsDropped f ->
          new LeaderAppendOnly(LeaderTerms.none(), NodeMap.empty(), finding.withMissing(f.count()));
      default -> {
        LeaderTerms next = leading.next(record.fact());
        yield next == leading ? this : new LeaderAppendOnly(next, own, finding);
      }
    };
  }

  private LeaderLog leaderLog(NodeId node, long term) {
    LeaderLog known = own.get(node);
    return known != null && known.term == term ? known : new LeaderLog(term, null, null);
  }

  private LeaderAppendOnly onLevels(Fact.NodeLevels f, FactRecord record) {
    Long term = leading.termOf(f.node());
    if (term == null || term != f.term()) {
      return this;
    }
    LeaderLog before = leaderLog(f.node(), term);
    LastIndexReport last = new LastIndexReport(f.lastLogIndex(), record.sequence());
    NodeMap<LeaderLog> next = own.with(f.node(), new LeaderLog(term, last, before.terms));
    if (before.last == null) {
      return new LeaderAppendOnly(leading, next, finding);
    }
    if (last.index >= before.last.index) {
      return new LeaderAppendOnly(leading, next, finding.withConfirmedRange(term, term));
    }
    return withViolation(
        next,
        record,
        new Contradiction.ShorterLog(
            f.node(),
            term,
            before.last.index,
            last.index,
            List.of(before.last.sequence, record.sequence())));
  }

  private LeaderAppendOnly onLogShape(LogTerms terms, FactRecord record) {
    Long term = leading.termOf(terms.node());
    if (term == null || !terms.hasTerm(term)) {
      return this;
    }
    LeaderLog known = leaderLog(terms.node(), term);
    NodeMap<LeaderLog> next = own.with(terms.node(), new LeaderLog(term, known.last, terms));
    LogTerms before = known.terms;
    if (before == null) {
      return new LeaderAppendOnly(leading, next, finding);
    }
    List<Long> sequences = List.of(before.sequence(), record.sequence());
    if (terms.lastIndex() < before.lastIndex()) {
      return withViolation(
          next,
          record,
          new Contradiction.ShorterLog(
              terms.node(), term, before.lastIndex(), terms.lastIndex(), sequences));
    }
    Long rewritten = before.lastDifference(terms, before.lastIndex());
    if (rewritten == null) {
      return new LeaderAppendOnly(leading, next, finding.withConfirmedRange(term, term));
    }
    return withViolation(
        next,
        record,
        new Contradiction.RewrittenLog(
            terms.node(),
            term,
            rewritten,
            before.termAt(rewritten),
            terms.termAt(rewritten),
            sequences));
  }

  private LeaderAppendOnly withViolation(
      NodeMap<LeaderLog> next, FactRecord record, Contradiction what) {
    return new LeaderAppendOnly(leading, next, finding.withViolation(what, record.atMicros()));
  }
}
