package io.lifeboat.console.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AsciiFallbackWriterTest {
  private static final Path MESSAGES =
      Path.of("../assets/src/main/resources/io/lifeboat/assets/messages");

  @Test
  void replacesOnlyUnencodableCharacters() throws IOException {
    String text = "“é” ✗ ├─┤ → 🚤";
    assertThat(printed(text, "UTF-8")).isEqualTo(text);
    assertThat(printed(text, "IBM437")).isEqualTo("\"é\" x ├─┤ -> ?");
    assertThat(printed(text, "windows-1252")).isEqualTo("“é” x |-| -> ?");
  }

  @ParameterizedTest
  @ValueSource(strings = {"IBM437", "windows-1252", "GBK"})
  void everyEnglishMessageSymbolIsPrintable(String encoding) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(MESSAGES, "*[!N].properties")) {
      for (Path file : files) {
        String symbols = Files.readString(file).replaceAll("[\\p{ASCII}\\p{IsHan}]", "");
        assertThat(printed(symbols, encoding)).as("%s: %s", file, symbols).doesNotContain("?");
      }
    }
  }

  private static String printed(String text, String encoding) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Writer out = new AsciiFallbackWriter(bytes, Charset.forName(encoding))) {
      out.write(text);
    }
    return bytes.toString(Charset.forName(encoding));
  }
}
