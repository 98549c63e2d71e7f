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
  private static final int MOST_DIGITS = 18;

  private final byte[] bytes;

  private final int end;
  private int at;

  /**
   * Whether the line deviated from the expected form. If so, all values read after that point are
   * invalid.
   */
  private boolean differs;

  WrittenLine(byte[] bytes, int from, int end) {
    this.bytes = bytes;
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

  final boolean next(String text) {
    int length = text.length();
    if (differs || length > end - at) {
      return false;
    }
    byte[] line = bytes;
    int here = at;
    for (int i = 0; i < length; i++) {
      if (line[here + i] != text.charAt(i)) {
        return false;
      }
    }
    return true;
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
    boolean there = next(text);
    at += there ? text.length() : 0;
    return there;
  }

  final void expect(String text) {
    differs |= !text.isEmpty() && !starts(text);
  }

  final long number(String before) {
    expect(before);
    int first = at;
    int here = first;
    long value = 0;
    for (byte digit; here < end && (digit = bytes[here]) >= '0' && digit <= '9'; here++) {
      value = value * 10 + digit - '0';
    }
    at = here;
    int digits = at - first;
    differs |= digits == 0 || digits > MOST_DIGITS || (digits > 1 && bytes[first] == '0');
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
    while (at < end && (bytes[at] == '.' || (bytes[at] >= '0' && bytes[at] <= '9'))) {
      at++;
    }
    String text = new String(bytes, first, at - first, StandardCharsets.ISO_8859_1);
    int point = text.indexOf('.');
    boolean isDecimal =
        point > 0
            && point == text.lastIndexOf('.')
            && point < text.length() - 1
            && (point == 1 || text.charAt(0) != '0');
    differs |= !isDecimal;
    return isDecimal ? Double.parseDouble(text) : 0;
  }

  /** The name of an observer. All facts share these strings. */
  final String observer(String before) {
    expect(before);
    if (starts(FactRecord.CONDUCTOR)) {
      expect('"');
      return FactRecord.CONDUCTOR;
    }
    return node("").value();
  }

  final NodeId node(String before) {
    expect(before);
    NodeId node = NodeId.CLIENT;
    if (end - at > 2 && bytes[at] == 'n' && bytes[at + 1] >= '1' && bytes[at + 1] <= '9') {
      node = NodeId.of(bytes[at + 1] - '0');
      at += 2;
    } else {
      expect(node.value());
    }
    expect('"');
    return node;
  }

  final String digest(String before) {
    expect(before);
    int first = at;
    while (at < end && Character.digit(bytes[at], 16) >= 0) {
      at++;
    }
    String digest = new String(bytes, first, at - first, StandardCharsets.ISO_8859_1);
    expect('"');
    return digest;
  }

  /** Reads a string that has no escapes and only single-byte characters. */
  final String text(String before) {
    expect(before);
    int first = at;
    int here = first;
    while (here < end && isPlain(bytes[here])) {
      here++;
    }
    at = here;
    String text = new String(bytes, first, at - first, StandardCharsets.ISO_8859_1);
    expect('"');
    return text;
  }

  private static boolean isPlain(byte sign) {
    return sign >= ' ' && sign != '"' && sign != '\\';
  }

  final @Nullable String optionalText(String before) {
    return starts(before) ? text("") : null;
  }

  final @Nullable Long optionalNumber(String before) {
    return starts(before) ? (Long) number("") : null;
  }

  /** The enum constant with this name, or the first one when there is none. */
  final <E extends Enum<E>> E constant(String before, E[] values) {
    expect(before);
    for (E value : values) {
      String name = value.name();
      int after = at + name.length();
      if (next(name) && after < end && bytes[after] == '"') {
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

  final boolean differs() {
    return differs;
  }

  /** Whether the whole line was read and had the expected form. */
  final boolean isWhole() {
    return !differs && at == end;
  }
}
