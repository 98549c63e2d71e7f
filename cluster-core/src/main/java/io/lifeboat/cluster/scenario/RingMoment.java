package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;

/**
 * The state of a node in a compared run, from a given moment onwards.
 *
 * @param atMs after the start of the scenario's clock; 0 for the state before it
 * @param term its term or ballot
 * @param ready whether it leads and can serve clients
 * @param cutOff whether its links to all other nodes are cut
 * @param behind how many decided entries it had to fetch after its last election
 */
public record RingMoment(
    long atMs,
    NodeId node,
    NodeStatus status,
    Role role,
    long term,
    boolean ready,
    boolean cutOff,
    long behind) {}
