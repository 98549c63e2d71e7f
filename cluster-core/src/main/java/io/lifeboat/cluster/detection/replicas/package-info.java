/** The comparison of replicas by their digests, and the verdict on which of them are wrong. */
@NullMarked
package io.lifeboat.cluster.detection.replicas;

import org.jspecify.annotations.NullMarked;
