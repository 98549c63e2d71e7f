/** The port for clients outside the console. */
@NullMarked
package io.lifeboat.cluster.client;

import org.jspecify.annotations.NullMarked;
