package io.lifeboat.console.application.results;

import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;

/** The numbers that drills have in the course in docs/teaching/course.md. */
public final class CourseNumbers {
  private static final int LETTERS = 26;

  private CourseNumbers() {}

  /** Empty for a drill that is not part of the course. */
  public static OptionalInt of(String drill) {
    int index = BuiltInDrills.ALL.indexOf(drill);
    return index < 0 ? OptionalInt.empty() : OptionalInt.of(index + 1);
  }

  /** A short heading for each drill: its number, or else the next letter. */
  public static Map<String, String> headings(Collection<String> drills) {
    Map<String, String> headings = new LinkedHashMap<>();
    int others = 0;
    for (String drill : drills) {
      OptionalInt number = of(drill);
      headings.put(
          drill, number.isPresent() ? String.valueOf(number.getAsInt()) : letter(others++));
    }
    return headings;
  }

  private static String letter(int index) {
    return Character.toString('A' + index % LETTERS).repeat(1 + index / LETTERS);
  }
}
