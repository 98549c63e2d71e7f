/** The keys, the health and the metrics of a cluster over HTTP. */
@NullMarked
package io.lifeboat.console.application.http;

import org.jspecify.annotations.NullMarked;
