package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import java.nio.charset.StandardCharsets;

/** Rules for sources of every language, applied before a parser reads them. */
final class SourceRules {
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  /**
   * The longest word of letters and digits. Parsers are slow with numbers of thousands of digits.
   */
  private static final int MAX_WORD = 64;

  private SourceRules() {}

  /** Throws for the first rule that the source breaks. */
  static void check(PolicySource source) throws PolicyFaultException {
    String text = source.text();
    if (text.length() > PolicySource.MAX_BYTES || utf8Length(text) > PolicySource.MAX_BYTES) {
      throw rejection(source, 0, 0, "longer than " + PolicySource.MAX_BYTES + " bytes");
    }
    int line = 1;
    int lineStart = 0;
    int word = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      word = c == '_' || Character.isLetterOrDigit(c) ? word + 1 : 0;
      if (c == '\n') {
        line++;
        lineStart = i + 1;
      } else if (c == BYTE_ORDER_MARK || (Character.isISOControl(c) && c != '\t' && c != '\r')) {
        int column = text.codePointCount(lineStart, i) + 1;
        throw rejection(
            source, line, column, String.format("character U+%04X is not allowed", (int) c));
      } else if (c < 0x80 && word > MAX_WORD) {
        int column = text.codePointCount(lineStart, i - word + 1) + 1;
        throw rejection(
            source, line, column, "a word or number of more than " + MAX_WORD + " characters");
      }
    }
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw rejection(source, 0, 0, "half a character: the text is no UTF-8");
    }
  }

  private static int utf8Length(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private static PolicyFaultException rejection(
      PolicySource source, int line, int column, String reason) {
    return new PolicyFaultException(
        PolicyFault.of(source, line, PolicyFault.Kind.REJECTED, reason), column, null);
  }
}
