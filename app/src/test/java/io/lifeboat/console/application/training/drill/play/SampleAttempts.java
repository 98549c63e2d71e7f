package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.console.application.training.drill.play.DrillHistory.Attempt;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Lines of a drill history, for tests. */
public final class SampleAttempts {
  private SampleAttempts() {}

  public static Attempt passed(String drill) {
    return of(drill, 60, "done", null, false);
  }

  public static Attempt failed(String drill) {
    return of(drill, 20, "done", null, false);
  }

  /**
   * An attempt with a score.
   *
   * @param points out of 70
   */
  public static Attempt of(
      String drill, int points, String end, @Nullable String name, boolean helped) {
    return new Attempt(
        "2026-11-23T17:02:00Z", drill, 1, points, 70, end, null, null, null, name, null, helped);
  }

  public static void append(Path history, Attempt... attempts) throws IOException {
    for (Attempt attempt : attempts) {
      new DrillHistory(history).add(attempt);
    }
  }
}
