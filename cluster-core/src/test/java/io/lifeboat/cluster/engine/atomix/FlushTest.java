package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.process.Driven;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Asks the kernel whether pages of the log still wait for the disk when a node has answered. */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
@Tag("integration")
class FlushTest {
  @TempDir Path folder;

  @BeforeEach
  void needsDisk() throws IOException {
    assumeFalse(Files.getFileStore(folder).type().equals("tmpfs"), "memory is never flushed");
  }

  @Test
  void followerFlushesEntriesBeforeTheyAreCommitted() throws IOException {
    try (LoneFollower follower =
        new LoneFollower(folder, LoneFollower.CONFIG.withFlushOnCommit(true))) {
      follower.accept(new LeaderLog().fill(200).request(0, 0, 200, 0));
      assertThat(dirtyKib()).isZero();

      follower.accept(new LeaderLog().fill(10).elected(2).fill(20).request(10, 1, 20, 0));
      assertThat(dirtyKib()).as("entries that replace flushed ones").isZero();
    }
  }

  @Test
  void leaderFlushesBeforeItAnswersTheClient() throws IOException {
    try (Driven run =
        new Driven(
            Driven.three()
                .withSize(1)
                .withWorkload(WorkloadSettings.DEFAULT.withEnabled(false))
                .withDataDirectory(folder)
                .withFlushOnCommit(true))) {
      int clean = 0;
      for (int i = 0; i < 20; i++) {
        run.served();
        clean += dirtyKib() == 0 ? 1 : 0;
      }
      // A session's keep-alive may be on its way to the disk at that moment.
      assertThat(clean).isGreaterThan(15);
    }
  }

  @Test
  void flushWritesMarkToDisk() throws IOException {
    try (AcknowledgedState mark = AcknowledgedState.open(LoneFollower.NODE, folder)) {
      mark.beginTermChange();
      assertThat(dirtyKib(".mark")).isPositive();

      mark.flush();

      assertThat(dirtyKib(".mark")).isZero();
    }
  }

  private long dirtyKib() throws IOException {
    return dirtyKib(".log");
  }

  private long dirtyKib(String ending) throws IOException {
    String root = folder.toRealPath().toString();
    int segments = 0;
    long dirty = 0;
    boolean isSegment = false;
    for (String line : Files.readAllLines(Path.of("/proc/self/smaps"))) {
      if (line.matches("[0-9a-f]+-.*")) {
        isSegment = line.contains(root) && line.endsWith(ending);
        segments += isSegment ? 1 : 0;
      } else if (isSegment && line.matches("(Shared|Private)_Dirty:.*")) {
        dirty += Long.parseLong(line.replaceAll("\\D", ""));
      }
    }
    assertThat(segments).isPositive();
    return dirty;
  }
}
