package io.lifeboat.cluster.engine.etcd;

import com.google.common.base.CharMatcher;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.engine.Operation;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An application that overwrites its keys far too often, next to some that leave theirs alone. */
final class GreedyWriter {
  private static final Logger LOG = LoggerFactory.getLogger(GreedyWriter.class);
  private static final List<String> APPLICATIONS = List.of("carts", "jobs", "search", "sessions");
  private static final int KEYS = 8;
  private static final int SMALL_BYTES = 40;
  private static final int STEADY_BYTES = 8_000;
  private static final int BURST_BYTES = 200_000;
  private static final long ANSWER_MS = 5_000;
  private static final long RETRY_MS = 500;

  private final EtcdCluster cluster;
  private final KeyAuditor auditor;
  private final ExternalCluster.Writer handle;

  GreedyWriter(EtcdCluster cluster, KeyAuditor auditor, long seed) {
    this.cluster = cluster;
    this.auditor = auditor;
    String application = APPLICATIONS.get(new SplittableRandom(seed).nextInt(APPLICATIONS.size()));
    this.handle =
        new ExternalCluster.Writer(
            prefixOf(application), new CompletableFuture<>(), new CompletableFuture<>());
  }

  private static String prefixOf(String application) {
    return NemesisCommand.GrowStore.PREFIX + application + "/";
  }

  ExternalCluster.Writer start(NemesisCommand.GrowStore command) {
    Thread.ofVirtual().name("etcd-writer").start(() -> run(command));
    return handle;
  }

  private void run(NemesisCommand.GrowStore command) {
    for (String application : APPLICATIONS) {
      for (int key = 0; key < KEYS; key++) {
        put(prefixOf(application) + key, SMALL_BYTES);
      }
    }
    for (int i = 0; i < command.megabytes() * 1_000_000 / BURST_BYTES; i++) {
      put(handle.prefix() + (i % KEYS), BURST_BYTES);
    }
    if (command.bytesPerSecond() == 0) {
      handle.stopped().complete(null);
    }
    int bytes = Math.min(STEADY_BYTES, command.bytesPerSecond());
    for (int key = 0; isRunning(); key = (key + 1) % KEYS) {
      long nextNanos =
          System.nanoTime() + TimeUnit.SECONDS.toNanos(bytes) / command.bytesPerSecond();
      put(handle.prefix() + key, bytes);
      handle.started().complete(null);
      cluster.leader().ifPresent(cluster.outputs::sampleBusiestKeys);
      Polling.pause(TimeUnit.NANOSECONDS.toMillis(nextNanos - System.nanoTime()));
    }
  }

  private boolean isRunning() {
    if (namesPrefix(cluster.keys.valueOf(NemesisCommand.GrowStore.STOP_KEY), handle.prefix())) {
      handle.stopped().complete(null);
    }
    return !handle.stopped().isDone() && !cluster.isClosed();
  }

  /** Slashes, spaces and a star around it make no difference. */
  static boolean namesPrefix(String typed, String prefix) {
    return (CharMatcher.anyOf("/* \r\n").trimFrom(typed) + "/").equalsIgnoreCase(prefix);
  }

  /**
   * Tries until it is acknowledged. A repeated write does no harm, because its value is the same.
   */
  private void put(String key, int bytes) {
    while (isRunning()) {
      try {
        EtcdMember leader = cluster.leader().orElseThrow(() -> new Http.NotSentException(null));
        auditor.send(
            leader.api,
            KeyValueCall.of(new Operation.Put(key, ".".repeat(bytes)), false),
            ANSWER_MS);
        return;
      } catch (IOException e) {
        LOG.debug("{} was not written: {}", key, e.toString());
        Polling.pause(RETRY_MS);
      }
    }
  }
}
