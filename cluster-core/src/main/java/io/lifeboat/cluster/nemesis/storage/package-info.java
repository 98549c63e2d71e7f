/** Faults of what a node stores, on its disk or in its memory. */
@NullMarked
package io.lifeboat.cluster.nemesis.storage;

import org.jspecify.annotations.NullMarked;
