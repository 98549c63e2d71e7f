/** A simulated cluster in which random schedules look for mistakes in Paxos. */
@NullMarked
package io.lifeboat.cluster.engine.paxos;

import org.jspecify.annotations.NullMarked;
