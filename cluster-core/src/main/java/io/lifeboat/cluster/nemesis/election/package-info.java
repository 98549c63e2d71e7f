/** Faults that change the leader without touching processes. */
@NullMarked
package io.lifeboat.cluster.nemesis.election;

import org.jspecify.annotations.NullMarked;
