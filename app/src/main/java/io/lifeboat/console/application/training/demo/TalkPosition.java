package io.lifeboat.console.application.training.demo;

/**
 * Where a talk goes on, and what it takes along from its earlier clusters.
 *
 * @param part counted from 1; 0 is the title card
 * @param elapsedMs the time on the speaker's clock
 */
public record TalkPosition(int part, long elapsedMs, TalkFigures figures) {
  public static final TalkPosition TITLE = new TalkPosition(0, 0, TalkFigures.NONE);
}
