package io.lifeboat.console.application.state.timeline;

import io.lifeboat.cluster.model.Role;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The role of a node.
 *
 * @param ready whether it led and had committed an entry of its term
 * @param stale whether it claimed to lead an earlier term
 */
public record RoleBand(Role role, long term, boolean ready, boolean stale) {
  // Written explicitly for speed, as in NodeId: all nodes are compared after most facts.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof RoleBand band
        && role == band.role
        && term == band.term
        && ready == band.ready
        && stale == band.stale;
  }

  @Override
  public int hashCode() {
    return Objects.hash(role, term, ready, stale);
  }
}
