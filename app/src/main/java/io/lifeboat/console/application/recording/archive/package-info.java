/** The list of recordings in the window: report, rename, export and delete. */
@NullMarked
package io.lifeboat.console.application.recording.archive;

import org.jspecify.annotations.NullMarked;
