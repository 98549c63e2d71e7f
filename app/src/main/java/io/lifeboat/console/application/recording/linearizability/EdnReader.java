package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.console.application.recording.linearizability.Edn.Form;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads EDN (github.com/edn-format/edn) as it occurs in histories, including namespaced maps,
 * tagged values such as records, metadata, and values that {@code #_} skips.
 *
 * <p>The library edn-java gives no line or column, neither for a value nor for an error, and every
 * mistake in a history is reported with them. It also returns a list only as a whole.
 */
final class EdnReader {
  private static final int MAX_DEEP = 100;
  private static final String ENDS_A_WORD = "()[]{}\";,";

  private final String text;
  private final int end;
  private int position;
  private long line;
  private int lineStart;
  private int depth;
  private @Nullable Receiver receiver;

  /** Receives the parsed values. */
  interface Receiver {
    void accept(Edn value) throws HistoryFormatException;
  }

  EdnReader(String text) {
    this(text, 0, text.length(), 1, 0);
  }

  /**
   * Reads a part of a text.
   *
   * @param line the number of the line in which the part starts
   * @param lineStart where that line starts
   */
  EdnReader(String text, int from, int to, long line, int lineStart) {
    this.text = text;
    this.position = from;
    this.end = to;
    this.line = line;
    this.lineStart = lineStart;
  }

  /** The value that a user typed. What is not exactly one value is taken as a string. */
  static Edn valueOrString(String typed) {
    Edn string = new Edn(Form.STRING, typed, List.of(), 1, 1);
    try {
      EdnReader reader = new EdnReader(typed);
      Edn value = reader.next();
      return value == null || reader.hasMoreText() ? string : value;
    } catch (HistoryFormatException _) {
      return string;
    }
  }

  /** The next value, or null at the end. */
  @Nullable Edn next() throws HistoryFormatException {
    skipWhitespace();
    return position >= end ? null : readValue();
  }

  /** Whether more than spaces follow, be it EDN or not. */
  boolean hasMoreText() {
    return !text.substring(position, end).isBlank();
  }

  /**
   * Reads all values. The maps of an outermost list come one by one, because it may be very long.
   */
  void readAll(Receiver to) throws HistoryFormatException {
    receiver = to;
    for (Edn value = next(); value != null; value = next()) {
      to.accept(value);
    }
  }

  private Edn readValue() throws HistoryFormatException {
    long valueLine = line;
    int column = column();
    char first = text.charAt(position);
    return switch (first) {
      case '(', '[' -> readCollection(Form.LIST, first == '(' ? ')' : ']');
      case '{' -> readCollection(Form.MAP, '}');
      case '"' -> new Edn(Form.STRING, readString(false), List.of(), valueLine, column);
      case '#' -> readTagged();
      case '^' -> {
        position++;
        readRequired();
        yield readRequired();
      }
      case ')', ']', '}' ->
          throw syntaxError(LinearizabilityMsg.MISTAKE_UNEXPECTED, String.valueOf(first));
      default -> readToken(valueLine, column);
    };
  }

  /** The value that must follow here. */
  Edn readRequired() throws HistoryFormatException {
    if (++depth > MAX_DEEP) {
      throw syntaxError(LinearizabilityMsg.MISTAKE_TOO_DEEP);
    }
    Edn value = next();
    if (value == null) {
      throw syntaxError(LinearizabilityMsg.MISTAKE_ENDS_EARLY);
    }
    depth--;
    return value;
  }

  private Edn readCollection(Form kind, char close) throws HistoryFormatException {
    long openLine = line;
    int openColumn = column();
    position++;
    if (++depth > MAX_DEEP) {
      throw syntaxError(LinearizabilityMsg.MISTAKE_TOO_DEEP);
    }
    List<Edn> items = new ArrayList<>();
    for (skipWhitespace(); position < end && text.charAt(position) != close; skipWhitespace()) {
      Edn item = readValue();
      if (receiver != null
          && depth == 1
          && kind == Form.LIST
          && items.isEmpty()
          && item.is(Form.MAP)) {
        receiver.accept(item);
      } else {
        items.add(item);
      }
    }
    if (position >= end) {
      throw new HistoryFormatException(
          openLine, openColumn, Text.of(LinearizabilityMsg.MISTAKE_NOT_CLOSED));
    }
    position++;
    depth--;
    if (kind == Form.MAP && items.size() % 2 != 0) {
      throw new HistoryFormatException(
          openLine, openColumn, Text.of(LinearizabilityMsg.MISTAKE_ODD_MAP));
    }
    return new Edn(kind, "", items, openLine, openColumn);
  }

  /** After {@code #}: a set, a pattern, a namespaced map, or a tag with its value. */
  private Edn readTagged() throws HistoryFormatException {
    position++;
    if (position >= end) {
      throw syntaxError(LinearizabilityMsg.MISTAKE_ENDS_EARLY);
    }
    if (text.charAt(position) == '{') {
      return readCollection(Form.SET, '}');
    }
    if (text.charAt(position) == '#' || text.charAt(position) == '\'') {
      return readToken(line, column()); // ##Inf, or a var
    }
    if (text.charAt(position) == '"') {
      long patternLine = line;
      int column = column();
      return new Edn(Form.STRING, readString(true), List.of(), patternLine, column);
    }
    readToken(line, column());
    return readRequired();
  }

  /**
   * Reads a string.
   *
   * @param isPattern whether it is a regular expression, which has escapes that strings lack
   */
  private String readString(boolean isPattern) throws HistoryFormatException {
    long openLine = line;
    int openColumn = column();
    StringBuilder out = new StringBuilder();
    for (position++; position < end; position++) {
      char next = text.charAt(position);
      if (next == '"') {
        position++;
        return out.toString();
      }
      if (next == '\\' && position + 1 < end) {
        position++;
        out.append(isPattern ? text.charAt(position) : readEscape());
      } else {
        out.append(next);
        countLine(next, position + 1);
      }
    }
    throw new HistoryFormatException(
        openLine, openColumn, Text.of(LinearizabilityMsg.MISTAKE_NOT_CLOSED));
  }

  private char readEscape() throws HistoryFormatException {
    char escape = text.charAt(position);
    return switch (escape) {
      case 'n' -> '\n';
      case 't' -> '\t';
      case 'r' -> '\r';
      case 'b' -> '\b';
      case 'f' -> '\f';
      case '"', '\\', '/', '\'' -> escape;
      case 'u' -> {
        String digits = text.substring(position + 1, Math.min(end, position + 5));
        if (!digits.matches("[0-9a-fA-F]{4}")) {
          throw syntaxError(LinearizabilityMsg.MISTAKE_ESCAPE, "\\u" + digits);
        }
        position += 4;
        yield (char) Integer.parseInt(digits, 16);
      }
      default -> throw syntaxError(LinearizabilityMsg.MISTAKE_ESCAPE, "\\" + escape);
    };
  }

  private Edn readToken(long wordLine, int column) {
    int from = position;
    boolean character = text.charAt(position) == '\\';
    position += character ? Math.min(2, end - position) : 1;
    while (position < end && isTokenPart(text.charAt(position))) {
      position++;
    }
    String word = text.substring(from, position);
    if (word.equals("nil")) {
      return new Edn(Form.NIL, word, List.of(), wordLine, column);
    }
    if (word.charAt(0) != ':') {
      return new Edn(Form.WORD, word, List.of(), wordLine, column);
    }
    int start = word.lastIndexOf('/') + 1;
    while (word.startsWith(":", start)) {
      start++;
    }
    String name = word.substring(start);
    return new Edn(Form.KEYWORD, name, List.of(), wordLine, column);
  }

  /** Skips spaces, commas, comments, and the value after {@code #_}. */
  private void skipWhitespace() throws HistoryFormatException {
    while (position < end) {
      char next = text.charAt(position);
      if (isSpace(next) || next == ',') {
        position++;
        countLine(next, position);
      } else if (next == ';' || text.startsWith("#!", position)) {
        while (position < end && text.charAt(position) != '\n') {
          position++;
        }
      } else if (text.startsWith("#_", position)) {
        position += 2;
        readRequired();
      } else {
        return;
      }
    }
  }

  private static boolean isTokenPart(char character) {
    return Character.isLetterOrDigit(character)
        || (!isSpace(character) && ENDS_A_WORD.indexOf(character) < 0);
  }

  private static boolean isSpace(char character) {
    return Character.isWhitespace(character) || character == '\u00a0' || character == '\ufeff';
  }

  private void countLine(char character, int after) {
    if (character == '\n') {
      line++;
      lineStart = after;
    }
  }

  private int column() {
    return position - lineStart + 1;
  }

  private HistoryFormatException syntaxError(LinearizabilityMsg key, Object... arguments) {
    return new HistoryFormatException(line, column(), Text.of(key, arguments));
  }
}
