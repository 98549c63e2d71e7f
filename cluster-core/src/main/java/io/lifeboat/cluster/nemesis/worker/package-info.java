/** The faults of workers. */
@NullMarked
package io.lifeboat.cluster.nemesis.worker;

import org.jspecify.annotations.NullMarked;
