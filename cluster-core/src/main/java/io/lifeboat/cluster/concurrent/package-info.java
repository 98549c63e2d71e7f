/** What {@link java.util.concurrent.CompletableFuture} lacks. */
@NullMarked
package io.lifeboat.cluster.concurrent;

import org.jspecify.annotations.NullMarked;
