package io.lifeboat.cluster.command;

import io.lifeboat.cluster.text.Phrase;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * A number that a command takes. The cluster, the scenario parser and the form accept exactly this
 * range.
 *
 * @param name the name of the record's component, and of the field in a scenario file
 * @param usual the value that the form and the palette offer
 * @param fallback the value in a step that omits it; null if a step must have it
 */
public record Parameter(
    String name, boolean isWhole, double min, double max, double usual, @Nullable Double fallback) {

  /** The {@code max} of a parameter without an upper limit. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  public static Parameter whole(String name, long min, long max, long usual) {
    return new Parameter(name, true, (double) min, (double) max, (double) usual, (double) usual);
  }

  public static Parameter decimal(String name, double min, double max, double usual) {
    return new Parameter(name, false, min, max, usual, usual);
  }

  public Parameter required() {
    return new Parameter(name, isWhole, min, max, usual, null);
  }

  public Parameter ifOmitted(double value) {
    return new Parameter(name, isWhole, min, max, usual, value);
  }

  public Parameter withUsual(double value) {
    return new Parameter(name, isWhole, min, max, value, fallback);
  }

  public boolean accepts(double value) {
    return value >= min && value <= max;
  }

  public boolean hasUpperLimit() {
    return (long) max != UNLIMITED;
  }

  /** Why the cluster refuses a value outside the range. */
  public Phrase rangeError() {
    return hasUpperLimit()
        ? Explanation.OUT_OF_RANGE.of(name, plain(min), plain(max))
        : Explanation.BELOW_MINIMUM.of(name, plain(min));
  }

  private static String plain(double number) {
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }
}
