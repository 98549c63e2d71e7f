package io.lifeboat.console.architecture.canary.ui.pages.data.log;

import javafx.animation.AnimationTimer;

/** Has its window drawn 60 times a second. */
public final class RunsForEver extends AnimationTimer {
  @Override
  public void handle(long now) {}
}
