package io.lifeboat.cluster.recovery.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.storage.journal.FileCorruptor;
import io.lifeboat.cluster.storage.journal.RecordAccess;
import io.lifeboat.cluster.storage.journal.RecordLocations;
import io.lifeboat.cluster.storage.journal.TestJournal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerLogTest {
  private static final long COMMITTED = 30;

  @TempDir Path running;
  @TempDir Path down;

  @BeforeEach
  void writeEqualLogs() {
    TestJournal.write(running);
    TestJournal.write(down);
  }

  private List<ByteBuffer> copiesAt(long index) {
    return PeerLog.committedCopies(
        List.of(
            new PeerLog(running, COMMITTED),
            new PeerLog(down, 0),
            new PeerLog(down.resolve("wiped"), 0)),
        index);
  }

  @Test
  void countsRecordsThatOneHolderKnowsToBeCommitted() {
    assertThat(copiesAt(COMMITTED)).hasSize(2);
    assertThat(copiesAt(COMMITTED + 1)).isEmpty();
  }

  @Test
  void countsIntactRecordsAroundDamagedLength() throws IOException {
    RecordLocations.Location damaged = RecordLocations.of(down).get(9);
    FileCorruptor.overwrite(damaged.file(), damaged.index(), damaged.offset(), new byte[] {1});

    assertThat(copiesAt(damaged.index() - 1)).hasSize(2);
    assertThat(copiesAt(damaged.index())).hasSize(1);
    assertThat(copiesAt(COMMITTED)).hasSize(2);
  }

  @Test
  void ignoresAnotherEntryWithValidChecksum() throws IOException {
    FileCorruptor.misdirectWrite(down, 5, 10);

    assertThat(RecordAccess.readContent(down, 10)).isNotNull();
    assertThat(copiesAt(10)).containsExactly(RecordAccess.readContent(running, 10));
  }
}
