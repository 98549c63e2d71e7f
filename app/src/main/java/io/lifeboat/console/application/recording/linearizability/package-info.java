/**
 * Client histories from Lifeboat and other systems, their verdicts, and conflict diagrams. The HTML
 * page, the terminal and the window use the same layout.
 */
@NullMarked
package io.lifeboat.console.application.recording.linearizability;

import org.jspecify.annotations.NullMarked;
