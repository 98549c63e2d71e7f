package io.lifeboat.console.application.training.instructor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.OpenFileRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@ExtendWith(OpenFileRules.class)
class CheckpointSaverTest {
  @Test
  void savesRunningClusterFilesAndRestartsCluster(@TempDir Path folder) throws Exception {
    Path data = folder.resolve("data");
    CheckpointStore checkpoints = new CheckpointStore(folder.resolve("checkpoints"));
    try (EmbeddedCluster cluster =
        new EmbeddedCluster(ClusterConfig.defaults(7).withSize(3).withDataDirectory(data))) {
      cluster.start().toCompletableFuture().get();
      await()
          .until(
              () ->
                  cluster.report().nodes().stream().anyMatch(node -> node.role() == Role.LEADER)
                      && CheckpointSaver.refusalReason(cluster.report(), 0) == null);

      CheckpointSaver.SaveResult taken =
          new CheckpointSaver(cluster, data, checkpoints, InstantSource.system()).save("before");

      assertThat(taken.notRestarted()).isNull();
      await()
          .until(
              () ->
                  cluster.report().nodes().stream()
                      .allMatch(node -> node.status() == NodeStatus.RUNNING));
      checkpoints.restore(taken.condition(), Files.createDirectory(folder.resolve("restored")));
      assertThat(folder.resolve("restored/n1/n1-1.log")).isNotEmptyFile();
      checkpoints.delete(taken.condition());
      assertThat(checkpoints.list().conditions()).isEmpty();
    }
  }
}
