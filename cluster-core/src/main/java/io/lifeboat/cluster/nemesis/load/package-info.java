/** Faults of what clients send. */
@NullMarked
package io.lifeboat.cluster.nemesis.load;

import org.jspecify.annotations.NullMarked;
