package io.lifeboat.cluster.history;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the bytes of a line field by field, in the form that {@link FactJson} writes. After the
 * first difference, all results are meaningless.
 */
class WrittenLine {
  private static final Literal CONDUCTOR = quoted(FactRecord.CONDUCTOR);
  private static final Literal CLIENT = quoted(NodeId.CLIENT.value());
  private static final Literal TRUE = new Literal("true");
  private static final Literal FALSE = new Literal("false");
  private static final int NODE_BYTES = "\"n1\"".length();
  private static final int MOST_DIGITS = 18;

  /** Up to this many digits, a decimal is exactly the quotient of two doubles. */
  private static final int EXACT_DIGITS = 15;

  private final byte[] bytes;
  private final int end;
  private int at;

  /** Whether the next field starts an object. */
  private boolean opens;

  /** Whether the line deviated from the expected form. */
  private boolean differs;

  /** The constants of an enum with their written names. */
  static final class Names<E extends Enum<E>> {
    private final E[] values;
    private final Literal[] written;

    Names(E[] values) {
      this.values = values;
      this.written = new Literal[values.length];
      for (E value : values) {
        written[value.ordinal()] = quoted(value.name());
      }
    }
  }

  WrittenLine(byte[] bytes, int from, int end) {
    this.bytes = bytes;
    this.at = from;
    this.end = end;
  }

  static Literal quoted(String text) {
    return new Literal('"' + text + '"');
  }

  // Structure

  /** Announces an object. Its brace is read with its first field. */
  final void open() {
    opens = true;
  }

  final void expect(Field field) {
    differs = !starts(opens ? field.first : field.later);
    opens = false;
  }

  final boolean starts(Literal text) {
    if (differs || !text.isAt(bytes, at, end)) {
      return false;
    }
    at += text.length;
    return true;
  }

  final void expect(char sign) {
    if (at < end && bytes[at] == sign) {
      at++;
    } else {
      differs = true;
    }
  }

  /** Whether another element follows. Reads the comma before it, or else the closing sign. */
  final boolean continuesBefore(char closing, boolean isFirst) {
    if (at < end && bytes[at] == closing) {
      at++;
      return false;
    }
    if (!isFirst) {
      expect(',');
    }
    return !differs;
  }

  /** Reads a list of objects, with a function that reads the fields of one. */
  final <T> List<T> objects(Field field, Supplier<T> fields) {
    expect(field);
    expect('[');
    List<T> list = new ArrayList<>();
    while (continuesBefore(']', list.isEmpty())) {
      open();
      list.add(fields.get());
      expect('}');
    }
    return list;
  }

  // Numbers

  final long number(Field field) {
    expect(field);
    return number();
  }

  final long number() {
    int first = at;
    long value = digits(0);
    int digits = at - first;
    differs |= digits > MOST_DIGITS || (digits > 1 && bytes[first] == '0');
    return value;
  }

  /** Reads at least one digit, and appends all to a number. */
  private long digits(long start) {
    byte[] line = bytes;
    int here = at;
    long value = start;
    for (byte digit; here < end && (digit = line[here]) >= '0' && digit <= '9'; here++) {
      value = value * 10 + digit - '0';
    }
    differs |= here == at;
    at = here;
    return value;
  }

  final @Nullable Long optionalNumber(Field field) {
    return starts(field.later) ? (Long) number() : null;
  }

  final int small(Field field) {
    long value = number(field);
    differs |= value != (int) value;
    return (int) value;
  }

  final double decimal(Field field) {
    expect(field);
    int first = at;
    long whole = number();
    expect('.');
    int fraction = at;
    long all = digits(whole);
    differs |= at - first - 1 > EXACT_DIGITS;
    double divisor = 1;
    for (int i = fraction; i < at; i++) {
      divisor *= 10;
    }
    return all / divisor;
  }

  // Names

  /** The name of an observer. All facts share these strings. */
  final String observer(Field field) {
    expect(field);
    return !isNode() && starts(CONDUCTOR) ? FactRecord.CONDUCTOR : node().value();
  }

  final NodeId node(Field field) {
    expect(field);
    return node();
  }

  private NodeId node() {
    if (!isNode()) {
      differs = !starts(CLIENT);
      return NodeId.CLIENT;
    }
    NodeId node = NodeId.of(bytes[at + 2] - '0');
    at += NODE_BYTES;
    return node;
  }

  private boolean isNode() {
    return end - at >= NODE_BYTES
        && bytes[at] == '"'
        && bytes[at + 1] == 'n'
        && bytes[at + 2] >= '1'
        && bytes[at + 2] <= '9'
        && bytes[at + 3] == '"';
  }

  final @Nullable NodeId optionalNode(Field field) {
    return starts(field.later) ? node() : null;
  }

  final List<NodeId> nodes(Field field) {
    expect(field);
    expect('[');
    List<NodeId> nodes = new ArrayList<>();
    while (continuesBefore(']', nodes.isEmpty())) {
      nodes.add(node());
    }
    return nodes;
  }

  final <E extends Enum<E>> E constant(Field field, Names<E> names) {
    expect(field);
    return constant(names);
  }

  final <E extends Enum<E>> E constant(Names<E> names) {
    for (int i = 0; i < names.written.length; i++) {
      if (starts(names.written[i])) {
        return names.values[i];
      }
    }
    differs = true;
    return names.values[0];
  }

  final boolean truth(Field field) {
    expect(field);
    boolean isTrue = starts(TRUE);
    differs = !isTrue && !starts(FALSE);
    return isTrue;
  }

  // Texts

  final String text(Field field) {
    expect(field);
    return text();
  }

  /** Reads a string that has no escapes and only single-byte characters. */
  final String text() {
    expect('"');
    byte[] line = bytes;
    int first = at;
    int here = first;
    for (byte sign; here < end && (sign = line[here]) >= ' ' && sign != '"' && sign != '\\'; ) {
      here++;
    }
    at = here;
    expect('"');
    return new String(line, first, here - first, StandardCharsets.ISO_8859_1);
  }

  final @Nullable String optionalText(Field field) {
    return starts(field.later) ? text() : null;
  }

  // The result

  /** Marks the line as deviating if a check by the caller failed. */
  final void refuseIf(boolean wrong) {
    differs |= wrong;
  }

  /** Whether the whole line was read and had the expected form. */
  final boolean isWhole() {
    return !differs && at == end;
  }
}
