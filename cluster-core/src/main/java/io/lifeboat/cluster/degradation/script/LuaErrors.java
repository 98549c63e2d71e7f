package io.lifeboat.cluster.degradation.script;

import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** {@code error} and {@code pcall} as in Lua 5.2, where a script catches the value it raised. */
final class LuaErrors {
  private LuaErrors() {}

  /** An error whose value gets no position. */
  private static final class RaisedValue extends LuaError {
    private static final long serialVersionUID = 1L;

    RaisedValue(LuaValue value) {
      super(value);
    }
  }

  static Varargs error(Varargs arguments) {
    LuaValue value = arguments.arg1();
    throw value.isstring() && arguments.optint(2, 1) > 0
        ? new LuaError(LuaStrings.checkText(value).tojstring())
        : new RaisedValue(value);
  }

  /** An exceeded limit passes through, because it is no exception. */
  static Varargs pcall(Varargs arguments) {
    LuaValue function = arguments.checkvalue(1);
    try {
      return LuaValue.varargsOf(LuaValue.TRUE, function.invoke(arguments.subargs(2)));
    } catch (RuntimeException e) {
      return LuaValue.varargsOf(LuaValue.FALSE, valueOf(e));
    }
  }

  static LuaValue valueOf(RuntimeException error) {
    if (error instanceof RaisedValue raised) {
      return raised.getMessageObject();
    }
    // LuaJ appends a line for the traceback, which the guard leaves empty.
    return LuaValue.valueOf(String.valueOf(error.getMessage()).replaceFirst("\n\\z", ""));
  }
}
