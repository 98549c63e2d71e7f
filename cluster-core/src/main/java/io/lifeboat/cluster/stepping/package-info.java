/** Pauses, slows and steps a cluster, and tells what each step has reached. */
@NullMarked
package io.lifeboat.cluster.stepping;

import org.jspecify.annotations.NullMarked;
