package io.lifeboat.console.application.training.form;

import io.lifeboat.console.application.text.DrillFormMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Points, or a time that is typed in seconds and written in milliseconds. */
public final class NumberEntry implements FormField {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,9}(\\.\\d{1,9})?");
  private static final int MS_DIGITS = 3;

  private final int decimals;
  private final long minimum;
  private final long maximum;
  private final LongFunction<@Nullable Text> conflict;
  private final long original;
  private String typed;

  private NumberEntry(
      long value, int decimals, long minimum, long maximum, LongFunction<@Nullable Text> conflict) {
    this.original = value;
    this.decimals = decimals;
    this.minimum = minimum;
    this.maximum = maximum;
    this.conflict = conflict;
    this.typed = format(value, decimals);
  }

  /**
   * @param conflict the mistake that a value is in view of other fields, or null
   */
  static NumberEntry points(long points, LongFunction<@Nullable Text> conflict) {
    return new NumberEntry(points, 0, 0, DrillParser.MAX_POINTS, conflict);
  }

  /**
   * @param conflict the mistake that a value is in view of other fields, or null
   */
  static NumberEntry seconds(long ms, long leastMs, LongFunction<@Nullable Text> conflict) {
    return new NumberEntry(ms, MS_DIGITS, leastMs, DrillParser.MAX_TIME_MS, conflict);
  }

  /** Milliseconds as they are typed. */
  static String asSeconds(long ms) {
    return format(ms, MS_DIGITS);
  }

  private static String format(long value, int decimals) {
    return BigDecimal.valueOf(value, decimals).stripTrailingZeros().toPlainString();
  }

  @Override
  public String value(Language language) {
    return typed;
  }

  @Override
  public void enter(String typed, Language language) {
    this.typed = typed;
  }

  @Override
  public @Nullable Text mistake() {
    OptionalLong number = inRange();
    if (number.isPresent()) {
      return conflict.apply(number.getAsLong());
    }
    return Text.of(
        decimals == 0 ? DrillFormMsg.NOT_WHOLE : DrillFormMsg.NOT_SECONDS,
        format(minimum, decimals),
        format(maximum, decimals));
  }

  /** The value for the file; empty if what was typed is no such number. */
  OptionalLong parse() {
    // A Chinese input method types full-width digits, and 。 for a point.
    String plain = Normalizer.normalize(typed, Normalizer.Form.NFKC).strip().replace('。', '.');
    if (!NUMBER.matcher(plain).matches()) {
      return OptionalLong.empty();
    }
    BigDecimal number = new BigDecimal(plain).movePointRight(decimals).stripTrailingZeros();
    return number.scale() > 0 ? OptionalLong.empty() : OptionalLong.of(number.longValueExact());
  }

  OptionalLong inRange() {
    return parse().stream().filter(number -> number >= minimum && number <= maximum).findAny();
  }

  /** The value that other fields rely on, which is the original while this one is invalid. */
  long orOriginal() {
    return inRange().orElse(original);
  }

  /** What is no number is written as a string, so that the JSON editor shows and marks it. */
  void write(ObjectNode parent, String name) {
    parse().ifPresentOrElse(number -> parent.put(name, number), () -> parent.put(name, typed));
  }
}
