/** Backups: their files, their schedule, and restores through the log. */
@NullMarked
package io.lifeboat.cluster.recovery.backup;

import org.jspecify.annotations.NullMarked;
