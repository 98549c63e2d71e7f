package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.OpenFileRules;
import io.lifeboat.console.application.Released;
import io.lifeboat.console.application.training.instructor.CheckpointStore;
import io.lifeboat.console.application.training.instructor.ClusterCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Everything that version 34639ca has stored opens, whole. */
@Timeout(300)
@ExtendWith(OpenFileRules.class)
@Tag("integration")
@Tag("smoke")
class SecondReleaseFilesTest {
  private static final ClusterConfig THREE_NODES = ClusterConfig.defaults(1).withSize(3);

  @TempDir Path directory;

  @BeforeEach
  void unpack() throws IOException {
    Released.unpack("34639ca", directory);
  }

  @Test
  void raftDirectoryIsIntactAndKeepsItsKeys() {
    assertThat(output("scrub", file("data-raft-high"))).contains("3 nodes are intact (3 checked).");
    assertThat(sample(THREE_NODES.withTolerance(ToleranceLevel.HIGH), "data-raft-high"))
        .contains("raft-high-34639ca");
  }

  @Test
  void paxosDirectoryKeepsItsKeys() {
    assertThat(sample(THREE_NODES.withAlgorithm(Algorithm.PAXOS), "data-paxos"))
        .contains("paxos-34639ca");
  }

  @Test
  void paxosDirectoryIsScannedWithoutMarks() {
    assertThat(output("scrub", file("data-paxos")))
        .contains("n1: intact", "no acknowledgement mark", "3 nodes are intact (3 checked)");
  }

  @Test
  void backupIsRestored() {
    assertThat(output("backup", "verify", file("data-raft-high")))
        .contains("intact; 101 keys at index 646");

    String backup = file("data-raft-high/backups/20261226-110823-i646");
    output("restore", backup, "--data", file("new"), "--nodes", "3");

    assertThat(sample(THREE_NODES, "new")).contains("raft-high-34639ca");
  }

  @Test
  void checkpointIsRestored() throws IOException {
    CheckpointStore checkpoints =
        new CheckpointStore(directory.resolve("user/data/lifeboat/initial-conditions"));
    ClusterCheckpoint checkpoint = checkpoints.list().conditions().getFirst();

    checkpoints.restore(checkpoint, directory.resolve("restored"));

    assertThat(sample(checkpoint.config(1), "restored")).contains("checkpoint-34639ca");
  }

  @Test
  void recordingsAreCheckedAndScored() throws IOException {
    List<String> recordings = files("user/data/lifeboat/recordings");

    assertThat(recordings).hasSize(4).allSatisfy(recording -> output("check-history", recording));
    assertThat(output("score", recordings.getFirst())).containsPattern("Score +67 +of 70");
  }

  @Test
  void auditLogDrillAndScenarioAreAccepted() throws IOException {
    assertThat(output("audit", "verify", files("user/data/lifeboat/audit").getFirst()))
        .contains("d786825b9ff96f97");
    assertThat(output("drill", "check", file("user/data/lifeboat/drills/my-drill.drill.json")))
        .contains("70 points");
    output("run", "--check", file("sample.json"), "--hosts", file("hosts.json"));
  }

  /** Starts a cluster on this data, and reads the key that the released version wrote. */
  private String sample(ClusterConfig config, String data) {
    Queue<Fact> facts = new ConcurrentLinkedQueue<>();
    try (EmbeddedCluster cluster =
        new EmbeddedCluster(config.withDataDirectory(directory.resolve(data)))) {
      cluster.subscribe(record -> facts.add(record.fact()));
      cluster.start().toCompletableFuture().join();
      OperatorCommand read = new OperatorCommand.ClientRead("sample", null);
      Outcome answer =
          Awaitility.await()
              .atMost(Duration.ofMinutes(2))
              .until(
                  () -> cluster.submit(read).outcome().toCompletableFuture().join(),
                  Outcome.Ok.class::isInstance);
      assertThat(facts).noneMatch(Fact.NodeQuarantined.class::isInstance);
      return answer.detail();
    }
  }

  /** What a command prints; it must succeed. */
  private static String output(String... arguments) {
    CommandRun run = CommandRun.of(arguments);
    assertThat(run.code()).as(run.output()).isZero();
    return run.output();
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  private List<String> files(String folder) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve(folder))) {
      return files.map(Path::toString).sorted().toList();
    }
  }
}
