package io.lifeboat.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShortValueTest {
  @Test
  void keepsShortValuesAndRunLengthEncodesPadding() {
    assertThat(ShortValue.of("")).isEmpty();
    assertThat(ShortValue.of("a".repeat(40))).isEqualTo("a".repeat(40));
    assertThat(ShortValue.of("17" + ".".repeat(62))).isEqualTo("17.{62}");
    assertThat(ShortValue.of(".".repeat(62) + "71")).isEqualTo(".{62}71");
  }

  @Test
  void distinctLongValuesStayDistinct() {
    String text = "The quick brown fox jumps over the lazy dog and further on";
    List<String> values =
        List.of(text, text + ".", "t" + text.substring(1), text.replace("fox", "box"));
    assertThat(values.stream().map(ShortValue::of).distinct()).hasSize(4);
    assertThat(ShortValue.of(text)).isEqualTo(ShortValue.of(text + "")).hasSizeLessThan(41);
  }

  @Test
  void doesNotSplitSurrogatePair() {
    String value = "a" + "🚤b".repeat(30);
    String shown = ShortValue.of(value);
    assertThat(
            new String(
                shown.getBytes(java.nio.charset.StandardCharsets.UTF_8),
                java.nio.charset.StandardCharsets.UTF_8))
        .isEqualTo(shown);
  }
}
