package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstConfigurationTest {
  @Test
  void isSetOnlyOnRaftThread(@TempDir Path data) throws IOException {
    Path stored = data.resolve("n1/n1.conf");
    try (GatedCluster cluster =
        new GatedCluster(ClusterConfig.defaults(7).withSize(1), data, () -> true)) {
      AtomixNode node = cluster.open(NodeId.of(1));
      byte[] none = Files.readAllBytes(stored);

      node.freeze();
      node.join(cluster.nodes(), null);
      byte[] whileFrozen = Files.readAllBytes(stored);
      node.unfreeze();
      cluster.awaitLeader();

      assertThat(whileFrozen).isEqualTo(none);
      assertThat(Files.readAllBytes(stored)).isNotEqualTo(none);
    }
  }
}
