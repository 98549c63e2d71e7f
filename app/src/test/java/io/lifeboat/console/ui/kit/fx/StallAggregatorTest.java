package io.lifeboat.console.ui.kit.fx;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StallAggregatorTest {
  private static final StackTraceElement[] HERE = {
    new StackTraceElement("Chart", "draw", "Chart.java", 7),
    new StackTraceElement("Window", "frame", "Window.java", 3)
  };
  private static final StackTraceElement[] ELSEWHERE = {
    new StackTraceElement("Table", "sort", "Table.java", 1)
  };

  private final StallAggregator series = new StallAggregator();

  private static long ms(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  @Test
  void reportsNothingWithoutDelays() {
    assertThat(series.flushIfFinished(ms(60_000))).isEmpty();
    assertThat(series.flush()).isEmpty();
  }

  @Test
  void logsSeriesOnceWithLocationOfLongestDelay() {
    series.add(ms(1_150), ms(150), ELSEWHERE);
    series.add(ms(2_000), ms(400), HERE);
    series.add(ms(3_000), ms(120), null);
    assertThat(series.flushIfFinished(ms(12_000))).isEmpty();
    assertThat(series.flushIfFinished(ms(13_000)))
        .hasValue(
            "The window answered too late 3 times in 2.0 s, after 400 ms at most; it was at"
                + " Chart.draw(Chart.java:7) < Window.frame(Window.java:3)");
    assertThat(series.flushIfFinished(ms(30_000))).as("logged once").isEmpty();
  }

  @Test
  void logsEndlessSeriesInParts() {
    int lines = 0;
    for (int second = 0; second < 600; second++) {
      series.add(ms(second * 1_000L), ms(200), HERE);
      lines += series.flushIfFinished(ms(second * 1_000L)).isPresent() ? 1 : 0;
    }
    assertThat(lines).isBetween(1, 2);
  }
}
