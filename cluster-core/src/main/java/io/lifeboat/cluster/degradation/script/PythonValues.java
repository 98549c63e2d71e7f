package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.policy.LocatedFault;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import java.util.ArrayList;
import java.util.List;
import org.graalvm.polyglot.Value;

/** Reads the tuples that {@code gate.py} and {@code usages.py} return. */
final class PythonValues {
  private PythonValues() {}

  /** Reads (line, kind, message). */
  static PolicyFault fault(PolicySource source, Value tuple) {
    PolicyFault.Kind kind = PolicyFault.Kind.valueOf(tuple.getArrayElement(1).asString());
    String text = tuple.getArrayElement(2).asString();
    return PolicyFault.of(
        source,
        tuple.getArrayElement(0).asInt(),
        kind,
        kind == PolicyFault.Kind.BAD_VERDICT ? VerdictParser.invalidVerdictMessage(text) : text);
  }

  /** Reads (line, kind, message, column), where column 0 is not known. */
  static LocatedFault locatedFault(PolicySource source, Value tuple) {
    PolicyFault fault = fault(source, tuple);
    int column = tuple.getArrayElement(3).asInt();
    return column > 0 ? new LocatedFault(fault, column) : LocatedFault.atStartOfLine(source, fault);
  }

  /** Reads a list of (kind, field, value, line, column). */
  static List<Usage> usages(Value list) {
    List<Usage> usages = new ArrayList<>();
    for (long i = 0; i < list.getArraySize(); i++) {
      Value tuple = list.getArrayElement(i);
      usages.add(
          new Usage(
              Usage.Kind.valueOf(tuple.getArrayElement(0).asString()),
              tuple.getArrayElement(1).asString(),
              literal(tuple.getArrayElement(2)),
              tuple.getArrayElement(3).asInt(),
              tuple.getArrayElement(4).asInt()));
    }
    return usages;
  }

  private static Object literal(Value value) {
    if (value.isString()) {
      return value.asString();
    }
    if (value.isBoolean()) {
      return value.asBoolean();
    }
    return value.asDouble();
  }
}
