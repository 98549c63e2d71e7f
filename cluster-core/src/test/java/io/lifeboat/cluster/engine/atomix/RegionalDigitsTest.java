package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.storage.journal.SegmentFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Directories whose segments an earlier version named with the digits of the region. */
@Timeout(300)
@Tag("integration")
class RegionalDigitsTest {
  private static final int ENTRIES = 4_000;

  @TempDir Path directory;
  private final Locale original = Locale.getDefault(Locale.Category.FORMAT);

  @AfterEach
  void restoreLocale() {
    Locale.setDefault(Locale.Category.FORMAT, original);
  }

  @ParameterizedTest
  @CsvSource({
    "ar-EG, ar-EG",
    "fa-IR, en-US",
    "th-TH-x-lvariant-TH, th-TH-x-lvariant-TH",
    "bn-BD, fa-IR"
  })
  void opensWholeLog(String writtenIn, String openedIn) throws IOException {
    LeaderLog leader = new LeaderLog().fill(ENTRIES);
    try (LoneFollower node = new LoneFollower(directory)) {
      node.accept(leader.append(0, ENTRIES));
    }
    List<SegmentFile.Name> segments = SegmentFile.list(directory);
    assertThat(segments).hasSizeGreaterThan(1);
    for (int id = 1; id <= segments.size(); id++) {
      String name = String.format(Locale.forLanguageTag(writtenIn), "n2-%d.log", id);
      assertThat(name).doesNotContain("-" + id);
      // Only a URI can name such a file under LANG=C.
      URI regional = URI.create(URI.create(directory.toUri() + name).toASCIIString());
      Files.move(segments.get(id - 1).file(), Path.of(regional));
    }
    Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag(openedIn));

    ScanResult scan = new AtomixFiles().scanFolder(directory, ScanOptions.forStoppedNode(), false);
    assertThat(scan.findings()).isEmpty();
    assertThat(scan.lastIndex()).isEqualTo(ENTRIES);

    Files.createFile(directory.resolve("n2-1.log")); // left by a start with other settings
    try (LoneFollower node = new LoneFollower(directory)) {
      node.assertHasKeys(3, ENTRIES);
    }
    assertThat(SegmentFile.list(directory)).isEqualTo(segments);
  }
}
