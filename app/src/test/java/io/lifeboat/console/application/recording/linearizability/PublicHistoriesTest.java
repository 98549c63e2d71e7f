package io.lifeboat.console.application.recording.linearizability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.checker.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test data of Porcupine and Knossos, which is no part of this project. */
class PublicHistoriesTest {
  private static final Path FOLDER = Path.of("../../shared/histories");

  @BeforeEach
  void needsFolder() {
    assumeTrue(Files.isDirectory(FOLDER), "there is no folder ../shared/histories");
  }

  @Test
  void agreesWithPorcupineInLenientAndStrictCasModes() throws Exception {
    List<String> lines = Files.readAllLines(FOLDER.resolve("expected.tsv"));
    assertThat(lines).isNotEmpty();
    for (String line : lines) {
      Path file = FOLDER.resolve(line.substring(0, line.indexOf('\t')));
      Verdict expected = line.endsWith("\tlinearizable") ? Verdict.HOLDS : Verdict.BROKEN;
      assertThat(verdict(file, new HistoryOptions(null, false))).as(line).isEqualTo(expected);
      assertThat(verdict(file, new HistoryOptions(null, true))).as(line).isEqualTo(expected);
    }
  }

  @Test
  void agreesWithKnossos() throws Exception {
    try (Stream<Path> listed = Files.list(FOLDER.resolve("knossos"))) {
      List<Path> files = listed.toList();
      assertThat(files).isNotEmpty();
      for (Path file : files) {
        assertThat(verdict(file, new HistoryOptions(null, false)))
            .as("%s", file)
            .isEqualTo(file.toString().contains("good-") ? Verdict.HOLDS : Verdict.BROKEN);
      }
    }
  }

  private static Verdict verdict(Path file, HistoryOptions options)
      throws IOException, HistoryFormatException {
    return CheckedHistory.of("", HistoryFile.read(file, options)).result().verdict();
  }
}
