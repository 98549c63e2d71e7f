/** Checksums, how well they detect errors, and the comparison of digests. */
@NullMarked
package io.lifeboat.cluster.checksum;

import org.jspecify.annotations.NullMarked;
