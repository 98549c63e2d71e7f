package io.lifeboat.console.application.training.instructor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.OpenFileRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@ExtendWith(OpenFileRules.class)
@Tag("integration")
class CheckpointSaverTest {
  @Test
  void savesRunningClusterFilesAndRestartsCluster(@TempDir Path folder) throws Exception {
    Path data = folder.resolve("data");
    CheckpointStore checkpoints = new CheckpointStore(folder.resolve("checkpoints"));
    try (EmbeddedCluster cluster =
        new EmbeddedCluster(ClusterConfig.defaults(7).withSize(3).withDataDirectory(data))) {
      cluster.start().toCompletableFuture().get();
      await()
          .until(() ->
              cluster.report().nodes().stream().anyMatch(node -> node.role() == Role.LEADER)
                  && CheckpointSaver.refusalReason(cluster.report(), 0) == null);

      ClusterReport before = cluster.report();
      CheckpointSaver.SaveResult taken =
          new CheckpointSaver(cluster, data, checkpoints, InstantSource.system()).save("before");

      assertThat(taken.notRestarted()).isNull();
      assertThat(CheckpointSaver.hasRecovered(before, cluster.report())).isTrue();
      await()
          .until(() ->
              cluster.report().nodes().stream()
                  .allMatch(node -> node.status() == NodeStatus.RUNNING));
      checkpoints.restore(taken.checkpoint(), Files.createDirectory(folder.resolve("restored")));
      assertThat(folder.resolve("restored/n1/n1-1.log")).isNotEmptyFile();
      checkpoints.delete(taken.checkpoint());
      assertThat(checkpoints.list().conditions()).isEmpty();
    }
  }

  @Test
  void clusterHasNotRecoveredWhileNodeIsMissingOrBehind() {
    NodeId leader = NodeId.of(1);
    ClusterReport before = withFollower(NodeStatus.RUNNING, leader, 9);

    assertThat(CheckpointSaver.hasRecovered(before, before)).isTrue();
    assertThat(
            List.of(
                withFollower(NodeStatus.STOPPED, leader, 9),
                withFollower(NodeStatus.RUNNING, null, 9),
                withFollower(NodeStatus.RUNNING, leader, 8)))
        .noneMatch(now -> CheckpointSaver.hasRecovered(before, now));
  }

  private static ClusterReport withFollower(NodeStatus status, NodeId leader, long commit) {
    return new ClusterReport(
        List.of(
            new NodeReport(NodeId.of(1), NodeStatus.RUNNING, Role.LEADER, 2, NodeId.of(1), 9, 9, 9),
            new NodeReport(NodeId.of(2), status, Role.FOLLOWER, 2, leader, commit, commit, 9)),
        Set.of(),
        Set.of(),
        false,
        WorkloadSettings.DEFAULT);
  }

  @Test
  void paxosClusterRecovers(@TempDir Path folder) throws Exception {
    Path data = folder.resolve("data");
    try (EmbeddedCluster cluster =
        new EmbeddedCluster(
            ClusterConfig.defaults(7)
                .withAlgorithm(Algorithm.PAXOS)
                .withSize(3)
                .withDataDirectory(data))) {
      cluster.start().toCompletableFuture().get();
      await()
          .until(() ->
              cluster.report().nodes().stream()
                  .allMatch(node -> node.leader() != null && node.commitIndex() > 0));
      ClusterReport before = cluster.report();

      new CheckpointSaver(
              cluster,
              data,
              new CheckpointStore(folder.resolve("checkpoints")),
              InstantSource.system())
          .save("before");

      assertThat(CheckpointSaver.hasRecovered(before, cluster.report())).isTrue();
    }
  }
}
