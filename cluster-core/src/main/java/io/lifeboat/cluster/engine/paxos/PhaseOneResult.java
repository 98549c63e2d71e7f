package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import java.util.Map;
import java.util.NavigableMap;

/**
 * The result of a successful phase 1 (PMS §3).
 *
 * @param known up to which slot the proposer knew all decrees
 * @param decided up to which slot any of the acceptors knew all decrees
 * @param proposals what the new leader proposes for the open slots
 */
record PhaseOneResult(
    Ballot ballot,
    long known,
    long decided,
    Map<NodeId, PaxosMessage.Promise> promises,
    NavigableMap<Long, Decree> proposals) {}
