/** The entry point for client requests: request handling, limits, retries, and statistics. */
@NullMarked
package io.lifeboat.cluster.degradation.gateway;

import org.jspecify.annotations.NullMarked;
