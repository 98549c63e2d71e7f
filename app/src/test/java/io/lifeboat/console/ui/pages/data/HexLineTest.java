package io.lifeboat.console.ui.pages.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class HexLineTest {
  @Test
  void showsSixteenBytesPerLineWithCharacters() {
    List<HexLine> lines = HexLine.of("52616674".repeat(4) + "00ff", null);

    assertThat(lines).hasSize(2);
    assertThat(lines.get(0).cells()).hasSize(16);
    assertThat(lines.get(0).cells().getFirst()).isEqualTo(new HexLine.Cell("52", 'R', false));
    assertThat(lines.get(1).offset()).isEqualTo(16);
    assertThat(lines.get(1).cells())
        .containsExactly(new HexLine.Cell("00", '·', false), new HexLine.Cell("ff", '·', false));
  }

  @Test
  void flagsBytesThatDifferFromCopy() {
    List<HexLine> lines = HexLine.of("00112233", "00112a33");

    assertThat(HexLine.countCorruptedBytes(lines)).isEqualTo(1);
    assertThat(lines.getFirst().cells().get(2).wrong()).isTrue();
  }

  @Test
  void flagsBytesMissingFromCopy() {
    assertThat(HexLine.countCorruptedBytes(HexLine.of("001122", "00"))).isEqualTo(2);
  }
}
