package io.lifeboat.console.ui.shell.replay;

import org.jspecify.annotations.Nullable;

/**
 * What a window shows instead of the live cluster.
 *
 * @param name the name of the recording's file, or of the trainee
 * @param trainee whether it follows a trainee's cluster
 * @param backToLive closes the window and shows the live console; null if there is none
 */
public record RecordingOrigin(String name, boolean trainee, @Nullable Runnable backToLive) {}
