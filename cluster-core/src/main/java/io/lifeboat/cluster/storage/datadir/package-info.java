/** The data directory of a cluster: its layout, its lock, and durable writes. */
@NullMarked
package io.lifeboat.cluster.storage.datadir;

import org.jspecify.annotations.NullMarked;
