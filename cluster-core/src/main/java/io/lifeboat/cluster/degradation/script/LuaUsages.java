package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.script.LuaNames.Field;
import io.lifeboat.cluster.degradation.script.LuaNames.Literal;
import io.lifeboat.cluster.degradation.script.LuaNames.Sealed;
import io.lifeboat.cluster.degradation.script.LuaNames.Table;
import io.lifeboat.cluster.degradation.script.Usage.Kind;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.text.KeywordMatcher;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.ast.Chunk;
import org.luaj.vm2.ast.Exp;
import org.luaj.vm2.ast.FuncBody;
import org.luaj.vm2.ast.Stat;
import org.luaj.vm2.ast.TableField;
import org.luaj.vm2.ast.Visitor;
import org.luaj.vm2.parser.LuaParser;
import org.luaj.vm2.parser.ParseException;
import org.luaj.vm2.parser.TokenMgrError;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the usages in the syntax tree of a Lua script, also on lines that no sample reaches. */
final class LuaUsages extends Visitor {
  private static final Logger log = LoggerFactory.getLogger(LuaUsages.class);

  private final List<String> lines;
  private final LuaNames names;
  private final Set<String> knownNames = new TreeSet<>(LuaLibrary.GLOBALS.names());
  private final List<Usage> usages = new ArrayList<>();
  private boolean inDecide;

  private LuaUsages(PolicySource source, LuaNames names) {
    this.lines = source.text().lines().toList();
    this.names = names;
    knownNames.addAll(names.declared());
  }

  /** The usages in a source that compiles. */
  static List<Usage> find(PolicySource source) {
    try {
      Chunk chunk = parse(source);
      LuaUsages finder = new LuaUsages(source, LuaNames.of(chunk));
      chunk.accept(finder);
      return finder.usages;
    } catch (ParseException | TokenMgrError | RuntimeException | StackOverflowError e) {
      // LuaJ's compiler builds no tree. This is its other parser, which must not refuse a policy.
      log.debug("No warnings for {}, because its tree cannot be read", source.name(), e);
      return List.of();
    }
  }

  /** The parser reads one character for each byte, and would count a tab as several columns. */
  private static Chunk parse(PolicySource source) throws ParseException {
    byte[] bytes = source.text().replace('\t', ' ').getBytes(StandardCharsets.UTF_8);
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    return new LuaParser(new StringReader(text + "\n")).Chunk();
  }

  @Override
  public void visit(FuncBody body) {
    boolean outer = inDecide;
    inDecide = body.equals(names.decide());
    super.visit(body);
    inDecide = outer;
  }

  @Override
  public void visit(Stat.Return statement) {
    if (inDecide) {
      LuaNames.<Exp>list(statement.values).stream().limit(1).forEach(this::findResults);
    }
    super.visit(statement);
  }

  private void findResults(Exp result) {
    if (result instanceof Exp.ParensExp parentheses) {
      findResults(parentheses.exp);
    } else if (result instanceof Exp.BinopExp choice && choice.op == Lua.OP_OR) {
      findResults(choice.lhs);
      findResults(choice.rhs);
    } else if (result instanceof Exp.BinopExp choice && choice.op == Lua.OP_AND) {
      findResults(choice.rhs);
    } else if (names.meaning(result) instanceof Literal(String text)) {
      add(Kind.RESULT, "", text, result);
    }
  }

  @Override
  public void visit(Stat.IfThenElse statement) {
    findCondition(statement.ifexp);
    LuaNames.<Exp>list(statement.elseifexps).forEach(this::findCondition);
    super.visit(statement);
  }

  private void findCondition(Exp condition) {
    if (condition instanceof Exp.UnopExp negation && negation.op == Lua.OP_NOT) {
      findCondition(negation.rhs);
    } else if (names.meaning(condition) instanceof Field(String field)) {
      add(Kind.CONDITION, field, "", condition);
    }
  }

  @Override
  public void visit(Exp.BinopExp operation) {
    switch (operation.op) {
      case Lua.OP_EQ, Lua.OP_NEQ -> findEquality(operation);
      case Lua.OP_LT, Lua.OP_LE, Lua.OP_GT, Lua.OP_GE -> add(Kind.ORDER, comparison(operation));
      case Lua.OP_AND, Lua.OP_OR -> findJoinedComparisons(operation);
      default -> {}
    }
    super.visit(operation);
  }

