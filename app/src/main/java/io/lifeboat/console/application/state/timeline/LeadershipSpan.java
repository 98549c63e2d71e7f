package io.lifeboat.console.application.state.timeline;

import io.lifeboat.cluster.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The leader according to all facts, not to any single node.
 *
 * @param leader null while there was none
 * @param ready whether it had committed an entry of its term
 */
public record LeadershipSpan(@Nullable NodeId leader, long term, boolean ready) {}
