/** The interface of a consensus engine: its nodes, its client, its files and what it can do. */
@NullMarked
package io.lifeboat.cluster.engine;

import org.jspecify.annotations.NullMarked;
