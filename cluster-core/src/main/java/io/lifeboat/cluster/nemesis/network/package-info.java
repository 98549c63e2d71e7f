/** Faults of links, connections and single messages. */
@NullMarked
package io.lifeboat.cluster.nemesis.network;

import org.jspecify.annotations.NullMarked;
