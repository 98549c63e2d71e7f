/** Measures the health of the running cluster, asks the policy, and sets the gateway. */
@NullMarked
package io.lifeboat.cluster.degradation.control;

import org.jspecify.annotations.NullMarked;
