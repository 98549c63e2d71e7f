package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.NodeId;

/**
 * When a node last heard from a leader, on the fact clock. It then waits between one and two
 * election timeouts. The engine does not report the exact time, so any display of the timer is
 * labelled as an estimate.
 */
public record LeaderContact(NodeId leader, long heardAtMicros) {}
