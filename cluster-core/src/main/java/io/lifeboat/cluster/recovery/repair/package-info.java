/** Repairs of records, replicas and a lost quorum, and the guards that keep them safe. */
@NullMarked
package io.lifeboat.cluster.recovery.repair;

import org.jspecify.annotations.NullMarked;
