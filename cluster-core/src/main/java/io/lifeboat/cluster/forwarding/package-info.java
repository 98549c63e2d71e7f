/** The base of the classes that wrap a cluster. */
@NullMarked
package io.lifeboat.cluster.forwarding;

import org.jspecify.annotations.NullMarked;
