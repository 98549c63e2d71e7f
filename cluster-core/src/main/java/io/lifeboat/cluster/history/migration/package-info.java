/** Upgrades recordings of an earlier version as they are read. */
@NullMarked
package io.lifeboat.cluster.history.migration;

import org.jspecify.annotations.NullMarked;
