package io.lifeboat.console.ui.pages.degradation.policy;

import io.lifeboat.console.application.policy.Draft;
import io.lifeboat.console.application.policy.Highlighter;
import io.lifeboat.console.application.policy.Highlighter.Token;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.fxmisc.richtext.model.StyleSpans;
import org.fxmisc.richtext.model.StyleSpansBuilder;

/** Computes the style classes for syntax highlighting and error lines. */
final class CodeStyles {
  static final String FAULT = "code-fault";

  /** Longer texts are not valid policies, and highlighting them would slow typing down. */
  private static final int MAX_CHARACTERS = 64 * 1024;

  private CodeStyles() {}

  /**
   * Computes the styles of the whole text, which must not be empty.
   *
   * @param faulty the lines with an error, counted from 1; they are underlined from their first
   *     character
   */
  static StyleSpans<Collection<String>> of(Draft draft, Set<Integer> faulty) {
    String text = draft.text();
    List<Token> tokens =
        text.length() > MAX_CHARACTERS ? List.of() : Highlighter.tokens(draft.language(), text);
    StyleSpansBuilder<Collection<String>> spans = new StyleSpansBuilder<>();
    int at = 0;
    int token = 0;
    int line = 1;
    while (at < text.length()) {
      int lineEnd = text.indexOf('\n', at);
      lineEnd = lineEnd < 0 ? text.length() : lineEnd + 1;
      int underlineFrom = faulty.contains(line) ? skipIndentation(text, at, lineEnd) : lineEnd;
      while (at < lineEnd) {
        while (token < tokens.size() && tokens.get(token).end() <= at) {
          token++;
        }
        Token next = token < tokens.size() ? tokens.get(token) : null;
        boolean inside = next != null && next.start() <= at;
        int end = Math.min(lineEnd, next == null ? lineEnd : inside ? next.end() : next.start());
        if (at < underlineFrom) {
          end = Math.min(end, underlineFrom);
        }
        List<String> classes = new ArrayList<>();
        if (next != null && inside) {
          classes.add("code-" + next.kind().name().toLowerCase(Locale.ROOT));
        }
        if (at >= underlineFrom) {
          classes.add(FAULT);
        }
        spans.add(classes, end - at);
        at = end;
      }
      line++;
    }
    return spans.create();
  }

  private static int skipIndentation(String text, int from, int to) {
    int at = from;
    while (at < to && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    return at;
  }
}
