/** Bounded, immutable lists for folds of facts. */
@NullMarked
package io.lifeboat.cluster.collect;

import org.jspecify.annotations.NullMarked;
