/** Two workers that elect an active one through the cluster, and the ledger that judges them. */
@NullMarked
package io.lifeboat.cluster.worker;

import org.jspecify.annotations.NullMarked;
