/** Scans of nodes' files, before a node starts and in the background. */
@NullMarked
package io.lifeboat.cluster.filescan;

import org.jspecify.annotations.NullMarked;
