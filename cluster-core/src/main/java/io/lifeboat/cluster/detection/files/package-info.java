/** Scans of nodes' files, before a node starts and in the background. */
@NullMarked
package io.lifeboat.cluster.detection.files;

import org.jspecify.annotations.NullMarked;
