package io.lifeboat.cluster.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AcknowledgedStateTest {
  private static final NodeId N1 = NodeId.of(1);

  @TempDir Path node;

  @Test
  void latestStateSurvivesRestart() throws IOException {
    assertThat(AcknowledgedState.read(N1, node)).isEmpty();
    AcknowledgedState acknowledged = AcknowledgedState.open(N1, node);
    acknowledged.recordTermAndVote(3, NodeId.of(2));
    acknowledged.recordAppended(7);
    acknowledged.recordAcknowledged(9, 9);
    acknowledged.recordAcknowledged(4, 9);
    assertThat(AcknowledgedState.read(N1, node))
        .contains(new AcknowledgedState.State(9, 3L, NodeId.of(2)));
    acknowledged.recordTruncation(5);
    assertThat(acknowledged.state().acknowledged())
        .as("a new leader took the rest away")
        .isEqualTo(5);
    acknowledged.recordAcknowledged(8, 6);
    assertThat(acknowledged.state().acknowledged()).as("no further than the log").isEqualTo(6);
    acknowledged.close();
    acknowledged.recordAppended(100);
    assertThat(AcknowledgedState.read(N1, node))
        .contains(new AcknowledgedState.State(6, 3L, NodeId.of(2)));
    assertThat(AcknowledgedState.open(N1, node).state())
        .isEqualTo(new AcknowledgedState.State(6, 3L, NodeId.of(2)));
  }

  @Test
  void toleratesTornWriteButRejectsTwoDamagedCopies() throws IOException {
    AcknowledgedState acknowledged = AcknowledgedState.open(N1, node);
    acknowledged.recordAppended(1);
    acknowledged.recordAppended(2);
    Path file = node.resolve("n1.mark");
    byte[] written = Files.readAllBytes(file);
    int newest = 0; // the second of two writes is in the first place
    for (int bit = 0; bit < 36 * Byte.SIZE; bit++) {
      byte[] torn = written.clone();
      torn[newest + bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      Files.write(file, torn);
      assertThat(AcknowledgedState.read(N1, node).orElseThrow().acknowledged()).isEqualTo(1);
    }
    written[newest] ^= 1;
    written[64] ^= 1;
    Files.write(file, written);
    assertThatThrownBy(() -> AcknowledgedState.read(N1, node))
        .isInstanceOf(AcknowledgedState.MarkDamagedException.class);
  }
}
