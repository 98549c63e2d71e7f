/** The Raft engine: one node on Atomix, with its guards and linearizable reads. */
@NullMarked
package io.lifeboat.cluster.engine.atomix;

import org.jspecify.annotations.NullMarked;
