package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.console.application.state.narration.CommandKey;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/** A command's parameter as a user enters it. Bandwidth is entered in kilobytes a second. */
public record NumberInput(Parameter parameter) {
  private static final Pattern WHOLE = Pattern.compile("-?\\d{1,15}");
  private static final Pattern DECIMAL = Pattern.compile("\\d{1,9}(\\.\\d{1,3})?");
  private static final int BYTES_IN_KILOBYTE = 1_000;

  public MessageKey label() {
    return CommandKey.PARAMETER.of(parameter);
  }

  public MessageKey unit() {
    if (parameter.name().endsWith("Ms")) {
      return CommandMsg.UNIT_MS;
    }
    return parameter.name().endsWith("Percent")
        ? CommandMsg.UNIT_PERCENT
        : CommandKey.UNIT.of(parameter);
  }

  private int scale() {
    return parameter.name().equals("bytesPerSecond") ? BYTES_IN_KILOBYTE : 1;
  }

  private boolean isWhole() {
    return parameter.isWhole() && scale() == 1;
  }

  public Text rangeError() {
    Text label = Text.of(label());
    double min = parameter.min() / scale();
    if (!parameter.hasUpperLimit()) {
      return Text.of(CommandMsg.WRONG_NUMBER_AT_LEAST, label, min);
    }
    MessageKey key = isWhole() ? CommandMsg.WRONG_WHOLE_NUMBER : CommandMsg.WRONG_NUMBER;
    return Text.of(key, label, min, parameter.max() / scale());
  }

  /** Parses a number with a decimal point or comma. Empty if invalid or out of range. */
  public OptionalDouble parse(String typed) {
    String plain = typed.strip().replace(',', '.');
    if (!(isWhole() ? WHOLE : DECIMAL).matcher(plain).matches()) {
      return OptionalDouble.empty();
    }
    double value = new BigDecimal(plain).multiply(BigDecimal.valueOf(scale())).doubleValue();
    return parameter.accepts(value) ? OptionalDouble.of(value) : OptionalDouble.empty();
  }

  /**
   * The next round number up or down (1, 2, 5, 10, 20 …), so that a few key presses cover the
   * range.
   */
  public double step(double value, int direction) {
    double shown = value / scale();
    double next = direction > 0 ? stepUp(shown) : stepDown(shown);
    return Math.clamp(next * scale(), parameter.min(), parameter.max());
  }

  private double stepUp(double value) {
    double smallest = isWhole() ? 1 : 0.1;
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
    double smallest = isWhole() ? 1 : 0.1;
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
  public String format(double value) {
    return BigDecimal.valueOf(value / scale())
        .setScale(3, RoundingMode.HALF_UP)
        .stripTrailingZeros()
        .toPlainString();
  }
}