  private void findEquality(Exp.BinopExp equality) {
    add(Kind.EQUALITY, comparison(equality));
    if (equality.lhs instanceof Exp.UnopExp negation
        && negation.op == Lua.OP_NOT
        && names.meaning(equality.rhs) instanceof Literal(Object value)
        && !(value instanceof Boolean)) {
      add(Kind.NEGATED_OPERAND, "", "", negation.rhs);
    }
    if (names.meaning(equality.lhs) instanceof Field(String field)
        && equality.rhs instanceof Exp.ParensExp parentheses
        && parentheses.exp instanceof Exp.BinopExp choice
        && choice.op == Lua.OP_OR
        && names.meaning(choice.lhs) instanceof Literal(String _)
        && names.meaning(choice.rhs) instanceof Literal(String text)) {
      add(Kind.BARE_ALTERNATIVE, field, text, choice.rhs);
    }
  }

  private void findJoinedComparisons(Exp.BinopExp joined) {
    Comparison left =
        comparison(
            joined.lhs instanceof Exp.BinopExp chain && chain.op == joined.op
                ? chain.rhs
                : joined.lhs);
    if (left == null) {
      return;
    }
    if (joined.op == Lua.OP_OR && names.meaning(joined.rhs) instanceof Literal(String text)) {
      add(Kind.BARE_ALTERNATIVE, left.field(), text, joined.rhs);
    }
    Comparison right = comparison(joined.rhs);
    int deciding = joined.op == Lua.OP_AND ? Lua.OP_EQ : Lua.OP_NEQ;
    if (right != null
        && left.operator() == deciding
        && right.operator() == deciding
        && left.field().equals(right.field())
        && !left.value().equals(right.value())) {
      add(Kind.CONSTANT_CONDITION, right);
    }
  }

  /** An operation on a field and a constant, in either order. */
  private record Comparison(int operator, String field, Object value, Exp constant) {}

  private @Nullable Comparison comparison(Exp expression) {
    if (expression instanceof Exp.ParensExp parentheses) {
      return comparison(parentheses.exp);
    }
    if (!(expression instanceof Exp.BinopExp operation)) {
      return null;
    }
    boolean isFieldFirst = names.meaning(operation.lhs) instanceof Field;
    Exp constant = isFieldFirst ? operation.rhs : operation.lhs;
    return names.meaning(isFieldFirst ? operation.lhs : operation.rhs)
                instanceof Field(String field)
            && names.meaning(constant) instanceof Literal(Object value)
        ? new Comparison(operation.op, field, value, constant)
        : null;
  }

  @Override
  public void visit(Exp.IndexExp lookup) {
    if (names.meaning(lookup.exp) instanceof Field(String field)
        && names.meaning(lookup.lhs) instanceof Table table) {
      for (TableField entry : LuaNames.<TableField>list(table.constructor().fields)) {
        if (entry.name != null) {
          add(Kind.KEY, field, entry.name, lookup.exp);
        } else if (entry.index != null
            && names.meaning(entry.index) instanceof Literal(String key)) {
          add(Kind.KEY, field, key, lookup.exp);
        }
      }
    }
    super.visit(lookup);
  }

  @Override
  public void visit(Exp.FieldExp field) {
    if (names.meaning(field.lhs) instanceof Sealed sealed) {
      findUnknownName(field.name.name, sealed.table().names(), field);
    }
    super.visit(field);
  }

  @Override
  public void visit(Exp.NameExp name) {
    findUnknownName(name.name.name, knownNames, name);
  }

  private void findUnknownName(String name, Collection<String> known, Exp at) {
    if (!known.contains(name)) {
      String nearest = KeywordMatcher.nearest(name, known).orElse("");
      add(Kind.UNKNOWN_NAME, name, nearest, at.endLine, at.endColumn - name.length() + 1);
    }
  }

  private void add(Kind kind, @Nullable Comparison comparison) {
    if (comparison != null) {
      add(kind, comparison.field(), comparison.value(), comparison.constant());
    }
  }

  /** The parser knows no start for an expression with a suffix, so its first part gives it. */
  private void add(Kind kind, String subject, Object value, Exp at) {
    switch (at) {
      case Exp.FieldExp field -> add(kind, subject, value, field.lhs);
      case Exp.IndexExp index -> add(kind, subject, value, index.lhs);
      case Exp.FuncCall call -> add(kind, subject, value, call.lhs);
      case Exp.NameExp name ->
          add(kind, subject, value, at.endLine, at.endColumn - name.name.name.length() + 1);
      default -> add(kind, subject, value, at.beginLine, at.beginColumn);
    }
  }

  private void add(Kind kind, String subject, Object value, int line, int byteColumn) {
    if (usages.size() >= Usage.MAX_COUNT) {
      return;
    }
    int known = Math.clamp(line, 1, lines.size());
    int column = SourceColumns.afterBytes(lines.get(known - 1), byteColumn - 1);
    usages.add(new Usage(kind, subject, value, known, column));
  }
}
