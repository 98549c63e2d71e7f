/**
 * The journal, snapshots and vote file of a node: their formats, scans, stored checksums and
 * damage.
 */
@NullMarked
package io.lifeboat.cluster.storage.journal;

import org.jspecify.annotations.NullMarked;
