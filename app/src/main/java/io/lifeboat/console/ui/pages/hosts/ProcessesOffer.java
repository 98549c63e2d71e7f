package io.lifeboat.console.ui.pages.hosts;

import io.lifeboat.console.application.text.DeploymentMsg;
import org.jspecify.annotations.Nullable;

/**
 * How a window gets a cluster whose nodes are processes.
 *
 * @param note what that does, or why this window cannot
 * @param open opens the form for such a cluster; null if this window cannot
 */
public record ProcessesOffer(DeploymentMsg note, @Nullable Runnable open) {}
