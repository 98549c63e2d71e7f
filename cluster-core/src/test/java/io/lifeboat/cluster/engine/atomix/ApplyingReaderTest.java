package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.storage.journal.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ApplyingReaderTest {
  @TempDir Path directory;

  private final LeaderLog leader = new LeaderLog().fill(30);

  @Test
  void misdirectedRecordIsNotApplied() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(leader.request(0, 0, 30, 10));
      overwrite(20, record(15));

      follower.accept(leader.append(30, 30));

      follower.assertHasKeys(3, 19);
      Patience.until(() -> !follower.reported(Fact.RecordWithheld.class).isEmpty());
      assertThat(follower.reported(Fact.RecordWithheld.class))
          .containsExactly(new Fact.RecordWithheld(LoneFollower.NODE, 20));
      assertThat(follower.report().appliedIndex()).isEqualTo(19);
    }
  }

  @Test
  void bareEngineAppliesMisdirectedRecord() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory, SwitchName.RECORD_GUARD)) {
      follower.accept(leader.request(0, 0, 30, 10));
      overwrite(20, record(15));

      follower.accept(leader.append(30, 30));

      follower.assertHasKeys(21, 30);
      assertThat(follower.get("k20")).isNull();
    }
  }

  @Test
  void truncatingDamagedRecordBlocksVotingUntilLogRecovers() throws IOException {
    LeaderLog next = new LeaderLog().fill(25).elected(2).fill(35);
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(leader.request(0, 0, 30, 25));
      follower.awaitApplied(25);
      overwrite(20, ByteBuffer.allocate(16));

      assertThat(follower.send(next.append(25, 35)).lastLogIndex()).isEqualTo(19);
      assertThat(follower.grantsVote("n3", 3, 22, 1)).isFalse();

      follower.accept(next.elected(4).append(19, 36));
      follower.assertHasKeys(27, 35);
      assertThat(follower.votesFor(5, 36, 4)).isTrue();
    }
  }

  @Test
  void damagedRecordThatBlocksAppendsIsReported() throws IOException {
    LeaderLog next = new LeaderLog().fill(25).elected(2).fill(35);
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(leader.request(0, 0, 30, 25));
      follower.awaitApplied(25);
      overwrite(20, ByteBuffer.allocate(16));

      assertThat(follower.send(next.append(29, 35)).succeeded()).isFalse();

      assertThat(follower.reported(Fact.RecordWithheld.class))
          .containsExactly(new Fact.RecordWithheld(LoneFollower.NODE, 20));
    }
  }

  private ByteBuffer record(long index) throws IOException {
    try (FileChannel file = FileChannel.open(segment().file())) {
      ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(offset(index + 1) - offset(index)));
      file.read(bytes, offset(index));
      return bytes.flip();
    }
  }

  private void overwrite(long index, ByteBuffer bytes) throws IOException {
    try (FileChannel file = FileChannel.open(segment().file(), StandardOpenOption.WRITE)) {
      file.write(bytes, offset(index));
    }
  }

  private long offset(long index) throws IOException {
    return SegmentFile.range(segment(), index, index, 0).from();
  }

  private SegmentFile.Name segment() throws IOException {
    return SegmentFile.list(directory).getFirst();
  }
}
