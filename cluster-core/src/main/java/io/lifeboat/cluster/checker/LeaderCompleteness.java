package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Leader Completeness (Raft Figure 3): an entry committed in a term is in the logs of the leaders
 * of all higher terms.
 *
 * <p>When a leader reports that it is ready, the first entry of its term is known to be committed
 * (§5.4.2). After that, its commit index is used. Committed entries are compared with each later
 * leader's log once that log has an entry of the leader's term. Compacted ranges are skipped. The
 * later leader's first entry must also follow all previously committed entries. The order in which
 * facts of different nodes arrive does not matter. The last {@value #TERMS} terms are remembered.
 * Immutable.
 */
record LeaderCompleteness(LeaderTerms leading, BoundedIndexMap<Term> terms, SafetyFinding finding) {
  static final int TERMS = 1_024;

  /**
   * The facts about one term.
   *
   * @param readyIndex the index of its leader's first entry, or a later one of that term
   * @param committed the highest index known to be committed with an entry of this term
   * @param shape the last description of its leader's log while it led, or null
   * @param confirmed whether that log contained an entry that was committed in an earlier term
   */
  private record Term(
      long term,
      NodeId leader,
      long readyIndex,
      long readySequence,
      long committed,
      long committedSequence,
      @Nullable LogTerms shape,
      boolean confirmed) {

    static Term of(long term, NodeId leader) {
      return new Term(term, leader, 0, 0, 0, 0, null, false);
    }

    Term withReadyIndex(long index, long sequence) {
      return new Term(term, leader, index, sequence, index, sequence, shape, confirmed);
    }

    Term committed(long index, long sequence) {
      return new Term(term, leader, readyIndex, readySequence, index, sequence, shape, confirmed);
    }

    Term withShape(LogTerms next) {
      return new Term(
          term, leader, readyIndex, readySequence, committed, committedSequence, next, confirmed);
    }

    Term asConfirmed() {
      return new Term(
          term, leader, readyIndex, readySequence, committed, committedSequence, shape, true);
    }

    boolean isReady() {
      return readyIndex > 0;
    }
  }

  static LeaderCompleteness start() {
    return new LeaderCompleteness(
        LeaderTerms.none(),
        BoundedIndexMap.ofCapacity(TERMS),
        SafetyFinding.none(SafetyProperty.LEADER_COMPLETENESS));
  }

  @SuppressWarnings("ReferenceEquality") // The same object is returned if nothing has changed.
  LeaderCompleteness next(FactRecord record) {
    return switch (record.fact()) {
      case Fact.LeaderReady f -> onLeaderReady(f, record);
      case Fact.NodeLevels f -> onLevels(f, record);
      case Fact.LogShape f -> onLogShape(new LogTerms(f, record.sequence()), record);
      case Fact.QuorumRecovered _, Fact.HistoryRestarted _ ->
          new LeaderCompleteness(LeaderTerms.none(), BoundedIndexMap.ofCapacity(TERMS), finding);
      case Fact.FactsDropped f ->
          new LeaderCompleteness(LeaderTerms.none(), terms, finding.withMissing(f.count()));
      default -> {
        LeaderTerms next = leading.next(record.fact());
        yield next == leading ? this : new LeaderCompleteness(next, terms, finding);
      }
    };
  }

  /** The facts about this term if this node leads it; null when another node leads it too. */
  private @Nullable Term term(long term, NodeId leader) {
    Term known = terms.get(term);
    if (known == null) {
      return Term.of(term, leader);
    }
    return known.leader.equals(leader) ? known : null;
  }

  private LeaderCompleteness onLeaderReady(Fact.LeaderReady f, FactRecord record) {
    Term known = term(f.term(), f.node());
    if (known == null || known.isReady() || f.index() <= 0) {
      return this;
    }
    Term ready = known.withReadyIndex(f.index(), record.sequence());
    return with(ready).checkEarlierTerms(ready, record).checkLaterTerms(ready, record);
  }

  private LeaderCompleteness onLevels(Fact.NodeLevels f, FactRecord record) {
    Long led = leading.termOf(f.node());
    if (led == null || led != f.term()) {
      return this;
    }
    Term known = terms.get(led);
    boolean news =
        known != null
            && known.leader.equals(f.node())
            && known.isReady()
            && f.commitIndex() > known.committed;
    if (known == null || !news) {
      return this;
    }
    Term next = known.committed(f.commitIndex(), record.sequence());
    return with(next).checkLaterTerms(next, record);
  }

  private LeaderCompleteness onLogShape(LogTerms terms, FactRecord record) {
    Long led = leading.termOf(terms.node());
    if (led == null || !terms.hasTerm(led)) {
      return this;
    }
    Term known = term(led, terms.node());
    if (known == null) {
      return this;
    }
    Term next = known.withShape(terms);
    return with(next).checkEarlierTerms(next, record);
  }

  private LeaderCompleteness with(Term term) {
    return new LeaderCompleteness(leading, terms.with(term.term, term), finding);
  }

  /** Compares what was committed in earlier terms with this leader's log. */
  private LeaderCompleteness checkEarlierTerms(Term leader, FactRecord record) {
    LeaderCompleteness result = this;
    // Nothing that is known of this leader can confirm or contradict a lower commit index.
    long lowest =
        Math.min(
            leader.isReady() ? leader.readyIndex : Long.MAX_VALUE,
            leader.shape == null ? Long.MAX_VALUE : leader.shape.firstKnownIndex());
    for (Term earlier :
        terms.descendingValues(each -> each.committed >= lowest && each.term < leader.term)) {
      result = result.compare(earlier, leader, record);
    }
    return result;
  }

  /** Compares what is committed in this term with the logs of later leaders. */
  private LeaderCompleteness checkLaterTerms(Term earlier, FactRecord record) {
    LeaderCompleteness result = this;
    for (Term later = terms.lowerValue(Long.MAX_VALUE);
        later != null && later.term > earlier.term;
        later = terms.lowerValue(later.term)) {
      result = result.compare(earlier, later, record);
    }
    return result;
  }

  private LeaderCompleteness compare(Term earlier, Term later, FactRecord record) {
    if (!earlier.isReady()) {
      return this;
    }
    if (later.isReady() && earlier.committed >= later.readyIndex) {
      return withViolation(earlier, later, later.readySequence, null, record);
    }
    LogTerms logTerms = later.shape;
    if (logTerms == null || earlier.committed < logTerms.firstKnownIndex()) {
      return this;
    }
    if (earlier.committed > logTerms.lastIndex()) {
      return withViolation(earlier, later, logTerms.sequence(), null, record);
    }
    long found = logTerms.termAt(earlier.committed);
    if (found != earlier.term) {
      return withViolation(earlier, later, logTerms.sequence(), found, record);
    }
    Term current = terms.get(later.term);
    return current == null || current.confirmed
        ? this
        : new LeaderCompleteness(
            leading,
            terms.with(later.term, current.asConfirmed()),
            finding.withConfirmedRange(later.term, later.term));
  }

  private LeaderCompleteness withViolation(
      Term earlier, Term later, long sequence, @Nullable Long found, FactRecord record) {
    return new LeaderCompleteness(
        leading,
        terms,
        finding.withViolation(
            new Contradiction.MissingEntry(
                later.leader,
                later.term,
                earlier.committed,
                earlier.term,
                earlier.leader,
                found,
                List.of(earlier.committedSequence, sequence)),
            record.atMicros()));
  }
}
