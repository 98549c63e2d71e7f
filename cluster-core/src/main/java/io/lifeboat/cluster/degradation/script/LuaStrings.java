package io.lifeboat.cluster.degradation.script;

import java.util.Arrays;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The functions of {@code string} as in Lua 5.2, whose strings are bytes and not characters. */
final class LuaStrings {
  private static final int CASE_BIT = 'a' - 'A';

  private LuaStrings() {}

  /** A string, or the text of a number. */
  static LuaString checkText(LuaValue value) {
    return LuaNumbers.formatIfNumber(value).checkstring();
  }

  /** LuaJ compares signed bytes, which puts all other characters before ASCII. */
  static int compare(LuaString a, LuaString b) {
    return Arrays.compareUnsigned(
        a.m_bytes,
        a.m_offset,
        a.m_offset + a.m_length,
        b.m_bytes,
        b.m_offset,
        b.m_offset + b.m_length);
  }

  static Varargs len(Varargs arguments) {
    return checkText(arguments.arg1()).len();
  }

  static Varargs sub(Varargs arguments) {
    return slice(checkText(arguments.arg1()), arguments.checkdouble(2), arguments.optdouble(3, -1));
  }

  static Varargs bytes(Varargs arguments) {
    double from = arguments.optdouble(2, 1);
    LuaString part = slice(checkText(arguments.arg1()), from, arguments.optdouble(3, from));
    if (part.m_length > LuaLists.MAX_LENGTH) {
      throw new LuaError("string.byte: more than " + LuaLists.MAX_LENGTH + " results");
    }
    LuaValue[] values = new LuaValue[part.m_length];
    Arrays.setAll(values, i -> LuaValue.valueOf(part.luaByte(i)));
    return LuaValue.varargsOf(values);
  }

  private static LuaString slice(LuaString text, double from, double to) {
    long first = Math.max(fromStart(text, (long) from), 1);
    long last = Math.min(fromStart(text, (long) to), text.m_length);
    return first > last ? LuaValue.EMPTYSTRING : text.substring((int) first - 1, (int) last);
  }

  private static long fromStart(LuaString text, long index) {
    return index < 0 ? text.m_length + index + 1 : index;
  }

  static Varargs reverse(Varargs arguments) {
    LuaString text = checkText(arguments.arg1());
    byte[] bytes = new byte[text.m_length];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) text.luaByte(bytes.length - 1 - i);
    }
    return LuaString.valueUsing(bytes);
  }

  static Varargs lower(Varargs arguments) {
    return switchCase(checkText(arguments.arg1()), 'A', 'Z');
  }

  static Varargs upper(Varargs arguments) {
    return switchCase(checkText(arguments.arg1()), 'a', 'z');
  }

  /** Only ASCII letters change, whatever the locale of the machine. */
  private static LuaString switchCase(LuaString text, char first, char last) {
    byte[] bytes = new byte[text.m_length];
    for (int i = 0; i < bytes.length; i++) {
      int each = text.luaByte(i);
      bytes[i] = (byte) (each >= first && each <= last ? each ^ CASE_BIT : each);
    }
    return LuaString.valueUsing(bytes);
  }
}
