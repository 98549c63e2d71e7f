package io.lifeboat.cluster.model;

/**
 * How much one node suspects another to have failed (φ accrual failure detector, Hayashibara et al.
 * 2004). φ = 1 means that a running node is silent for this long once in 10 times, φ = 2 once in
 * 100.
 *
 * @param by the node that listens
 * @param of the node that it listens to
 * @param silentMs time since its last heartbeat or response, or since the listener was elected
 */
public record LinkSuspicion(NodeId by, NodeId of, long silentMs, double phi) {}
