package io.lifeboat.console.application.training.instructor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.OpenFileRules;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(OpenFileRules.class)
class CheckpointStoreTest {
  @TempDir Path directory;
  private Path data;
  private Path folder;
  private CheckpointStore checkpoints;

  @BeforeEach
  void make() throws IOException {
    data = directory.resolve("data");
    folder = directory.resolve("conditions");
    checkpoints = new CheckpointStore(folder);
    write("n1/n1-1.log", "entries of n1");
    write("n2/n2-1.log", "entries of n2");
    write("lifeboat-cluster.properties", "nodes=3");
    write("lifeboat.lock", "");
    write("history/run.jsonl", "{}");
  }

  private void write(String name, String text) throws IOException {
    Path file = data.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private static ClusterCheckpoint described(String takenAt) {
    return new ClusterCheckpoint(
        ClusterCheckpoint.VERSION,
        CheckpointStore.id(takenAt),
        "A night shift",
        takenAt,
        3,
        List.of(NodeId.of(1), NodeId.of(2)),
        4,
        900,
        700,
        150,
        true,
        256,
        ToleranceLevel.HIGH,
        WorkloadSettings.DEFAULT.withOperationsPerSecond(70),
        Map.of());
  }

  private ClusterCheckpoint take(String takenAt) throws IOException {
    return checkpoints.save(data, described(takenAt));
  }

  @Test
  void restoresIdenticalFilesAndConfiguration() throws IOException {
    ClusterCheckpoint taken = take("2026-11-23T17:02:00.123Z");
    assertThat(checkpoints.list().conditions()).containsExactly(taken);
    assertThat(taken.files())
        .containsOnlyKeys("lifeboat-cluster.properties", "n1/n1-1.log", "n2/n2-1.log");
    write("n1/n1-1.log", "other entries");

    Path back = Files.createDirectory(directory.resolve("back"));
    checkpoints.restore(taken, back);
    assertThat(back.resolve("n1/n1-1.log")).hasContent("entries of n1");
    assertThat(back.resolve("n2/n2-1.log")).hasContent("entries of n2");
    assertThat(back.resolve("lifeboat.lock")).doesNotExist();
    assertThat(taken.config(9).size()).isEqualTo(3);
    assertThat(taken.config(9).electionTimeoutMs()).isEqualTo(700);
    assertThat(taken.config(9).flushOnCommit()).isTrue();
    assertThat(taken.config(9).segmentKb()).isEqualTo(256);
    assertThat(taken.config(9).tolerance()).isEqualTo(ToleranceLevel.HIGH);
    assertThat(taken.config(9).workload().operationsPerSecond()).isEqualTo(70);
    assertThat(taken.stoppedNodes(List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3))))
        .containsExactly(NodeId.of(3));
  }

  @Test
  void rejectsCorruptCopyAndNamesFile() throws IOException {
    ClusterCheckpoint taken = take("2026-11-23T17:02:00Z");
    Path packed = folder.resolve(taken.id()).resolve("n2/n2-1.log.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      out.write("entries of n3".getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }
    Path back = Files.createDirectory(directory.resolve("back"));
    assertThatThrownBy(() -> checkpoints.restore(taken, back))
        .isInstanceOf(CheckpointStore.DamagedException.class)
        .hasMessageContaining("n2/n2-1.log")
        .hasMessageContaining("SHA-256");
  }

  @Test
  void rejectsOversizedTruncatedAndMissingFiles() throws IOException {
    ClusterCheckpoint taken = take("2026-11-23T17:02:00Z");
    Path packed = folder.resolve(taken.id()).resolve("n1/n1-1.log.gz");
    byte[] sound = Files.readAllBytes(packed);
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      out.write(new byte[1 << 20]);
    }
    refused(taken, "longer");
    Files.write(packed, java.util.Arrays.copyOf(sound, sound.length / 2));
    refused(taken, "n1/n1-1.log");
    Files.delete(packed);
    refused(taken, "missing");
  }

  private void refused(ClusterCheckpoint taken, String reason) throws IOException {
    Path back = Files.createTempDirectory(directory, "back");
    assertThatThrownBy(() -> checkpoints.restore(taken, back))
        .isInstanceOf(CheckpointStore.DamagedException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void rejectsPathTraversalInDescription() throws IOException {
    ClusterCheckpoint taken = take("2026-11-23T17:02:00Z");
    Path description = folder.resolve(taken.id()).resolve("condition.json");
    Files.writeString(
        description, Files.readString(description).replace("n1/n1-1.log", "../../n1-1.log"));
    ClusterCheckpoint read = checkpoints.list().conditions().getFirst();
    refused(read, "not a name below a data directory");
  }

  @Test
  void reportsAndPreservesUnreadableConditions() throws IOException {
    ClusterCheckpoint taken = take("2026-11-23T17:02:00Z");
    take("2026-11-23T18:00:00Z");
    Path description = folder.resolve(taken.id()).resolve("condition.json");
    String sound = Files.readString(description);
    for (String bad :
        List.of(
            sound.substring(0, sound.length() / 2),
            sound.replace("\"version\" : 1", "\"version\" : 2"),
            sound.replace("\"name\"", "\"nickname\""),
            sound.replace("\"id\" : \"c-", "\"id\" : \"d-"),
            sound.replace("2026-11-23T17:02:00Z", "yesterday"))) {
      Files.writeString(description, bad);
      assertThat(checkpoints.list().unreadable()).as(bad).containsExactly(taken.id());
      assertThat(checkpoints.list().conditions()).hasSize(1);
    }
    assertThat(description).exists();
  }

  @Test
  void listsNewestFirstAndDeletesIndividually() throws IOException {
    ClusterCheckpoint older = take("2026-11-23T17:02:00Z");
    ClusterCheckpoint newer = take("2026-11-24T17:02:00Z");
    assertThat(checkpoints.list().conditions()).containsExactly(newer, older);
    checkpoints.delete(newer);
    assertThat(checkpoints.list().conditions()).containsExactly(older);
    assertThat(folder.resolve(newer.id())).doesNotExist();
  }

  @Test
  void enforcesLimitAndRemovesUnfinishedCopies() throws IOException {
    Files.createDirectories(folder.resolve(".unfinished-c-1"));
    take("2026-11-23T17:00:00Z");
    assertThat(folder.resolve(".unfinished-c-1")).doesNotExist();
    for (int i = 1; i < CheckpointStore.MAX_CHECKPOINTS; i++) {
      take("2026-11-23T17:%02d:30Z".formatted(i));
    }
    assertThatThrownBy(() -> take("2026-11-23T19:00:00Z"))
        .isInstanceOf(CheckpointStore.FullException.class);
    assertThat(checkpoints.list().conditions()).hasSize(CheckpointStore.MAX_CHECKPOINTS);
  }
}
