package io.lifeboat.cluster.degradation.script;

import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.PackageLib;
import org.luaj.vm2.lib.StringLib;
import org.luaj.vm2.lib.TableLib;
import org.luaj.vm2.lib.VarArgFunction;
import org.luaj.vm2.lib.jse.JseBaseLib;
import org.luaj.vm2.lib.jse.JseMathLib;

/**
 * The part of Lua's library that policies may use: read-only, and shared by all of them. It lacks
 * functions that load code or read files (load, dofile, require), that could loop inside one call
 * (patterns, string.rep), metatables, coroutines (which LuaJ runs as threads), and random numbers.
 * Functions in which LuaJ differs from Lua 5.2 are replaced.
 */
final class LuaLibrary {
  /** The globals with which each decision starts. */
  static final SealedTable GLOBALS = new SealedTable("Lua");

  private static final LuaValue[] GLOBAL_NAMES;

  static {
    Globals luaj = new Globals();
    luaj.load(new JseBaseLib());
    luaj.load(new PackageLib());
    luaj.load(new StringLib());
    luaj.load(new TableLib());
    luaj.load(new JseMathLib());
    copy(luaj, GLOBALS, "assert", "ipairs", "next", "pairs", "select", "type");
    define(GLOBALS, "error", LuaErrors::error);
    define(GLOBALS, "pcall", LuaErrors::pcall);
    LuaValue tonumber = luaj.get("tonumber");
    define(
        GLOBALS,
        "tonumber",
        arguments ->
            arguments.arg1() instanceof LuaString text && arguments.isnil(2)
                ? LuaNumbers.parse(text)
                : tonumber.invoke(arguments));
    LuaValue tostring = luaj.get("tostring");
    define(
        GLOBALS,
        "tostring",
        arguments -> tostring.call(LuaNumbers.formatIfNumber(arguments.arg1())));
    GLOBALS.put("string", string(luaj.get("string")));
    GLOBALS.put("table", table(luaj.get("table")));
    GLOBALS.put("math", math(luaj.get("math")));
    GLOBALS.seal();
    GLOBAL_NAMES = GLOBALS.keys();
    SealedTable ofTexts = new SealedTable("a text");
    ofTexts.rawset(LuaValue.INDEX, GLOBALS.get("string"));
    ofTexts.seal();
    // LuaJ has one string metatable for the whole process.
    LuaString.s_metatable = ofTexts;
  }

  private LuaLibrary() {}

  private static SealedTable string(LuaValue luaj) {
    SealedTable string = new SealedTable("string");
    copy(luaj, string, "char");
    define(string, "byte", LuaStrings::bytes);
    define(string, "len", LuaStrings::len);
    define(string, "lower", LuaStrings::lower);
    define(string, "reverse", LuaStrings::reverse);
    define(string, "sub", LuaStrings::sub);
    define(string, "upper", LuaStrings::upper);
    string.seal();
    return string;
  }

  private static SealedTable table(LuaValue luaj) {
    SealedTable table = new SealedTable("table");
    copy(luaj, table, "insert");
    define(table, "concat", LuaLists::concat);
    define(table, "remove", LuaLists::remove);
    define(table, "sort", LuaLists::sort);
    define(table, "unpack", LuaLists::unpack);
    table.seal();
    return table;
  }

  private static SealedTable math(LuaValue luaj) {
    SealedTable math = new SealedTable("math");
    copy(luaj, math, "abs", "ceil", "floor", "huge", "sqrt");
    define(math, "fmod", LuaNumbers::fmod);
    define(math, "max", LuaNumbers::max);
    define(math, "min", LuaNumbers::min);
    define(math, "modf", LuaNumbers::modf);
    math.seal();
    return math;
  }

  private static void copy(LuaValue from, SealedTable to, String... names) {
    for (String name : names) {
      to.put(name, from.get(name));
    }
  }

  private static void define(SealedTable library, String name, UnaryOperator<Varargs> function) {
    library.put(
        name,
        new VarArgFunction() {
          @Override
          public Varargs invoke(Varargs arguments) {
            return function.apply(arguments);
          }
        });
  }

  /** The globals of a script, with this guard. */
  static Globals globals(LuaGuard guard) {
    Globals globals = new PolicyGlobals();
    for (LuaValue name : GLOBAL_NAMES) {
      globals.rawset(name, GLOBALS.rawget(name));
    }
    globals.undumper = null;
    globals.finder = null;
    globals.debuglib = guard;
    return globals;
  }

  /**
   * Globals in which reading a name that was never assigned is a fault: the name is misspelt, or
   * policies may not use it.
   */
  private static final class PolicyGlobals extends Globals {
    private final Set<LuaValue> assignedNil = new HashSet<>();

    @Override
    public void set(LuaValue key, LuaValue value) {
      super.set(key, value);
      if (value.isnil()) {
        assignedNil.add(key);
      }
    }

    @Override
    public LuaValue get(LuaValue key) {
      LuaValue value = super.get(key);
      if (value.isnil() && !assignedNil.contains(key)) {
        throw new LuaError("there is no '" + key.tojstring() + "' in a policy");
      }
      return value;
    }
  }
}
