/**
 * Plays recordings with the same reducer as the live state: an index, a player, and a cluster
 * without commands.
 */
@NullMarked
package io.lifeboat.console.application.recording.replay;

import org.jspecify.annotations.NullMarked;
