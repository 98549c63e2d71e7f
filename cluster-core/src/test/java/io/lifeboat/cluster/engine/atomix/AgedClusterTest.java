package io.lifeboat.cluster.engine.atomix;

import static io.lifeboat.cluster.engine.atomix.Patience.awaitValue;
import static io.lifeboat.cluster.engine.atomix.Patience.eventually;
import static io.lifeboat.cluster.engine.atomix.Patience.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.runtime.FactWatch;
import io.lifeboat.cluster.storage.journal.LogPrefix;
import io.lifeboat.cluster.storage.journal.SegmentFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The short form of {@code lifeboat bench age}. It counts work and bytes, not time. */
@Timeout(900)
@Tag("integration")
class AgedClusterTest {
  private static final int ENTRIES = 12_000;
  private static final WorkloadSettings OFF = WorkloadSettings.DEFAULT.withEnabled(false);
  private static final WorkloadSettings FAST =
      new WorkloadSettings(true, 4_000, 100, 100, 512, null);
  private static final WorkloadSettings LARGE =
      new WorkloadSettings(true, 300, 100, 10, 2_048, null);

  @TempDir Path data;

  private ClusterConfig config() {
    return ClusterConfig.defaults(28).withSize(3).withDataDirectory(data).withWorkload(OFF);
  }

  @Test
  void electionDecodesFewEntriesAndOldDirectoryShrinks() throws IOException {
    // One large segment, as earlier versions wrote it, is the worst case for an election.
    try (EmbeddedCluster cluster = new EmbeddedCluster(config().withSegmentKb(32 * 1024))) {
      FactWatch facts = start(cluster);
      eventually(cluster, new OperatorCommand.ClientWrite("oldest", "first of all"));
      writeUntil(cluster, FAST, () -> leader(cluster).commitIndex() >= ENTRIES);
      awaitAllApplied(cluster);
      NodeReport old = leader(cluster);

      // The killed node decodes its segment when it closes it.
      try (DecodedEntries decoded =
          new DecodedEntries(
              name -> name.startsWith("raft-server-") && !name.endsWith(old.node().value()))) {
        eventually(cluster, new NemesisCommand.KillNode(old.node(), 0));
        facts.awaitLeaderAfter(old.term());
        eventually(cluster, new OperatorCommand.ClientWrite("after", "the election"));

        // Each election opens two readers. The engine's own would decode 24,000 entries.
        long terms = leader(cluster).term() - old.term();
        assertThat((long) decoded.count()).isBetween(1L, terms * 1_000);
      }
    }

    try (EmbeddedCluster cluster = new EmbeddedCluster(config())) {
      FactWatch facts = start(cluster);
      writeUntil(cluster, FAST, () -> leader(cluster).commitIndex() >= ENTRIES + 4_000);
      eventually(cluster, new OperatorCommand.SetWorkload(WorkloadSettings.DEFAULT));
      for (NodeId node : config().nodes()) {
        Path directory = data.resolve(node.value());
        until(() -> LogPrefix.read(directory).firstIndex() > ENTRIES);
        until(() -> bytes(directory) < 2 << 20);
      }
      eventually(cluster, new OperatorCommand.AddNode(NodeId.of(4)));

      awaitValue(cluster, NodeId.of(4), "oldest", "first of all");
      assertThat(facts.all(Fact.DamageFound.class)).isEmpty();
      assertIsSafe(facts);
    }
  }

