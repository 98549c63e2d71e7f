package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.Treatment;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the tokens of a script for syntax highlighting. It does not check the text, and takes
 * linear time.
 */
public final class Highlighter {
  private static final Set<String> LUA =
      Set.of(
          "and",
          "break",
          "do",
          "else",
          "elseif",
          "end",
          "false",
          "for",
          "function",
          "goto",
          "if",
          "in",
          "local",
          "nil",
          "not",
          "or",
          "repeat",
          "return",
          "then",
          "true",
          "until",
          "while");
  private static final Set<String> PYTHON =
      Set.of(
          "False",
          "None",
          "True",
          "and",
          "as",
          "assert",
          "async",
          "await",
          "break",
          "case",
          "class",
          "continue",
          "def",
          "del",
          "elif",
          "else",
          "except",
          "finally",
          "for",
          "from",
          "global",
          "if",
          "import",
          "in",
          "is",
          "lambda",
          "match",
          "nonlocal",
          "not",
          "or",
          "pass",
          "raise",
          "return",
          "try",
          "while",
          "with",
          "yield");
  private static final Set<String> FIELDS = fields();
  private static final Set<String> VALUES = values();

  private final PolicyLanguage language;
  private final String text;
  private final List<Token> tokens = new ArrayList<>();
  private int position;

  private Highlighter(PolicyLanguage language, String text) {
    this.language = language;
    this.text = text;
  }

  /** The kinds of tokens. */
  public enum Kind {
    KEYWORD,
    /** A name or value of the policy interface, such as {@code hasQuorum} and {@code "SHED"}. */
    KNOWN,
    STRING,
    NUMBER,
    COMMENT
  }

  /** A token from its first character to the one after its last. Text between tokens is plain. */
  public record Token(int start, int end, Kind kind) {}

  /** The tokens in the order of the text, without overlaps. */
  public static List<Token> tokens(PolicyLanguage language, String text) {
    return new Highlighter(language, text).scan();
  }

  private static Set<String> fields() {
    Set<String> names = new TreeSet<>(Set.of("decide"));
    for (Class<?> contract : List.of(Health.class, RequestClass.class)) {
      for (RecordComponent component : contract.getRecordComponents()) {
        names.add(component.getName());
      }
    }
    return names;
  }

  private static Set<String> values() {
    Set<String> names = new TreeSet<>();
    Stream.of(
            Treatment.values(),
            RequestKind.values(),
            RequestPriority.values(),
            ServiceLevel.values())
        .flatMap(Stream::of)
        .forEach(value -> names.add(value.name()));
    return names;
  }

  private List<Token> scan() {
    while (position < text.length()) {
      char c = text.charAt(position);
      if (isComment()) {
        scanComment();
      } else if (c == '"' || c == '\'') {
        scanString(c);
      } else if (language == PolicyLanguage.LUA && c == '[' && longBracketLevel(position) >= 0) {
        add(Kind.STRING, longBracketEnd(position));
      } else if (isDigit(c)) {
        add(Kind.NUMBER, numberEnd());
      } else if (isWordStart(c)) {
        scanWord();
      } else {
        position++;
      }
    }
    return List.copyOf(tokens);
  }

  private void add(Kind kind, int end) {
    tokens.add(new Token(position, end, kind));
    position = end;
  }

  private boolean isComment() {
    return switch (language) {
      case LUA -> text.startsWith("--", position);
      case PYTHON -> text.charAt(position) == '#';
    };
  }

  private void scanComment() {
    boolean isLong = language == PolicyLanguage.LUA && longBracketLevel(position + 2) >= 0;
    add(Kind.COMMENT, isLong ? longBracketEnd(position + 2) : lineEnd(position));
  }

  private int lineEnd(int from) {
    int end = text.indexOf('\n', from);
    return end < 0 ? text.length() : end;
  }

  /**
   * The number of equals signs in an opening such as {@code [==[}; -1 if there is no such opening.
   */
  private int longBracketLevel(int from) {
    if (from >= text.length() || text.charAt(from) != '[') {
      return -1;
    }
    int i = from + 1;
    while (i < text.length() && text.charAt(i) == '=') {
      i++;
    }
    return i < text.length() && text.charAt(i) == '[' ? i - from - 1 : -1;
  }

  private int longBracketEnd(int from) {
    String close = "]" + "=".repeat(longBracketLevel(from)) + "]";
    int end = text.indexOf(close, from);
    return end < 0 ? text.length() : end + close.length();
  }

  private void scanString(char quote) {
    String three = String.valueOf(quote).repeat(3);
    if (language == PolicyLanguage.PYTHON && text.startsWith(three, position)) {
      int end = text.indexOf(three, position + 3);
      add(Kind.STRING, end < 0 ? text.length() : end + 3);
      return;
    }
    int end = position + 1;
    while (end < text.length() && text.charAt(end) != quote && text.charAt(end) != '\n') {
      end += text.charAt(end) == '\\' ? 2 : 1;
    }
    boolean closed = end < text.length() && text.charAt(end) == quote;
    end = Math.min(text.length(), closed ? end + 1 : end);
    boolean known = closed && VALUES.contains(text.substring(position + 1, end - 1));
    add(known ? Kind.KNOWN : Kind.STRING, end);
  }

  private int numberEnd() {
    int end = position;
    while (end < text.length() && (isWordPart(text.charAt(end)) || text.charAt(end) == '.')) {
      boolean exponent = "eE".indexOf(text.charAt(end)) >= 0 && !text.startsWith("0x", position);
      end++;
      if (exponent && end < text.length() && "+-".indexOf(text.charAt(end)) >= 0) {
        end++;
      }
    }
    return end;
  }

  private void scanWord() {
    int end = position;
    while (end < text.length() && isWordPart(text.charAt(end))) {
      end++;
    }
    String word = text.substring(position, end);
    Set<String> keywords =
        switch (language) {
          case LUA -> LUA;
          case PYTHON -> PYTHON;
        };
    boolean member = position > 0 && text.charAt(position - 1) == '.';
    if (keywords.contains(word)) {
      add(Kind.KEYWORD, end);
    } else if (FIELDS.contains(word) && (member || word.equals("decide"))) {
      add(Kind.KNOWN, end);
    } else {
      position = end;
    }
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isWordStart(char c) {
    return c == '_' || Character.isLetter(c);
  }

  private static boolean isWordPart(char c) {
    return c == '_' || Character.isLetterOrDigit(c);
  }
}
