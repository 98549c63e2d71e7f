package io.lifeboat.cluster.history;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the bytes of a line piece by piece, in the form that {@link FactJson} writes. After the
 * first difference, all results are meaningless.
 */
class WrittenLine {
  private static final String CONDUCTOR = FactRecord.CONDUCTOR + '"';
  private static final int MOST_DIGITS = 18;

  /** Up to this many digits, a decimal is exactly the quotient of two doubles. */
  private static final int EXACT_DIGITS = 15;

  private final byte[] bytes;
  private final int from;
  private final int end;

  /** The same bytes. A string compares several of them at a time. */
  private final String line;

  private int at;

  /**
   * Whether the line deviated from the expected form. If so, all values read after that point are
   * invalid.
   */
  private boolean differs;

  WrittenLine(byte[] bytes, int from, int end) {
    this.bytes = bytes;
    this.from = from;
    this.line = new String(bytes, from, end - from, StandardCharsets.ISO_8859_1);
    this.at = from;
    this.end = end;
  }

  final <T> List<T> list(String before, Supplier<T> element) {
    expect(before);
    List<T> list = new ArrayList<>();
    while (!differs && !starts(']')) {
      if (!list.isEmpty()) {
        expect(',');
      }
      list.add(element.get());
    }
    return list;
  }

  private boolean next(String text) {
    return !differs && line.startsWith(text, at - from);
  }

  final boolean starts(char sign) {
    boolean there = !differs && at < end && bytes[at] == sign;
    at += there ? 1 : 0;
    return there;
  }

  final void expect(char sign) {
    differs |= !starts(sign);
  }

  final boolean starts(String text) {
    if (differs || !line.startsWith(text, at - from)) {
      return false;
    }
    at += text.length();
    return true;
  }

  final void expect(String text) {
    differs = !starts(text);
  }

  final long number(String before) {
    expect(before);
    return number();
  }

  private long number() {
    int first = at;
    long value = digits(0);
    int digits = at - first;
    differs |= digits > MOST_DIGITS || (digits > 1 && bytes[first] == '0');
    return value;
  }

  /** Reads at least one digit, and appends all to a number. */
  private long digits(long start) {
    byte[] signs = bytes;
    int here = at;
    long value = start;
    for (byte digit; here < end && (digit = signs[here]) >= '0' && digit <= '9'; here++) {
      value = value * 10 + digit - '0';
    }
    differs |= here == at;
    at = here;
    return value;
  }

  final int small(String before) {
    long value = number(before);
    differs |= value != (int) value;
    return (int) value;
  }

  final double decimal(String before) {
    expect(before);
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

  /** The name of an observer. All facts share these strings. */
  final String observer(String before) {
    expect(before);
    return !isNode() && starts(CONDUCTOR) ? FactRecord.CONDUCTOR : node().value();
  }

  final NodeId node(String before) {
    expect(before);
    return node();
  }

  private NodeId node() {
    NodeId node = NodeId.CLIENT;
    if (isNode()) {
      node = NodeId.of(bytes[at + 1] - '0');
      at += 2;
    } else {
      expect(node.value());
    }
    expect('"');
    return node;
  }

  private boolean isNode() {
    return end - at > 2 && bytes[at] == 'n' && bytes[at + 1] >= '1' && bytes[at + 1] <= '9';
  }

  final @Nullable NodeId optionalNode(String before) {
    return starts(before) ? node() : null;
  }

  /** Reads a string that has no escapes and only single-byte characters. */
  final String text(String before) {
    expect(before);
    return text();
  }

  private String text() {
    int first = at;
    int here = first;
    while (here < end && isPlain(bytes[here])) {
      here++;
    }
    at = here;
    expect('"');
    return line.substring(first - from, here - from);
  }

  private static boolean isPlain(byte sign) {
    return sign >= ' ' && sign != '"' && sign != '\\';
  }

  final @Nullable String optionalText(String before) {
    return starts(before) ? text() : null;
  }

  final @Nullable Long optionalNumber(String before) {
    return starts(before) ? (Long) number() : null;
  }

  /** The enum constant with this name, or the first one when there is none. */
  final <E extends Enum<E>> E constant(String before, E[] values) {
    expect(before);
    for (E value : values) {
      String name = value.name();
      int after = at + name.length();
      if (after < end && bytes[after] == '"' && next(name)) {
        at = after + 1;
        return value;
      }
    }
    differs = true;
    return values[0];
  }

  final boolean truth(String before) {
    expect(before);
    boolean isTrue = starts("true");
    if (!isTrue) {
      expect("false");
    }
    return isTrue;
  }

  /** Marks the line as deviating if a check by the caller failed. */
  final void refuseIf(boolean wrong) {
    differs |= wrong;
  }

  /** Whether the whole line was read and had the expected form. */
  final boolean isWhole() {
    return !differs && at == end;
  }
}
