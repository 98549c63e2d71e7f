package io.lifeboat.console.ui.faults;

import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.console.application.text.NemesisMsg;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/** A numeric parameter of a fault, with its unit and valid range. */
enum Parameter {
  PAUSE(NemesisMsg.PARAMETER_PAUSE, NemesisMsg.UNIT_MS, 0, 600_000, true),
  DELAY(NemesisMsg.PARAMETER_DELAY, NemesisMsg.UNIT_MS, 0, 60_000, true),
  JITTER(NemesisMsg.PARAMETER_JITTER, NemesisMsg.UNIT_MS, 0, 60_000, true),
  LOSS(NemesisMsg.PARAMETER_LOSS, NemesisMsg.UNIT_PERCENT, 0, 100, false),
  DUPLICATE(NemesisMsg.PARAMETER_DUPLICATE, NemesisMsg.UNIT_PERCENT, 0, 100, false),
  REORDER(NemesisMsg.PARAMETER_REORDER, NemesisMsg.UNIT_PERCENT, 0, 100, false),
  REORDER_WITHIN(NemesisMsg.PARAMETER_REORDER_WITHIN, NemesisMsg.UNIT_MS, 1, 60_000, true),
  BANDWIDTH(NemesisMsg.PARAMETER_BANDWIDTH, NemesisMsg.UNIT_KILOBYTES, 0, 2_000_000, false),
  PERIOD(NemesisMsg.PARAMETER_PERIOD, NemesisMsg.UNIT_MS, 1, 600_000, true),
  RATE(NemesisMsg.PARAMETER_RATE, NemesisMsg.UNIT_PER_SECOND, 1, 5_000, true),
  FACTOR(
      NemesisMsg.PARAMETER_FACTOR,
      NemesisMsg.UNIT_CAPACITIES,
      Overload.MIN_FACTOR,
      Overload.MAX_FACTOR,
      false),
  SHARE(NemesisMsg.PARAMETER_SHARE, NemesisMsg.UNIT_PERCENT, 1, 100, true),
  /** A record's index; 0 lets the seed choose. */
  INDEX(NemesisMsg.PARAMETER_INDEX, NemesisMsg.UNIT_INDEX, 0, 999_999_999, true),
  BITS(NemesisMsg.PARAMETER_BITS, NemesisMsg.UNIT_BITS, 1, 64, true);

  private static final Pattern WHOLE = Pattern.compile("\\d{1,9}");
  private static final Pattern DECIMAL = Pattern.compile("\\d{1,9}(\\.\\d{1,3})?");

  private final NemesisMsg message;
  private final NemesisMsg unit;
  private final double least;
  private final double most;
  private final boolean whole;

  Parameter(NemesisMsg message, NemesisMsg unit, double least, double most, boolean whole) {
    this.message = message;
    this.unit = unit;
    this.least = least;
    this.most = most;
    this.whole = whole;
  }

  NemesisMsg message() {
    return message;
  }

  NemesisMsg unit() {
    return unit;
  }

  double min() {
    return least;
  }

  double max() {
    return most;
  }

  /** Whether only integers are allowed. */
  boolean isInteger() {
    return whole;
  }

  /** Parses a number with a decimal point or comma. Empty if invalid or out of range. */
  OptionalDouble parse(String typed) {
    String plain = typed.strip().replace(',', '.');
    if (!(whole ? WHOLE : DECIMAL).matcher(plain).matches()) {
      return OptionalDouble.empty();
    }
    double value = Double.parseDouble(plain);
    return value >= least && value <= most ? OptionalDouble.of(value) : OptionalDouble.empty();
  }

  /**
   * The next round number up or down (1, 2, 5, 10, 20 …), so that a few key presses cover the
   * range.
   */
  double step(double value, int direction) {
    double next = direction > 0 ? stepUp(value) : stepDown(value);
    return Math.clamp(next, least, most);
  }

  private double stepUp(double value) {
    double smallest = whole ? 1 : 0.1;
    if (value < smallest) {
      return smallest;
    }
    double size = Math.pow(10, Math.floor(Math.log10(value)));
    for (double round : new double[] {2, 5, 10}) {
      if (round * size > value * 1.000_001) {
        return round * size;
      }
    }
    return value;
  }

  private double stepDown(double value) {
    double smallest = whole ? 1 : 0.1;
    if (value <= smallest) {
      return 0;
    }
    double size = Math.pow(10, Math.floor(Math.log10(value)));
    for (double round : new double[] {5, 2, 1, 0.5}) {
      if (round * size < value * 0.999_999) {
        return round * size;
      }
    }
    return 0;
  }

  /** Formats a number without grouping or trailing zeros. */
  static String format(double value) {
    return java.math.BigDecimal.valueOf(value)
        .setScale(3, java.math.RoundingMode.HALF_UP)
        .stripTrailingZeros()
        .toPlainString();
  }
}
