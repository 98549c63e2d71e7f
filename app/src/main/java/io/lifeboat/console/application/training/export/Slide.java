package io.lifeboat.console.application.training.export;

import io.lifeboat.console.application.text.Text;
import org.jspecify.annotations.Nullable;

/** What the stage showed from one click to the next. */
public sealed interface Slide {
  Film film();

  /**
   * The title card or the closing card.
   *
   * @param words what the picture says, for screen readers
   */
  record Card(Film film, String words) implements Slide {}

  /**
   * A part. Its picture leaves the place of the caption empty.
   *
   * @param number counted from 1
   * @param slowdown how many times slower a replay is; 0 if it is none
   * @param problem why the picture may not show what the caption says; null if all went well
   */
  record Part(
      Film film, int number, String caption, Place place, long slowdown, @Nullable Text problem)
      implements Slide {}

  /** Where the stage has its caption and the line below, and the caption's size, in pixels. */
  record Place(double x, double y, double width, double height, double fontSize) {}
}
