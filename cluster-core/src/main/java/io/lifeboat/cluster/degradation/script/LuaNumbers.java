package io.lifeboat.cluster.degradation.script;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.luaj.vm2.LuaDouble;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** Numbers as in Lua 5.2, where LuaJ differs: their text, and some functions of {@code math}. */
final class LuaNumbers {
  /** Lua prints numbers with {@code %.14g}. LuaJ prints them as floats, with 8 digits. */
  private static final MathContext DIGITS = new MathContext(14, RoundingMode.HALF_EVEN);

  private static final int MIN_PLAIN_EXPONENT = -4;

  private static final Pattern DECIMAL =
      Pattern.compile("\\s*+[-+]?+(?:\\d++\\.?+\\d*+|\\.\\d++)(?:[eE][-+]?+\\d++)?+\\s*+");
  private static final Pattern HEXADECIMAL =
      Pattern.compile(
          "\\s*+([-+]?+0x(?:[\\da-f]++\\.?+[\\da-f]*+|\\.[\\da-f]++))(p[-+]?+\\d++)?+\\s*+",
          Pattern.CASE_INSENSITIVE);

  private LuaNumbers() {}

  /** A number as text. Any other value is returned as it is. */
  static LuaValue formatIfNumber(LuaValue value) {
    return value instanceof LuaDouble number && Double.isFinite(number.todouble())
        ? LuaValue.valueOf(format(number.todouble()))
        : value;
  }

  private static String format(double number) {
    BigDecimal rounded = new BigDecimal(number).round(DIGITS).stripTrailingZeros();
    int exponent = rounded.precision() - rounded.scale() - 1;
    if (exponent >= MIN_PLAIN_EXPONENT && exponent < DIGITS.getPrecision()) {
      return rounded.toPlainString();
    }
    return rounded.movePointLeft(exponent).stripTrailingZeros().toPlainString()
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }

  /** The number in a text, or nil. */
  static LuaValue parse(LuaString text) {
    String numeral = text.isValidUtf8() ? text.tojstring() : "";
    if (DECIMAL.matcher(numeral).matches()) {
      return LuaValue.valueOf(Double.parseDouble(numeral));
    }
    Matcher hexadecimal = HEXADECIMAL.matcher(numeral);
    if (!hexadecimal.matches()) {
      return LuaValue.NIL;
    }
    String exponent = hexadecimal.group(2) == null ? "p0" : hexadecimal.group(2);
    return LuaValue.valueOf(Double.parseDouble(hexadecimal.group(1) + exponent));
  }

  static Varargs max(Varargs arguments) {
    return extreme(arguments, 1);
  }

  static Varargs min(Varargs arguments) {
    return extreme(arguments, -1);
  }

  /** Unlike {@link Math#max}, a later NaN does not win. */
  private static Varargs extreme(Varargs arguments, int sign) {
    double best = arguments.checkdouble(1);
    for (int i = 2; i <= arguments.narg(); i++) {
      double next = arguments.checkdouble(i);
      if (sign * next > sign * best) {
        best = next;
      }
    }
    return LuaValue.valueOf(best);
  }

  static Varargs fmod(Varargs arguments) {
    return LuaValue.valueOf(arguments.checkdouble(1) % arguments.checkdouble(2));
  }

  static Varargs modf(Varargs arguments) {
    double number = arguments.checkdouble(1);
    double whole = number < 0 ? Math.ceil(number) : Math.floor(number);
    double fraction = Double.isInfinite(number) ? 0 : number - whole;
    return LuaValue.varargsOf(LuaValue.valueOf(whole), LuaValue.valueOf(fraction));
  }
}
