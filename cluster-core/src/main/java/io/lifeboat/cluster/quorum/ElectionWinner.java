package io.lifeboat.cluster.quorum;

import io.lifeboat.cluster.model.NodeId;

/**
 * The winner of the highest term so far.
 *
 * @param ready whether it has committed an entry of this term
 * @param over whether it certainly no longer leads
 */
public record ElectionWinner(NodeId node, long term, boolean ready, boolean over) {}
