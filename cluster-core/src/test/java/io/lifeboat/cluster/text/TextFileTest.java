package io.lifeboat.cluster.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextFileTest {
  private static final String MARK = "\uFEFF";
  private static final String TEXT = "{\"en\": \"é\",\r\n \"zh\": \"一个跟随者\"}\n";

  @TempDir Path folder;

  @Test
  void readsSameTextRegardlessOfEditorFormat() throws IOException {
    assertThat(TextFile.decode(TEXT.getBytes(StandardCharsets.UTF_8))).isEqualTo(TEXT);
    assertThat(TextFile.decode((MARK + TEXT).getBytes(StandardCharsets.UTF_8))).isEqualTo(TEXT);
    assertThat(TextFile.decode((MARK + TEXT).getBytes(StandardCharsets.UTF_16LE))).isEqualTo(TEXT);
    assertThat(TextFile.decode((MARK + TEXT).getBytes(StandardCharsets.UTF_16BE))).isEqualTo(TEXT);
    assertThat(TextFile.decode(new byte[0])).isEmpty();
  }

  @Test
  void rejectsOtherEncodingWithLocationAndHint() {
    NotTextException chinese = refusal(TEXT.getBytes(Charset.forName("GB18030")));
    assertThat(chinese).hasMessage("1:9: expected text in UTF-8; save the file as UTF-8");

    NotTextException later = refusal("a\nbcé".getBytes(StandardCharsets.ISO_8859_1));
    assertThat(later.line()).isEqualTo(2);
    assertThat(later.column()).isEqualTo(3);

    assertThat(refusal(TEXT.getBytes(StandardCharsets.UTF_16LE)).column()).isEqualTo(2);
    assertThat(refusal((MARK + TEXT).getBytes(Charset.forName("UTF-32LE"))).line()).isEqualTo(1);
  }

  private static NotTextException refusal(byte[] bytes) {
    return catchThrowableOfType(NotTextException.class, () -> TextFile.decode(bytes));
  }

  @Test
  void rejectsOversizedFileWithoutReadingToEnd() throws IOException {
    Path file = Files.writeString(folder.resolve("long"), "x".repeat(1025));

    assertThat(TextFile.read(file, 1025)).hasSize(1025);
    assertThatThrownBy(() -> TextFile.read(file, 1024))
        .isInstanceOf(TextTooLongException.class)
        .hasMessage("expected at most 1 KiB");
  }

  @Test
  void putAsideNeverOverwritesExistingFile() throws IOException {
    Path file = folder.resolve("a.json");
    for (String text : new String[] {"first", "second"}) {
      Files.writeString(file, text);
      RejectedFile.moveAside(file);
    }

    assertThat(file).doesNotExist();
    assertThat(folder.resolve("a.json.refused")).hasContent("first");
    assertThat(folder.resolve("a.json.refused-2")).hasContent("second");
  }
}
