package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import java.util.List;

/**
 * Checks Election Safety (Raft Figure 3): at most one leader can be elected in a given term. {@link
 * Fact.NodeLevels} do not count as evidence, because they are sampled: their term and their leader
 * may belong to different moments. The last {@value #TERMS} terms are kept. Immutable.
 */
record LeaderPerTerm(BoundedIndexMap<Claim> leaders, SafetyFinding finding) {
  /** How many terms are kept. Leaders of older terms are not compared. */
  static final int TERMS = 4_096;

  private record Claim(NodeId node, long sequence) {}

  /** The state before any fact. */
  static LeaderPerTerm start() {
    return new LeaderPerTerm(
        BoundedIndexMap.ofCapacity(TERMS), SafetyFinding.none(SafetyProperty.ELECTION_SAFETY));
  }

  /** The state after another fact; the same object when the fact does not concern leaders. */
  LeaderPerTerm next(FactRecord record) {
    return switch (record.fact()) {
      case Fact.LeaderElected elected -> withClaim(record, elected.node(), elected.term());
      case Fact.LeaderReady ready -> withClaim(record, ready.node(), ready.term());
      case Fact.FirstWriteAcknowledged first -> withClaim(record, first.leader(), first.term());
      case Fact.RoleChanged changed when changed.role() == Role.LEADER ->
          withClaim(record, changed.node(), changed.term());
      case Fact.FactsDropped missing ->
          new LeaderPerTerm(leaders, finding.withMissing(missing.count()));
      case Fact.HistoryRestarted _ -> new LeaderPerTerm(BoundedIndexMap.ofCapacity(TERMS), finding);
      default -> this;
    };
  }

  private LeaderPerTerm withClaim(FactRecord record, NodeId node, long term) {
    Claim first = leaders.get(term);
    if (first == null) {
      BoundedIndexMap<Claim> next = leaders.with(term, new Claim(node, record.sequence()));
      return next == leaders
          ? this
          : new LeaderPerTerm(next, finding.withConfirmedRange(term, term));
    }
    if (first.node.equals(node)) {
      return this;
    }
    Contradiction two =
        new Contradiction.TwoLeaders(
            term, first.node, node, List.of(first.sequence, record.sequence()));
    return new LeaderPerTerm(leaders, finding.withViolation(two, record.atMicros()));
  }
}
