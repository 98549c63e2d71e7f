package io.lifeboat.console.application.state.alarm;

import java.util.stream.Stream;

/** How long an alarm can be shelved. Shelving always expires, so a forgotten alarm comes back. */
public enum ShelvingPeriod {
  FIVE_MINUTES(5),
  A_QUARTER(15),
  AN_HOUR(60);

  private static final long MICROS_PER_MINUTE = 60_000_000;

  private final int minutes;

  ShelvingPeriod(int minutes) {
    this.minutes = minutes;
  }

  /** The shortest shelving period that is at least this long, or else the longest. */
  public static ShelvingPeriod ofMinutes(int minutes) {
    return Stream.of(values())
        .filter(period -> period.minutes >= minutes)
        .findFirst()
        .orElse(AN_HOUR);
  }

  public int minutes() {
    return minutes;
  }

  long micros() {
    return minutes * MICROS_PER_MINUTE;
  }
}
