package io.lifeboat.console.application.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutputKindTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          JSON_REPORT | {"scenario": "leader-loss", "seed": 3}            | true
          JSON_REPORT | {"runs": [{"name": "inside"}]}                     | true
          JSON_REPORT | {"name": "mine", "checks": []}                     | false
          JSON_REPORT | {"durationMs": 100, "checks": [], "name": "mine"}  | false
          JSON_REPORT | {"lifeboatHistory":1,"startedAt":null}             | false
          JSON_REPORT | Dear Sir or Madam                                  | false
          RECORDING   | {"lifeboatHistory":1,"startedAt":null}             | true
          RECORDING   | {"startedAt": null, "lifeboatHistory": 1}          | true
          RECORDING   | {"scenario": "leader-loss"}                        | false
          HTML_REPORT | <!DOCTYPE html><p>My own page                      | false
          HTML_REPORT | <!DOCTYPE html><meta content="default-src 'none'; style-src 'unsafe-inline'"> | true
          JSON_REPORT | {"steps": [], "durationMs": 100}                   | false
          JSON_REPORT | {"at": "2026-04-01T12:00:00Z", "drill": "mine"}    | false
          HTML_REPORT | return function(request) end                       | false
          CSV_REPORT  | "at_ms","kind","nodes"                             | true
          CSV_REPORT  | name,salary                                        | false
          """)
  void overwritesOnlyFilesOfSameKind(OutputKind kind, String content, boolean replaced)
      throws IOException {
    Path file = Files.writeString(folder.resolve("a"), content);
    assertThat(kind.canOverwrite(file)).isEqualTo(replaced);

    Files.writeString(file, "\uFEFF" + content);
    assertThat(kind.canOverwrite(file)).isEqualTo(replaced);
  }

  @Test
  void anyKindMayOverwriteEmptyOrMissingFile() throws IOException {
    for (OutputKind kind : OutputKind.values()) {
      assertThat(kind.canOverwrite(folder.resolve("none"))).isTrue();
      assertThat(kind.canOverwrite(Files.writeString(folder.resolve("empty"), ""))).isTrue();
    }
  }

  @Test
  void detectsSameFileUnderDifferentPaths() throws IOException {
    Path file = Files.writeString(folder.resolve("a"), "");
    Path inner = Files.createDirectory(folder.resolve("inner"));

    assertThat(OutputKind.isSameFile(file, inner.resolve("..").resolve("a"))).isTrue();
    assertThat(OutputKind.isSameFile(inner.resolve("new"), folder.resolve("inner/./new"))).isTrue();
    assertThat(OutputKind.isSameFile(file, folder.resolve("b"))).isFalse();
  }
}
