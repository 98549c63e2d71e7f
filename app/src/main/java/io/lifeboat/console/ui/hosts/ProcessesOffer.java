package io.lifeboat.console.ui.hosts;

import io.lifeboat.console.application.text.SurroundingsMsg;
import org.jspecify.annotations.Nullable;

/**
 * How a window gets a cluster whose nodes are processes.
 *
 * @param note what that does, or why this window cannot
 * @param open opens the form for such a cluster; null if this window cannot
 */
public record ProcessesOffer(SurroundingsMsg note, @Nullable Runnable open) {}
