package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.RequestPriority;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What must work at the quota. The quota follows from the heap, so a larger one tests more. */
@Timeout(1_200)
class FullStoreTest {
  private static final Logger LOG = LoggerFactory.getLogger(FullStoreTest.class);
  private static final int VALUE_BYTES = Integer.getInteger("store.valueBytes", 60_000);
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  @TempDir Path data;

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"RAFT, THREADS", "PAXOS, THREADS", "RAFT, PROCESSES", "PAXOS, PROCESSES"})
  void survivesEverythingAtItsQuota(Algorithm algorithm, Placement placement) {
    ClusterConfig config =
        ClusterConfig.defaults(7)
            .withAlgorithm(algorithm)
            .withHosting(new Hosting(placement, List.of()))
            .withDataDirectory(data);
    Import items;
    try (Driven run = new Driven(config)) {
      items = new Import(run, VALUE_BYTES);
      step(run, "import", () -> fill(run, items));
      step(run, "failover", () -> failOver(run));
      step(run, "comparison", () -> awaitAgreement(run, 5));
      step(run, "repair", () -> repairWrongValue(run, items.anyKey()));
      step(run, "backup", () -> run.eventually(OperatorCommand.BackUp::new));
      step(run, "restore", () -> restoreDeletedKey(run, items));
      step(run, "reading", () -> items.assertKeptBy(run));
      assertThat(run.facts.all(Fact.NodeKilled.class)).hasSize(1);
    }
    try (Driven run = new Driven(config, false)) {
      step(run, "restart", () -> items.assertKeptBy(run));
      awaitAgreement(run, 5);
      assertFull(new Import(run, VALUE_BYTES));
      if (algorithm == Algorithm.RAFT) {
        step(run, "adding", () -> run.eventually(() -> new OperatorCommand.AddNode(NodeId.of(6))));
        awaitAgreement(run, 6);
        step(run, "quorum recovery", () -> recoverQuorum(run));
        items.assertKeptBy(run);
      }
    }
  }

  private static void step(Driven run, String name, Runnable step) {
    long began = System.nanoTime();
    step.run();
    LOG.warn(
        "{}: {} ms, {} elections so far",
        name,
        (System.nanoTime() - began) / 1_000_000,
        run.facts.all(Fact.LeaderElected.class).size());
  }

  private static void fill(Driven run, Import items) {
    long quota = Import.quotaBytes(run);
    items.fill(Long.MAX_VALUE);
    assertThat(items.storedBytes()).isBetween(quota * 99 / 100, quota);
    assertFull(items);
    run.facts.await(Fact.QuotaUsed.class, used -> used.bytes() >= items.storedBytes());
  }

  private static void assertFull(Import items) {
    // The load's writes are counted while they are open, so the import may have ended a little
    // early.
    assertThat(IntStream.range(0, 10).mapToObj(i -> items.put("one more " + i)).toList().getLast())
        .isInstanceOfSatisfying(
            ClientAnswer.Refused.class,
            refused -> assertThat(refused.cause()).isEqualTo(ClientAnswer.Cause.STORE_FULL));
  }

  private static void failOver(Driven run) {
    NodeId leader = run.leader();
    long before = run.facts.lastSequence();
    run.ok(new NemesisCommand.KillNode(leader, 0));
    run.facts.awaitAfter(before, Fact.LeaderReady.class, _ -> true);
    run.eventually(() -> new OperatorCommand.StartNode(leader));
  }

  private static void awaitAgreement(Driven run, int replicas) {
    long before = run.facts.all(Fact.ReplicasAgree.class).size();
    run.until(
        "all replicas agree",
        () -> {
          run.outcome(new OperatorCommand.CompareReplicas());
          return run.facts.all(Fact.ReplicasAgree.class).stream()
              .skip(before)
              .anyMatch(agree -> agree.nodes().size() == replicas);
        });
  }

  private static void repairWrongValue(Driven run, String key) {
    run.eventually(() -> new NemesisCommand.ChangeState(N2, key, false, null));
    run.outcome(new OperatorCommand.CompareReplicas());
    run.facts.await(
        Fact.KeysDiffer.class, differ -> differ.differences().getFirst().key().equals(key));
    run.eventually(() -> new OperatorCommand.RebuildNode(N2));
    awaitAgreement(run, 5);
  }

  private static void restoreDeletedKey(Driven run, Import items) {
    assertThat(items.insist(new ClientRequest.Delete(items.anyKey(), RequestPriority.CRITICAL)))
        .isInstanceOf(ClientAnswer.Served.class);
    assertThat(items.put("room again!")).isInstanceOf(ClientAnswer.Served.class);
    // The facts of processes are sorted first, so they can arrive after a command's outcome.
    run.facts.await(Fact.BackupWritten.class, _ -> true);
    String backup = run.facts.all(Fact.BackupWritten.class).getLast().backup().name();
    run.ok(new OperatorCommand.RestoreBackup(backup, true));
  }

  private static void recoverQuorum(Driven run) {
    IntStream.rangeClosed(2, 6).forEach(n -> run.ok(new NemesisCommand.KillNode(NodeId.of(n), 0)));
    run.eventually(() -> new OperatorCommand.RecoverQuorum(N1));
  }
}
