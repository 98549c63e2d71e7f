package io.lifeboat.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class LiteralTest {
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789";

  @Test
  void comparesExactlyLiteralBytesAtAnyLength() {
    for (int length = 1; length <= LETTERS.length(); length++) {
      String text = LETTERS.substring(0, length);
      Literal literal = new Literal(text);
      for (String after : new String[] {"", "-", "--------"}) {
        byte[] line = ("-" + text + after).getBytes(StandardCharsets.US_ASCII);
        assertThat(literal.isAt(line, 1, length)).as("%s beyond the end", text).isFalse();
        for (int changed = 0; changed < line.length; changed++) {
          byte[] other = line.clone();
          other[changed] ^= (byte) 0x80;
          assertThat(literal.isAt(other, 1, line.length))
              .as("%s with byte %d changed", text, changed)
              .isEqualTo(changed == 0 || changed > length);
        }
      }
    }
  }
}
