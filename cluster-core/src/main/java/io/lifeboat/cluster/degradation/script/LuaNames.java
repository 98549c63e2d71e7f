package io.lifeboat.cluster.degradation.script;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.model.RequestClass;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.ast.Chunk;
import org.luaj.vm2.ast.Exp;
import org.luaj.vm2.ast.FuncBody;
import org.luaj.vm2.ast.Name;
import org.luaj.vm2.ast.NameResolver;
import org.luaj.vm2.ast.Stat;
import org.luaj.vm2.ast.TableConstructor;

/**
 * What the expressions of a Lua script stand for, as far as its text shows. A name has a meaning
 * only if all its assignments, or all calls of its function, agree.
 */
final class LuaNames extends NameResolver {
  /** What an expression always stands for. */
  sealed interface Meaning {}

  /** A table whose keys are known: {@code r}, {@code h} or a library. */
  record Sealed(SealedTable table, boolean isArgument) implements Meaning {}

  /** A field of {@code r} or {@code h}. */
  record Field(String name) implements Meaning {}

  /** A constant, as {@link Usage#value} holds it. */
  record Literal(Object value) implements Meaning {}

  /** A table that the script builds. */
  record Table(TableConstructor constructor) implements Meaning {}

  record Function(FuncBody body) implements Meaning {}

  record Unknown() implements Meaning {}

  private static final Meaning UNKNOWN = new Unknown();

  private static final List<Meaning> ARGUMENTS =
      List.of(
          new Sealed(FactsTable.of(RequestClass.values().getFirst()), true),
          new Sealed(FactsTable.of(SampleHealth.HEALTHY.health()), true));

  /** An expression of unknown value. */
  private static final Exp ANYTHING = Exp.varargs();

  private final Map<Object, List<Exp>> assignments = new HashMap<>();
  private final Map<Object, Meaning> meanings = new HashMap<>();
  private final List<Exp.FuncCall> calls = new ArrayList<>();
  private final Set<String> declared = new HashSet<>(ImmutableSet.of("self", "_ENV"));

  private LuaNames() {}

  static LuaNames of(Chunk chunk) {
    LuaNames names = new LuaNames();
    chunk.accept(names);
    names.bindParameters();
    return names;
  }

  private void bindParameters() {
    Map<Exp.FuncCall, Meaning> callees = new HashMap<>();
    calls.forEach(call -> callees.put(call, meaning(call.lhs)));
    callees.forEach((call, callee) -> {
      if (callee instanceof Function(FuncBody body)) {
        assign(list(body.parlist.names), list(call.args.exps));
      }
    });
    meanings.clear();
    FuncBody decide = decide();
    List<Name> parameters = decide == null ? List.of() : list(decide.parlist.names);
    for (int i = 0; i < Math.min(parameters.size(), ARGUMENTS.size()); i++) {
      if (!assignments.containsKey(key(parameters.get(i)))) {
        meanings.put(key(parameters.get(i)), ARGUMENTS.get(i));
      }
    }
  }

  @Nullable FuncBody decide() {
    return meaningOfVariable("decide") instanceof Function(FuncBody body) ? body : null;
  }

  /** The names that the script declares or assigns anywhere. */
  Set<String> declared() {
    return declared;
  }

  Meaning meaning(Exp expression) {
    return switch (expression) {
      case Exp.ParensExp parentheses -> meaning(parentheses.exp);
      case Exp.Constant constant -> literal(constant.value);
      case Exp.NameExp name -> meaningOfVariable(key(name.name));
      case Exp.FieldExp field -> field(field.lhs, field.name.name);
      case Exp.IndexExp index when meaning(index.exp) instanceof Literal(String name) ->
          field(index.lhs, name);
      case TableConstructor table -> new Table(table);
      case Exp.AnonFuncDef function -> new Function(function.body);
      default -> UNKNOWN;
    };
  }

  private static Meaning literal(LuaValue value) {
    return switch (value.type()) {
      case LuaValue.TSTRING ->
          value.checkstring().isValidUtf8() ? new Literal(value.tojstring()) : UNKNOWN;
      case LuaValue.TNUMBER -> new Literal(value.todouble());
      case LuaValue.TBOOLEAN -> new Literal(value.toboolean());
      default -> UNKNOWN;
    };
  }

  private Meaning field(Exp table, String name) {
    return meaning(table) instanceof Sealed sealed
            && sealed.isArgument()
            && sealed.table().names().contains(name)
        ? new Field(name)
        : UNKNOWN;
  }

  private Meaning meaningOfVariable(Object key) {
    Meaning known = meanings.get(key);
    if (known != null) {
      return known;
    }
    List<Exp> values = assignments.getOrDefault(key, List.of());
    if (values.isEmpty()
        && key instanceof String global
        && LuaLibrary.GLOBALS.rawget(global) instanceof SealedTable library) {
      return new Sealed(library, false);
    }
    // This ends the search if the variable depends on itself.
    meanings.put(key, UNKNOWN);
    List<Meaning> found = values.stream().map(this::meaning).distinct().toList();
    Meaning meaning = found.size() == 1 ? found.getFirst() : UNKNOWN;
    meanings.put(key, meaning);
    return meaning;
  }

  /** LuaJ creates several variables for one global, so the name identifies it. */
  private static Object key(Name name) {
    return name.variable.isLocal() ? name.variable : name.name;
  }

  /** LuaJ's tree has raw lists, and null for empty ones. */
  @SuppressWarnings("unchecked")
  static <T> List<T> list(@Nullable List<?> raw) {
    return (List<T>) Objects.requireNonNullElse(raw, List.of());
  }

  private void assign(List<Name> names, List<Exp> values) {
    for (int i = 0; i < names.size(); i++) {
      assign(names.get(i), i < values.size() ? values.get(i) : ANYTHING);
    }
  }

  private void assign(Name name, Exp value) {
    declared.add(name.name);
    assignments.computeIfAbsent(key(name), key -> new ArrayList<>()).add(value);
  }

  @Override
  protected void defineLocalVar(Name name) {
    super.defineLocalVar(name);
    declared.add(name.name);
  }

  @Override
  public void visit(Stat.LocalAssign statement) {
    super.visit(statement);
    assign(list(statement.names), list(statement.values));
  }

  @Override
  public void visit(Stat.Assign statement) {
    super.visit(statement);
    List<Exp> targets = list(statement.vars);
    List<Exp> values = list(statement.exps);
    for (int i = 0; i < targets.size(); i++) {
      if (targets.get(i) instanceof Exp.NameExp target) {
        assign(target.name, i < values.size() ? values.get(i) : ANYTHING);
      }
    }
  }

  @Override
  public void visit(Stat.LocalFuncDef statement) {
    super.visit(statement);
    assign(statement.name, Exp.anonymousfunction(statement.body));
  }

  @Override
  public void visit(Stat.FuncDef statement) {
    super.visit(statement);
    if (statement.name.dots == null && statement.name.method == null) {
      assign(statement.name.name, Exp.anonymousfunction(statement.body));
    }
  }

  @Override
  public void visit(Stat.NumericFor loop) {
    super.visit(loop);
    assign(loop.name, ANYTHING);
  }

  @Override
  public void visit(Stat.GenericFor loop) {
    super.visit(loop);
    assign(list(loop.names), List.of());
  }

  @Override
  public void visit(Exp.FuncCall call) {
    super.visit(call);
    calls.add(call);
  }
}
