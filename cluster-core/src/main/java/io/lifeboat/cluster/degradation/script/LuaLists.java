package io.lifeboat.cluster.degradation.script;

import java.util.Arrays;
import org.luaj.vm2.Buffer;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.TwoArgFunction;

/**
 * The functions of {@code table} as in Lua 5.2. They refuse long lists, because the guard cannot
 * interrupt a call.
 */
final class LuaLists {
  /** The longest list that may be sorted, joined or unpacked in one call. */
  static final int MAX_LENGTH = 1_024;

  private static final LuaValue ASCENDING =
      new TwoArgFunction() {
        @Override
        public LuaValue call(LuaValue a, LuaValue b) {
          return a instanceof LuaString first && b instanceof LuaString second
              ? valueOf(LuaStrings.compare(first, second) < 0)
              : a.lt(b);
        }
      };

  private LuaLists() {}

  static Varargs concat(Varargs arguments) {
    LuaTable list = arguments.checktable(1);
    LuaString separator =
        arguments.isnil(2) ? LuaValue.EMPTYSTRING : LuaStrings.checkText(arguments.arg(2));
    long length = checkedLength(list, "table.concat") + (long) separator.m_length * list.length();
    int from = arguments.optint(3, 1);
    int to = arguments.optint(4, list.length());
    if (length > LuaGuard.MAX_TEXT || (long) to - from > MAX_LENGTH) {
      throw tooLong("table.concat");
    }
    Buffer joined = new Buffer();
    long bytes = 0;
    for (long i = from; i <= to; i++) {
      LuaString entry = LuaStrings.checkText(list.get((int) i));
      // The range may lie outside the list, whose length was checked above.
      bytes += entry.m_length + (i > from ? separator.m_length : 0);
      if (bytes > LuaGuard.MAX_TEXT) {
        throw tooLong("table.concat");
      }
      if (i > from) {
        joined.append(separator);
      }
      joined.append(entry);
    }
    return joined.tostring();
  }

  /** Sorts a copy, because LuaJ sorts only the entries that it happens to store in an array. */
  static Varargs sort(Varargs arguments) {
    LuaTable list = arguments.checktable(1);
    checkedLength(list, "table.sort");
    int length = list.length();
    LuaTable copy = LuaValue.listOf(entries(list, 1, length));
    copy.sort(arguments.isnil(2) ? ASCENDING : arguments.checkfunction(2));
    for (int i = 1; i <= length; i++) {
      list.set(i, copy.get(i));
    }
    return LuaValue.NONE;
  }

  static Varargs unpack(Varargs arguments) {
    LuaTable list = arguments.checktable(1);
    int from = arguments.optint(2, 1);
    long count = (long) arguments.optint(3, list.length()) - from + 1;
    if (count > MAX_LENGTH) {
      throw new LuaError("table.unpack: more than " + MAX_LENGTH + " results");
    }
    return LuaValue.varargsOf(entries(list, from, (int) Math.max(0, count)));
  }

  /** Returns nil for an empty list, where LuaJ returns no value. */
  static Varargs remove(Varargs arguments) {
    LuaValue removed = arguments.checktable(1).remove(arguments.optint(2, 0));
    return removed.isnil() ? LuaValue.NIL : removed;
  }

  private static LuaValue[] entries(LuaTable list, int from, int count) {
    LuaValue[] values = new LuaValue[count];
    Arrays.setAll(values, i -> list.get(from + i));
    return values;
  }

  /** The total length of the texts in a list. Refuses long lists. */
  private static long checkedLength(LuaTable list, String function) {
    int entries = list.length();
    if (entries > MAX_LENGTH) {
      throw new LuaError(function + ": more than " + MAX_LENGTH + " entries");
    }
    long length = 0;
    for (int i = 1; i <= entries; i++) {
      length += list.get(i) instanceof LuaString text ? text.m_length : 1;
    }
    if (length > LuaGuard.MAX_TEXT) {
      throw tooLong(function);
    }
    return length;
  }

  private static LuaError tooLong(String function) {
    return new LuaError(function + ": more than " + LuaGuard.MAX_TEXT + " bytes");
  }
}
