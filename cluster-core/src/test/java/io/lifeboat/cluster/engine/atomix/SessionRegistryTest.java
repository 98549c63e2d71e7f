package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Longs;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import io.lifeboat.cluster.storage.journal.SnapshotImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class SessionRegistryTest {
  /** Counting up to this index would take years. */
  private static final long INDEX = 1L << 56;

  @TempDir Path root;

  @Test
  void loadingSnapshotDoesNotIterateOverCoveredEntries() throws IOException {
    SnapshotImage young =
        LoneFollower.snapshotOf(new LeaderLog().fill(300), 300, root.resolve("leader"));
    byte[] content = young.content().clone();
    int serviceIndexAt = Bytes.indexOf(content, Longs.toByteArray(young.index()));
    ByteBuffer.wrap(content).putLong(serviceIndexAt, INDEX);
    SnapshotImage old = SnapshotImage.of(INDEX, 1, young.timeMs(), content);

    try (LoneFollower follower = new LoneFollower(root.resolve("follower"))) {
      assertThat(follower.installs(LoneFollower.parts(old, 1))).isTrue();
      follower.accept(
          new AppendRequest(
              1, "n1", INDEX, 0, List.of(new InitializeEntry(1, old.timeMs())), INDEX + 1));

      follower.awaitApplied(INDEX + 1);
      assertThat(follower.get("k300")).isEqualTo(LeaderLog.value(300));
    }
  }
}
