package io.lifeboat.cluster.engine.paxos;

/**
 * A node's timeouts, in ticks.
 *
 * @param heartbeat the interval between a leader's heartbeats
 * @param election the time without a leader before a node starts an election; it waits up to twice
 *     as long, at random, so that two nodes rarely start together
 */
record Timing(int heartbeat, int election) {}
