package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final MemberFlags.Start PLAIN = new MemberFlags.Start(Map.of());
  private static final MemberFlags.Start FORCED =
      new MemberFlags.Start(Map.of("force-new-cluster", "true"));

  private final History history = new History();
  @TempDir Path root;

  private Optional<HistoryOrigin> start(
      NodeId node, String folder, MemberFlags.Start flags, NodeId... running) throws IOException {
    Optional<HistoryOrigin> origin =
        history.admit(node, root.resolve(folder), flags, List.of(running));
    create(folder + "/member/wal/0.wal");
    history.markStarted(node, root.resolve(folder));
    return origin;
  }

  private void create(String file) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), "");
  }

  private void restore(String folder) throws IOException {
    create(folder + "/member/wal/0.wal");
    create(folder + "/member/snap/1.snap");
  }

  @BeforeEach
  void startTwoMembers() throws IOException {
    assertThat(start(N1, "n1", PLAIN)).isEmpty();
    assertThat(start(N2, "n2", PLAIN, N1)).isEmpty();
  }

  @Test
  void restartOfAllMembersContinuesHistory() throws IOException {
    assertThat(start(N2, "n2", PLAIN)).isEmpty();
    assertThat(start(N1, "n1", PLAIN, N2)).isEmpty();
  }

  @Test
  void restoredMembersShareOneNewHistory() throws IOException {
    restore("n1-a");
    restore("n2-a");

    assertThatThrownBy(() -> start(N1, "n1-a", PLAIN, N2))
        .hasMessageContaining("different cluster than n2");
    assertThat(start(N1, "n1-a", PLAIN)).contains(HistoryOrigin.SNAPSHOT);
    assertThat(start(N2, "n2-a", PLAIN, N1)).isEmpty();

    restore("n1-b");
    assertThat(start(N1, "n1-b", PLAIN)).contains(HistoryOrigin.SNAPSHOT);
  }

  @Test
  void oldMemberCannotReturnNextToForcedCluster() throws IOException {
    assertThat(start(N1, "n1", FORCED)).contains(HistoryOrigin.SURVIVOR);

    assertThatThrownBy(() -> start(N2, "n2", PLAIN, N1)).hasMessageContaining("different cluster");
    assertThat(start(N2, "n2", PLAIN)).contains(HistoryOrigin.EARLIER_FILES);
  }

  @Test
  void wipedMemberStartsEmptyClusterOnlyWhenAlone() throws IOException {
    assertThat(start(N2, "n2-a", PLAIN, N1)).isEmpty();
    assertThat(start(N1, "n1-a", PLAIN)).contains(HistoryOrigin.NOTHING);
  }
}
