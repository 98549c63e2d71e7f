package io.lifeboat.cluster.degradation.script;

import static io.lifeboat.cluster.model.PolicyFault.Kind.MEMORY;
import static io.lifeboat.cluster.model.PolicyFault.Kind.TIME;

import io.lifeboat.cluster.model.PolicyFault;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaFunction;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.DebugLib;

/**
 * Limits what a script may do. LuaJ calls the guard before every instruction, because it is the
 * {@code debuglib} of the script's {@link org.luaj.vm2.Globals}. Scripts never see a table {@code
 * debug}. One guard for each decision, used by one thread.
 */
final class LuaGuard extends DebugLib {
  static final long MAX_INSTRUCTIONS = 200_000;
  static final long MAX_BYTES = 16L << 20;
  static final int MAX_DEPTH = 200;

  /**
   * For instructions whose cost depends on their data, such as comparing long texts or searching a
   * table whose keys collide. A script with ordinary instructions reaches their limit long before.
   */
  static final TimeLimit MAX_TIME = TimeLimit.of(500, 5);

  /** Keeps every instruction and every library call short. */
  static final int MAX_TEXT = 64 * 1024;

  /** A bit mask: the clock and the allocation counter are read once every 64 instructions. */
  private static final int GLANCE = 63;

  private static final int NUMBER_LENGTH = 32;

  /** Sees each instruction before it runs. */
  interface Observer {
    Observer NONE = (function, pc, registers) -> {};

    void onInstruction(Prototype function, int pc, LuaValue[] registers);
  }

  private final LuaClosure[] functions = new LuaClosure[MAX_DEPTH];
  private final LuaValue[][] registers = new LuaValue[MAX_DEPTH][];
  private final TimeMeter time;
  private final long allocationEnd;
  private Observer observer = Observer.NONE;
  private long instructions;
  private int depth;
  private @Nullable LimitExceededError stopped;
  private @Nullable LuaClosure lastFunction;
  private int lastInstruction;

  LuaGuard() {
    this(TimeMeter.of(Thread.currentThread(), MAX_TIME));
  }

  /**
   * @param time a measurement that has just started
   */
  LuaGuard(TimeMeter time) {
    this.time = time;
    allocationEnd = AllocatedBytes.ofThisThread() + MAX_BYTES;
  }

  void setObserver(Observer observer) {
    this.observer = observer;
  }

  /**
   * The line of the last instruction that started, which is where a fault happened; 0 before the
   * first.
   */
  int line() {
    LuaClosure function = lastFunction;
    return function == null || lastInstruction >= function.p.lineinfo.length
        ? 0
        : function.p.lineinfo[lastInstruction];
  }

  @Override
  public void onCall(LuaFunction function) {
    // Only closures are counted: library functions do not belong to the globals of a script.
  }

  @Override
  public void onCall(LuaClosure function, Varargs arguments, LuaValue[] stack) {
    if (depth >= MAX_DEPTH) {
      throw stop(MEMORY, "more than " + MAX_DEPTH + " calls within each other");
    }
    functions[depth] = function;
    registers[depth++] = stack;
  }

  @Override
  public void onReturn() {
    depth = Math.max(0, depth - 1);
  }

  @Override
  public void onInstruction(int pc, Varargs arguments, int top) {
    LuaClosure function = functions[Math.max(0, depth - 1)];
    lastFunction = function;
    lastInstruction = pc;
    if (++instructions > MAX_INSTRUCTIONS) {
      throw stop(TIME, "more than " + MAX_INSTRUCTIONS + " instructions");
    }
    int instruction = function.p.code[pc];
    int operation = Lua.GET_OPCODE(instruction);
    if (operation == Lua.OP_CONCAT) {
      prepareConcatenation(instruction);
    }
    observer.onInstruction(function.p, pc, registers[Math.max(0, depth - 1)]);
    if (stopped != null
        || (instructions & GLANCE) == 0
        || operation == Lua.OP_CALL
        || operation == Lua.OP_TAILCALL) {
      checkBudget();
    }
  }

  private void checkBudget() {
    if (stopped != null) {
      throw stopped;
    }
    Optional<String> excess = time.exceededLimit();
    if (excess.isPresent()) {
      throw stop(TIME, excess.get());
    }
    if (AllocatedBytes.ofThisThread() > allocationEnd) {
      throw stop(MEMORY, "more than " + (MAX_BYTES >> 20) + " MiB of memory");
    }
  }

  /**
   * Checks the length of a concatenation before it runs, because one instruction can join 250
   * strings. Also formats its numbers as Lua does; the operands are always temporary registers.
   */
  private void prepareConcatenation(int instruction) {
    LuaValue[] stack = registers[depth - 1];
    long length = 0;
    for (int i = Lua.GETARG_B(instruction); i <= Lua.GETARG_C(instruction); i++) {
      stack[i] = LuaNumbers.formatIfNumber(stack[i]);
      length += stack[i] instanceof LuaString text ? text.m_length : NUMBER_LENGTH;
    }
    if (length > MAX_TEXT) {
      throw stop(MEMORY, "a text of more than " + MAX_TEXT + " bytes");
    }
  }

  /** A stopped script stays stopped, even if it catches the error. */
  private LimitExceededError stop(PolicyFault.Kind kind, String what) {
    LimitExceededError error = new LimitExceededError(kind, what);
    stopped = error;
    return error;
  }

  @Override
  public String traceback(int level) {
    return "";
  }
}
