package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import io.lifeboat.cluster.fact.Fact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SavedSnapshotsTest {
  private static final Fact FOUND = new Fact.SnapshotsChecked(true);
  private static final Fact MISSING = new Fact.SnapshotsChecked(false);

  @TempDir Path folder;

  private final List<Fact> facts = new ArrayList<>();
  private SavedSnapshots saved;

  @BeforeEach
  void create() {
    saved = new SavedSnapshots(folder.resolve("data"), folder.resolve("working"), facts::add);
  }

  private static byte[] snapshot() {
    byte[] database = new byte[8_192];
    return Bytes.concat(database, Hashing.sha256().hashBytes(database).asBytes());
  }

  private Path save(String name, byte[] bytes) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    saved.onSent();
    return Files.write(file, bytes);
  }

  private List<Fact> check() {
    saved.check();
    return facts;
  }

  @ParameterizedTest
  @CsvSource({"data/a.db, true", "data/backups/a, true", "working/a.db, true", "other/a.db, false"})
  void snapshotIsFoundInTheUsualPlaces(String name, boolean isFound) throws IOException {
    save(name, snapshot());

    assertThat(check()).containsExactly(new Fact.SnapshotsChecked(isFound));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 32, 100, 4_128, 8_192})
  void truncatedSnapshotNoLongerCounts(int bytes) throws IOException {
    Path file = save("data/a.db", snapshot());
    check();
    Files.write(file, Arrays.copyOf(snapshot(), bytes));

    assertThat(check()).containsExactly(FOUND, MISSING);
  }

  @Test
  void damagedSnapshotAndOneOfAnEarlierRunDoNotCount() throws IOException {
    byte[] damaged = snapshot();
    damaged[5_000] = 1;
    save("data/a.db", damaged);
    Files.setLastModifiedTime(save("working/old.db", snapshot()), FileTime.fromMillis(1_000));

    assertThat(check()).containsExactly(MISSING);
  }

  @Test
  void eachSnapshotThatIsSentGetsOneVerdict() throws IOException {
    assertThat(check()).isEmpty();
    for (int round = 0; round < 2; round++) {
      Files.delete(save("data/a.db", snapshot()));
      check();
    }

    assertThat(check()).containsExactly(MISSING, MISSING);
  }
}
