package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.Treatment;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;

/**
 * A policy in Lua. It is compiled once. Each decision runs it from the first line with new globals,
 * so no decision depends on an earlier one and memory cannot fill up.
 */
final class LuaPolicy implements Policy {
  private static final Pattern BEFORE_LINE = Pattern.compile("^@?policy:(?:\\d+:?|\\?) ");

  private final PolicySource source;
  private final Prototype compiled;
  private final LuaGuard.Observer observer;
  private volatile boolean closed;

  private LuaPolicy(PolicySource source, Prototype compiled, LuaGuard.Observer observer) {
    this.source = source;
    this.compiled = compiled;
    this.observer = observer;
  }

  static LuaPolicy of(PolicySource source, LuaGuard.Observer observer) throws PolicyFaultException {
    SourceRules.check(source);
    return new LuaPolicy(source, LuaCompiler.compile(source), observer);
  }

  @Override
  public PolicySource source() {
    return source;
  }

  @Override
  public Treatment decide(RequestClass request, Health health) throws PolicyFaultException {
    if (closed) {
      throw fault(source, 0, PolicyFault.Kind.ENGINE, "the policy is closed", null);
    }
    LuaGuard guard = new LuaGuard();
    guard.setObserver(observer);
    LuaValue verdict = run(guard, request, health);
    if (verdict.type() != LuaValue.TSTRING) {
      throw badVerdict(guard, "decide returned " + describe(verdict));
    }
    String word = verdict.tojstring();
    return VerdictParser.parse(word, request)
        .orElseThrow(() -> badVerdict(guard, "decide returned " + VerdictParser.quote(word)));
  }

  private LuaValue run(LuaGuard guard, RequestClass request, Health health)
      throws PolicyFaultException {
    try {
      Globals globals = LuaLibrary.globals(guard);
      new LuaClosure(compiled, globals).call();
      LuaValue decide = globals.rawget("decide");
      if (!(decide instanceof LuaClosure function)) {
        throw fault(source, 0, PolicyFault.Kind.REJECTED, "defines no function decide(r, h)", null);
      }
      if (function.p.numparams != 2 || function.p.is_vararg != 0) {
        throw fault(
            source,
            function.p.linedefined,
            PolicyFault.Kind.REJECTED,
            "decide must take two parameters, decide(r, h)",
            null);
      }
      return function.call(FactsTable.of(request), FactsTable.of(health));
    } catch (LimitExceededError e) {
      throw fault(source, guard.line(), e.kind(), String.valueOf(e.getMessage()), e);
    } catch (LuaError e) {
      throw fault(source, guard.line(), PolicyFault.Kind.RUNTIME, errorMessage(e), e);
    } catch (StackOverflowError e) {
      throw fault(
          source, guard.line(), PolicyFault.Kind.MEMORY, "too many calls within each other", e);
    } catch (OutOfMemoryError e) {
      throw fault(source, guard.line(), PolicyFault.Kind.MEMORY, "no memory left", e);
    } catch (RuntimeException e) {
      throw fault(source, guard.line(), PolicyFault.Kind.RUNTIME, "Lua failed: " + e, e);
    }
  }

  /**
   * The error message without its location. LuaJ usually prefixes one, but the guard knows the line
   * more precisely.
   */
  private static String errorMessage(LuaError e) {
    LuaValue thrown = LuaErrors.valueOf(e);
    if (thrown.isnil()) {
      return "error without a value";
    }
    return thrown.isstring()
        ? BEFORE_LINE.matcher(thrown.tojstring()).replaceFirst("")
        : "error with " + describe(thrown);
  }

  private static String describe(LuaValue value) {
    return value.isnil() ? "nothing" : "a " + value.typename() + ", not a text";
  }

  private PolicyFaultException badVerdict(LuaGuard guard, String what) {
    return fault(
        source,
        guard.line(),
        PolicyFault.Kind.BAD_VERDICT,
        VerdictParser.invalidVerdictMessage(what),
        null);
  }

  private static PolicyFaultException fault(
      PolicySource source,
      int line,
      PolicyFault.Kind kind,
      String text,
      @Nullable Throwable cause) {
    return new PolicyFaultException(PolicyFault.of(source, line, kind, text), cause);
  }

  @Override
  public void close() {
    closed = true;
  }
}
