package io.lifeboat.console.application.state.timeline;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node at one moment, according to its lanes.
 *
 * @param role null while it takes no part in Raft
 * @param cut null while its links are not cut
 * @param damaged whether damage was found in it, and is not repaired
 */
public record NodeMoment(
    NodeId node,
    NodeStatus status,
    @Nullable RoleBand role,
    @Nullable IsolationSpan cut,
    boolean damaged) {}
