package io.lifeboat.console.application.diagnostics.bench;

import com.sun.management.UnixOperatingSystemMXBean;
import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Ages a cluster with writes at a high rate, and measures failover and restart along the way. */
public final class AgeingBenchmark {
  /** The cluster is measured when it is new, and after each of this many parts of the writes. */
  public static final int STEPS = 10;

  public static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final int KILLS = 3;
  private static final Duration POLL = Duration.ofMillis(10);
  private static final Duration SETTLING = Duration.ofSeconds(1);
  private static final double NANOS_PER_MS = 1e6;

  private final Cluster cluster;
  private final Supplier<List<Failover>> failovers;
  private final Path data;
  private final Path recordings;
  private final Sleeper sleeper;
  private final AtomicLong writes = new AtomicLong();

  /**
   * What to do.
   *
   * @param rate writes a second while the cluster ages
   */
  public record Plan(long writes, int rate) {}

  private record KillResult(
      double failoverMs, double afterDetectionMs, long terms, double restartMs) {}

  /**
   * Starts to count the writes.
   *
   * @param failovers the failovers that the console has seen
   * @param data the directory with the nodes' files
   */
  public AgeingBenchmark(
      Cluster cluster,
      Supplier<List<Failover>> failovers,
      Path data,
      Path recordings,
      Sleeper sleeper) {
    this.cluster = cluster;
    this.failovers = failovers;
    this.data = data;
    this.recordings = recordings;
    this.sleeper = sleeper;
    var _ =
        cluster.subscribe(record -> {
          if (record.fact() instanceof Fact.ClientOperations figures) {
            writes.addAndGet(figures.acknowledgedWrites());
          }
        });
  }

  /**
   * Blocks until all steps are measured.
   *
   * @throws TimeoutException when the cluster makes no progress for {@link #PATIENCE}
   */
  public void run(Plan plan, Consumer<AgeingMeasurement> measured)
      throws InterruptedException, TimeoutException {
    for (int step = 0; step <= STEPS; step++) {
      ageTo(plan.writes() * step / STEPS, plan.rate());
      measured.accept(measure());
    }
  }

  private void ageTo(long target, int rate) throws InterruptedException, TimeoutException {
    WorkloadSettings usual = cluster.config().workload();
    if (writes.get() < target) {
      retryUntilOk(
          new OperatorCommand.SetWorkload(
              usual.withOperationsPerSecond(rate).withWritePercent(100)));
    }
    do {
      long before = writes.get();
      await(() -> Optional.of(writes.get()).filter(now -> now > before));
    } while (writes.get() < target);
    retryUntilOk(new OperatorCommand.SetWorkload(usual));
  }

  private AgeingMeasurement measure() throws InterruptedException, TimeoutException {
    List<KillResult> kills = new ArrayList<>();
    for (int i = 0; i < KILLS; i++) {
      sleeper.sleep(SETTLING);
      kills.add(killLeader());
    }
    double clusterRestartMs = restartAll();
    sleeper.sleep(SETTLING);
    ManagementFactory.getMemoryMXBean().gc();
    return new AgeingMeasurement(
        writes.get(),
        median(kills, KillResult::failoverMs),
        median(kills, KillResult::afterDetectionMs),
        kills.stream().mapToLong(KillResult::terms).max().orElseThrow(),
        median(kills, KillResult::restartMs),
        clusterRestartMs,
        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(),
        sizeInBytes(data.toFile()),
        ManagementFactory.getThreadMXBean().getThreadCount(),
        openFileCount(),
        sizeInBytes(recordings.toFile()));
  }

  private KillResult killLeader() throws InterruptedException, TimeoutException {
    NodeReport leader = await(this::leader);
    retryUntilOk(new NemesisCommand.KillNode(leader.node(), 0));
    Failover failover =
        await(() ->
            failovers.get().stream()
                .filter(each -> each.lostTerm() >= leader.term())
                .filter(each -> each.firstClientSuccessMs() != null)
                .findFirst());
    double servedMs = Objects.requireNonNull(failover.firstClientSuccessMs());
    sleeper.sleep(SETTLING);

    long began = System.nanoTime();
    retryUntilOk(new OperatorCommand.StartNode(leader.node()));
    awaitAllApplied();
    return new KillResult(
        servedMs,
        servedMs - Objects.requireNonNullElse(failover.detectedMs(), 0.0),
        roundOf(failover.term()) - roundOf(leader.term()),
        (System.nanoTime() - began) / NANOS_PER_MS);
  }

  private long roundOf(long term) {
    return Engine.of(cluster.config().engine()).roundOf(term);
  }

  private double restartAll() throws InterruptedException, TimeoutException {
    List<NodeId> nodes = cluster.config().nodes();
    nodes.stream()
        .map(node -> submit(new NemesisCommand.KillNode(node, 0)))
        .toList()
        .forEach(CompletableFuture::join);
    sleeper.sleep(SETTLING);

    long began = System.nanoTime();
    nodes.stream()
        .map(node -> submit(new OperatorCommand.StartNode(node)))
        .toList()
        .forEach(CompletableFuture::join);
    retryUntilOk(new OperatorCommand.ClientWrite("bench", "restarted"));
    awaitAllApplied();
    return (System.nanoTime() - began) / NANOS_PER_MS;
  }

  private void awaitAllApplied() throws InterruptedException, TimeoutException {
    long committed = await(() -> leader().filter(node -> node.commitIndex() > 0)).commitIndex();
    await(() ->
        Optional.of(cluster.report().nodes())
            .filter(all -> all.stream().allMatch(node -> node.appliedIndex() >= committed)));
  }

  private Optional<NodeReport> leader() {
    return cluster.report().nodes().stream()
        .filter(node -> node.status().isUp() && node.role() == Role.LEADER)
        .max(Comparator.comparingLong(NodeReport::term));
  }

  private CompletableFuture<Outcome> submit(Command command) {
    return cluster.submit(command, Actor.SCRIPT).outcome().toCompletableFuture();
  }

  private void retryUntilOk(Command command) throws InterruptedException, TimeoutException {
    await(() -> Optional.of(submit(command).join()).filter(Outcome.Ok.class::isInstance));
  }

  private <T> T await(Supplier<Optional<T>> value) throws InterruptedException, TimeoutException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Optional<T> now = value.get();
    while (now.isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw new TimeoutException("the cluster made no progress");
      }
      sleeper.sleep(POLL);
      now = value.get();
    }
    return now.get();
  }

  private static double median(List<KillResult> kills, ToDoubleFunction<KillResult> figure) {
    return kills.stream().mapToDouble(figure).sorted().toArray()[kills.size() / 2];
  }

  /** A file that is deleted meanwhile counts as empty. */
  private static long sizeInBytes(File file) {
    File[] inside = file.listFiles();
    return inside == null
        ? file.length()
        : Arrays.stream(inside).mapToLong(AgeingBenchmark::sizeInBytes).sum();
  }

  private static @Nullable Long openFileCount() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? Long.valueOf(unix.getOpenFileDescriptorCount())
        : null;
  }
}
