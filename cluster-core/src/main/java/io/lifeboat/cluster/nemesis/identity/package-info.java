/** Faults of certificates, keys, and the clocks by which they are checked. */
@NullMarked
package io.lifeboat.cluster.nemesis.identity;

import org.jspecify.annotations.NullMarked;
