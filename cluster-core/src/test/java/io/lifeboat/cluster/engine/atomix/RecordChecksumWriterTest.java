package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import io.lifeboat.cluster.storage.journal.FileCorruptor;
import io.lifeboat.cluster.storage.journal.NodeScanner;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The disk misdirects a record as soon as it is written, and the node is killed. */
@Timeout(120)
class RecordChecksumWriterTest {
  @TempDir Path directory;

  private final LeaderLog leader = new LeaderLog().fill(30);

  @Test
  void scanFindsRecordThatWasMisdirectedAtOnce() throws IOException {
    misdirectLastRecord();

    assertThat(findings()).extracting(Finding::index).containsExactly(30L);
  }

  @Test
  void scanFindsMisdirectedRecordThatWasNeverAcknowledged() throws IOException {
    misdirectLastRecord();
    try (AcknowledgedState acknowledged = AcknowledgedState.open(LoneFollower.NODE, directory)) {
      acknowledged.recordTruncation(29);
    }

    assertThat(findings()).extracting(Finding::index).containsExactly(30L);
  }

  @Test
  void nodeThatStartsWithoutScanDoesNotApplyIt() throws IOException {
    misdirectLastRecord();

    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(leader.append(30, 30));

      Awaitility.await().until(() -> !follower.reported(Fact.RecordWithheld.class).isEmpty());
      assertThat(follower.reported(Fact.RecordWithheld.class))
          .containsExactly(new Fact.RecordWithheld(LoneFollower.NODE, 30));
      assertThat(follower.report().appliedIndex()).isLessThan(30);
    }
  }

  @Test
  void nodeWithoutRecordGuardAppliesIt() throws IOException {
    misdirectLastRecord();

    try (LoneFollower follower = new LoneFollower(directory, SwitchName.RECORD_GUARD)) {
      follower.accept(leader.append(30, 30));
      follower.awaitApplied(30);

      assertThat(follower.get("k30")).isNull();
    }
  }

  @Test
  void replacedRecordsAreProtectedAtOnce() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(leader.request(0, 0, 30, 20));
      follower.accept(new LeaderLog().fill(22).elected(2).fill(27).request(22, 1, 27, 20));
    }
    assertThat(findings()).isEmpty();

    FileCorruptor.misdirectWrite(directory, 26, 27);

    assertThat(findings()).extracting(Finding::index).containsExactly(27L);
  }

  private void misdirectLastRecord() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(leader.request(0, 0, 30, 20));
      FileCorruptor.misdirectWrite(directory, 29, 30);
    }
  }

  private List<Finding> findings() throws IOException {
    return NodeScanner.scanBeforeStart(
            LoneFollower.NODE, directory, ScanOptions.forStoppedNode(), true)
        .findings();
  }
}
