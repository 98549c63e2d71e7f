/**
 * Paxos for a replicated log. {@code PaxosNode} is the algorithm itself: messages and ticks go in,
 * messages come out, and it uses no clock, thread, disk or network.
 *
 * <p>The names are those of the papers. "PMS" in comments stands for Lamport, <em>Paxos Made
 * Simple</em> (2001).
 */
@NullMarked
package io.lifeboat.cluster.engine.paxos;

import org.jspecify.annotations.NullMarked;
