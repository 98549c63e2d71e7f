package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Kills the processes of nodes under load, each time just after a file operation of a snapshot:
 * while the node compacts, or while it installs the leader's snapshot after a restart.
 */
@Tag("slow")
@Timeout(1_800)
class CompactionKillsTest {
  private static final long SEED = Long.getLong("kills.seed", 28);
  private static final int KILLS = Integer.getInteger("kills.count", 30);

  @TempDir Path data;

  @Test
  void killsDuringSnapshotsLoseNoWrite() throws Exception {
    LoggerFactory.getLogger(getClass()).warn("{} kills with seed {}", KILLS, SEED);
    Random random = new Random(SEED);
    try (Driven driven =
        new Driven(
            Driven.three()
                .withHosting(Hosting.PROCESSES)
                .withDataDirectory(data)
                .withWorkload(new WorkloadSettings(true, 300, 100, 100, 1_024, null)))) {
      for (int kill = 0; kill < KILLS; kill++) {
        NodeId node = NodeId.of(1 + random.nextInt(3));
        killAfterFileOperation(driven, node, 1 + random.nextInt(6), () -> {});
        if (random.nextBoolean()) {
          long before = driven.commitIndex();
          driven.until("the others have compacted", () -> driven.commitIndex() > before + 500);
          killAfterFileOperation(driven, node, 1 + random.nextInt(4), () -> start(driven, node));
        }
        start(driven, node);
        driven.awaitCaughtUp(node);
      }

      driven.assertNothingIsLost();
      driven.eventually(OperatorCommand.CompareReplicas::new);
      assertThat(driven.facts.all(Fact.DamageFound.class)).isEmpty();
      SafetyChecker checker = SafetyChecker.start();
      for (FactRecord record : driven.facts.seen()) {
        checker = checker.next(record);
      }
      assertThat(checker.violations()).as("%s", checker.findings()).isZero();
    }
  }

  private static void start(Driven driven, NodeId node) {
    driven.ok(new OperatorCommand.StartNode(node));
  }

  /** Counts the files that are created or deleted from the start of a snapshot on. */
  private void killAfterFileOperation(Driven driven, NodeId node, int operations, Runnable first)
      throws IOException, InterruptedException {
    try (WatchService watch = FileSystems.getDefault().newWatchService()) {
      data.resolve(node.value())
          .register(
              watch, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_DELETE);
      first.run();
      for (int seen = 0; seen < operations; ) {
        WatchKey key = watch.take();
        for (var event : key.pollEvents()) {
          String name = String.valueOf(event.context());
          if (name.contains(".snapshot") || (seen > 0 && name.endsWith(".log"))) {
            seen++;
          }
        }
        key.reset();
      }
      driven.ok(new NemesisCommand.KillNode(node, 0));
    }
  }
}
