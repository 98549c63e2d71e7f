package io.lifeboat.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.runtime.FactWatch;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("integration")
class UnfinishedRemovalTest {
  private static final NodeId N3 = NodeId.of(3);

  @Test
  void nextRunRetiresNodeWhoseRemovalWasCommitted(@TempDir Path folder) throws IOException {
    Path data = folder.resolve("data");
    Path kept = folder.resolve("kept");
    ClusterConfig config = ClusterConfig.defaults(29).withSize(3).withDataDirectory(data);
    try (EmbeddedCluster cluster = new EmbeddedCluster(config)) {
      start(cluster);
      carryOut(cluster, new OperatorCommand.StopNode(N3));
      copy(data.resolve("n3"), kept);
      carryOut(cluster, new OperatorCommand.RemoveNode(N3));
    }
    // A run that ends before it learns of the commit leaves the node's files and its name.
    Files.move(kept, data.resolve("n3"));
    try (DataDirectory directory = DataDirectory.open(data, 3)) {
      directory.storeMembers(config.nodes());
    }

    try (EmbeddedCluster cluster = new EmbeddedCluster(config)) {
      // At the fact, the node may still be closing its files.
      CompletableFuture<Outcome> added = new CompletableFuture<>();
      cluster.subscribe(record -> {
        if (record.fact().equals(new Fact.NodeRemoved(N3))) {
          Futures.forward(cluster.submit(new OperatorCommand.AddNode(N3)).outcome(), added);
        }
      });
      FactWatch facts = start(cluster);

      assertThat(added.join()).isInstanceOf(Outcome.Ok.class);
      assertThat(facts.all(Fact.NodeRemoved.class)).hasSize(1);
    }
  }

  private static FactWatch start(EmbeddedCluster cluster) {
    FactWatch facts = new FactWatch(cluster);
    cluster.start().toCompletableFuture().join();
    facts.awaitLeaderAfter(0);
    return facts;
  }

  private static void carryOut(EmbeddedCluster cluster, Command command) {
    assertThat(cluster.submit(command).outcome().toCompletableFuture().join())
        .as("%s", command)
        .isInstanceOf(Outcome.Ok.class);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
