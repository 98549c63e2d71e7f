package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.Role;
import org.jspecify.annotations.Nullable;

/**
 * Which nodes lead which terms according to their own reports, including stale leaders. A node
 * reports its events in order, so a log that it reports between the start and the end of its
 * leadership is the log of a leader. After a gap in the facts, no leader is known until the next
 * election.
 */
record LeaderTerms(NodeMap<Long> terms) {
  static LeaderTerms none() {
    return new LeaderTerms(NodeMap.empty());
  }

  /** The term this node leads, or null. */
  @Nullable Long termOf(NodeId node) {
    return terms.get(node);
  }

  LeaderTerms next(Fact fact) {
    return switch (fact) {
      case Fact.LeaderElected f -> with(terms.with(f.node(), f.term()));
      case Fact.RoleChanged f ->
          with(f.role() == Role.LEADER ? terms.with(f.node(), f.term()) : terms.without(f.node()));
      case Fact.SteppedDown f -> with(terms.without(f.node()));
      case Fact.TermAdvanced f -> {
        Long led = terms.get(f.node());
        yield led != null && f.term() > led ? with(terms.without(f.node())) : this;
      }
      case Fact.NodeStarting f -> with(terms.without(f.node()));
      case Fact.NodeStopped f -> with(terms.without(f.node()));
      case Fact.NodeKilled f -> with(terms.without(f.node()));
      case Fact.NodeRemoved f -> with(terms.without(f.node()));
      case Fact.ClusterStarting _, Fact.FactsDropped _ -> none();
      default -> this;
    };
  }

  @SuppressWarnings("ReferenceEquality") // The same map is returned if nothing has changed.
  private LeaderTerms with(NodeMap<Long> next) {
    return next == terms ? this : new LeaderTerms(next);
  }
}
