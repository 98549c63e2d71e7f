package io.lifeboat.console.ui.pages.drills;

import static io.lifeboat.console.ui.kit.theme.Pixels.snap;

import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.ui.kit.theme.Palette;
import java.util.List;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.text.TextAlignment;

/** The time axis of a debrief's charts, which runs on the drill's clock. */
record DrillAxis(double left, double right, long lengthMicros) {
  static final double HEIGHT = 22;

  private static final int MAX_TICKS = 8;
  private static final long SECOND = 1_000_000;
  private static final List<Long> STEP_SECONDS =
      List.of(1L, 2L, 5L, 10L, 20L, 30L, 60L, 120L, 300L);
  private static final long LONGEST_STEP_SECONDS = 600;

  double x(long elapsedMicros) {
    return left + (right - left) * elapsedMicros / Math.max(1, lengthMicros);
  }

  /** Draws the times below {@code y}, with lines that reach up to {@code top}. */
  void draw(GraphicsContext g, Palette palette, double top, double y) {
    long seconds = lengthMicros / SECOND;
    long step =
        STEP_SECONDS.stream()
            .filter(each -> seconds / each <= MAX_TICKS)
            .findFirst()
            .orElse(LONGEST_STEP_SECONDS);
    g.setFill(palette.muted());
    g.setStroke(palette.faint());
    g.setLineWidth(1);
    g.setTextAlign(TextAlignment.CENTER);
    for (long at = 0; at <= seconds; at += step) {
      double x = x(at * SECOND);
      g.strokeLine(snap(x), top, snap(x), y + 4);
      g.fillText(ElapsedTimeFormatter.minutes(at * SECOND), x, y + 1.15 * g.getFont().getSize());
    }
  }
}
