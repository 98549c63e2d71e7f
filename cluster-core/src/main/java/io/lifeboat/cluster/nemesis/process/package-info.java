/** Faults of a process, and of the machine that it runs on. */
@NullMarked
package io.lifeboat.cluster.nemesis.process;

import org.jspecify.annotations.NullMarked;
