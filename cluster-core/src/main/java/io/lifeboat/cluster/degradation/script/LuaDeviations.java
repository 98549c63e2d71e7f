package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.policy.LocatedFault;
import io.lifeboat.cluster.degradation.policy.PolicyWarning;
import io.lifeboat.cluster.degradation.policy.PolicyWarning.Kind;
import io.lifeboat.cluster.model.PolicySource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;

/**
 * Watches a dry run for steps whose result differs from Lua 5.2. They remain because LuaJ's
 * operators cannot be replaced, and because released policies may rely on its lenient lists.
 */
final class LuaDeviations implements LuaGuard.Observer {
  private static final LuaValue INSERT = LuaLibrary.GLOBALS.get("table").get("insert");
  private static final LuaValue REMOVE = LuaLibrary.GLOBALS.get("table").get("remove");

  private record Deviation(int line, Kind kind) {}

  private final Set<Deviation> found = new LinkedHashSet<>();
  private boolean lostSignOfZero;

  List<PolicyWarning> warnings(PolicySource source) {
    List<PolicyWarning> warnings = new ArrayList<>();
    for (Deviation each : found) {
      int column = LocatedFault.firstColumn(source, each.line());
      warnings.add(new PolicyWarning(each.line(), column, each.kind(), List.of()));
    }
    return warnings;
  }

  @Override
  public void onInstruction(Prototype function, int pc, LuaValue[] registers) {
    int instruction = function.code[pc];
    int line = function.lineinfo[pc];
    int b = Lua.GETARG_B(instruction);
    int c = Lua.GETARG_C(instruction);
    int operation = Lua.GET_OPCODE(instruction);
    switch (operation) {
      case Lua.OP_CALL, Lua.OP_TAILCALL -> {
        if (isOutsideList(registers, Lua.GETARG_A(instruction), b - 1)) {
          found.add(new Deviation(line, Kind.POSITION_OUTSIDE_LIST));
        }
      }
      case Lua.OP_LT, Lua.OP_LE -> {
        if (operand(function, registers, b) instanceof LuaString left
            && operand(function, registers, c) instanceof LuaString right
            && (left.strcmp(right) < 0) != (LuaStrings.compare(left, right) < 0)) {
          found.add(new Deviation(line, Kind.NON_ASCII_ORDER));
        }
      }
      case Lua.OP_UNM -> lostSignOfZero |= LuaValue.ZERO.raweq(registers[b]);
      case Lua.OP_MUL, Lua.OP_DIV -> {
        if (operand(function, registers, b) instanceof LuaNumber left
            && operand(function, registers, c) instanceof LuaNumber right) {
          boolean divides = operation == Lua.OP_DIV;
          if (divides && !Lua.ISK(c) && right.todouble() == 0 && lostSignOfZero) {
            found.add(new Deviation(line, Kind.NEGATIVE_ZERO));
          }
          double result =
              divides ? left.todouble() / right.todouble() : left.todouble() * right.todouble();
          lostSignOfZero |= Double.compare(result, -0.0) == 0;
        }
      }
      default -> {}
    }
  }

  private static LuaValue operand(Prototype function, LuaValue[] registers, int index) {
    return Lua.ISK(index) ? function.k[Lua.INDEXK(index)] : registers[index];
  }

  private static boolean isOutsideList(LuaValue[] registers, int callee, int arguments) {
    boolean inserts = arguments == 3 && INSERT.equals(registers[callee]);
    boolean removes = arguments == 2 && REMOVE.equals(registers[callee]);
    if ((inserts || removes)
        && registers[callee + 1] instanceof LuaTable list
        && registers[callee + 2] instanceof LuaNumber number) {
      int position = number.toint();
      int first = removes ? Math.min(1, list.length()) : 1;
      return position < first || position > list.length() + 1;
    }
    return false;
  }
}