  @Test
  void damagedSnapshotIsReportedAndNeverSent() throws IOException {
    try (EmbeddedCluster cluster = new EmbeddedCluster(config().withSegmentKb(64))) {
      FactWatch facts = start(cluster);
      eventually(cluster, new OperatorCommand.ClientWrite("oldest", "first of all"));
      NodeId damaged = leader(cluster).node();
      NodeId late = FactWatch.otherThan(damaged, 3);
      Path directory = data.resolve(damaged.value());
      eventually(cluster, new OperatorCommand.StopNode(late));
      writeUntil(cluster, LARGE, () -> LogPrefix.read(directory).firstIndex() > 100);
      // A compaction that is under way would replace the snapshot.
      cluster
          .submit(new OperatorCommand.CompactLog(damaged))
          .outcome()
          .toCompletableFuture()
          .join();
      eventually(
          cluster,
          new NemesisCommand.DamageFiles(damaged, FileDamage.CORRUPT_SNAPSHOT, 0, 1, true));
      LogPrefix before = LogPrefix.read(directory);

      eventually(cluster, new OperatorCommand.StartNode(late));
      awaitValue(cluster, late, "oldest", "first of all");
      eventually(cluster, new OperatorCommand.CompareReplicas());
      writeUntil(cluster, LARGE, () -> SegmentFile.list(directory).size() > 8);

      assertThat(facts.all(Fact.MessageSent.class))
          .anyMatch(sent -> sent.message() == MessageKind.INSTALL && sent.to().equals(late));
      Fact.DamageFound found = facts.await(Fact.DamageFound.class, any -> true);
      assertThat(found.node()).isEqualTo(damaged);
      assertThat(found.findings().getFirst().kind()).isEqualTo(FindingKind.BAD_SNAPSHOT);
      assertThat(LogPrefix.read(directory)).as("compaction waits for a repair").isEqualTo(before);

      writeUntil(
          cluster, LARGE, () -> LogPrefix.read(directory).firstIndex() > before.firstIndex());
      assertThat(facts.all(Fact.DamageFound.class)).allMatch(each -> each.node().equals(damaged));
      assertIsSafe(facts);
    }
  }

  @Test
  void followerInLaterTermGetsSnapshot() throws IOException {
    try (EmbeddedCluster cluster = new EmbeddedCluster(config().withSegmentKb(64))) {
      start(cluster);
      NodeId leader = leader(cluster).node();
      NodeId late = FactWatch.otherThan(leader, 3);
      eventually(cluster, new NemesisCommand.IsolateNode(late, 0));
      eventually(cluster, new NemesisCommand.ForceElection(late));
      writeUntil(
          cluster, LARGE, () -> LogPrefix.read(data.resolve(leader.value())).firstIndex() > 100);

      eventually(cluster, new NemesisCommand.RejoinNode(late));

      awaitAllApplied(cluster);
    }
  }

  private static FactWatch start(EmbeddedCluster cluster) {
    FactWatch facts = new FactWatch(cluster);
    cluster.start().toCompletableFuture().join();
    eventually(cluster, new OperatorCommand.ClientWrite("started", "yes"));
    until(() -> leader(cluster).role() == Role.LEADER);
    return facts;
  }

  /** The leader of the highest term, or any node while there is none. */
  private static NodeReport leader(EmbeddedCluster cluster) {
    return cluster.report().nodes().stream()
        .max(
            Comparator.comparing((NodeReport node) -> node.role() == Role.LEADER)
                .thenComparingLong(NodeReport::term))
        .orElseThrow();
  }

  private static void writeUntil(
      EmbeddedCluster cluster, WorkloadSettings load, Callable<Boolean> condition) {
    eventually(cluster, new OperatorCommand.SetWorkload(load));
    until(condition);
    eventually(cluster, new OperatorCommand.SetWorkload(OFF));
  }

  private static void awaitAllApplied(EmbeddedCluster cluster) {
    eventually(cluster, new OperatorCommand.ClientWrite("last", "of the load"));
    for (NodeId node : cluster.config().nodes()) {
      awaitValue(cluster, node, "last", "of the load");
    }
    until(() ->
        cluster.report().nodes().stream()
            .allMatch(node -> node.appliedIndex() == leader(cluster).lastLogIndex()));
  }

  private static long bytes(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  private static void assertIsSafe(FactWatch facts) {
    SafetyChecker checker = SafetyChecker.start();
    List<FactRecord> records = facts.seen();
    for (FactRecord record : records) {
      checker = checker.next(record);
    }
    assertThat(checker.violations()).as("%s", checker.findings()).isZero();
  }
}
