package io.lifeboat.console.ui.kit.theme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StyleSheetReloaderTest {
  @TempDir Path folder;

  @Test
  void reloadsSavedSheetUnderNewUrl() throws IOException {
    Path sheet = Files.writeString(folder.resolve("light.css"), ".a {}");
    Files.setLastModifiedTime(sheet, FileTime.fromMillis(1_000));
    String before = StyleSheetReloader.sheet(folder.toString(), "light");
    Files.writeString(sheet, ".b {}");
    Files.setLastModifiedTime(sheet, FileTime.fromMillis(2_000));
    String after = StyleSheetReloader.sheet(folder.toString(), "light");

    assertThat(after).isNotEqualTo(before);
    try (var in = URI.create(after).toURL().openStream()) {
      assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo(".b {}");
    }
  }
}
