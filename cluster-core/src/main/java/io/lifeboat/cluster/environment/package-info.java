/** The clock, threads, random numbers, sockets and disk of a cluster, real or simulated. */
@NullMarked
package io.lifeboat.cluster.environment;

import org.jspecify.annotations.NullMarked;
