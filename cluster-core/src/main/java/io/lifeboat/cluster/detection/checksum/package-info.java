/** Checksums, and how well they detect errors. */
@NullMarked
package io.lifeboat.cluster.detection.checksum;

import org.jspecify.annotations.NullMarked;
