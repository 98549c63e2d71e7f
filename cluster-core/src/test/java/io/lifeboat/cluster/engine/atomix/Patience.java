package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.runtime.CommandRetries;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** Waits for a whole cluster, which may change its leader at any time on a busy machine. */
final class Patience {
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);

  private Patience() {}

  static void awaitValue(Cluster cluster, NodeId node, String key, String value) {
    until(
        () -> outcome(cluster, new OperatorCommand.LocalRead(node, key)).detail().contains(value));
  }

  /** Repeats a command until it succeeds. */
  static void eventually(Cluster cluster, Command command) {
    CommandRetries.untilDone(cluster, MAX_WAIT, () -> command);
  }

  static void until(Callable<Boolean> condition) {
    Awaitility.await().atMost(MAX_WAIT).pollDelay(Duration.ZERO).until(condition);
  }

  private static Outcome outcome(Cluster cluster, Command command) {
    return cluster.submit(command).outcome().toCompletableFuture().join();
  }
}
