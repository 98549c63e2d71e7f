package io.lifeboat.cluster.detection.files;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.EngineFiles;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.JournalRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.journal.RawRecordReader;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.storage.journal.ScanProgressListener;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scans the files of nodes: on demand, and at a low rate in the background, one running node at a
 * time. It uses a separate thread with a short queue; when that is full, new requests are refused.
 * After a background scan without problems, the checksums of a running node's files are stored.
 */
public final class BackgroundScanner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundScanner.class);
  private static final int QUEUE = 16;
  private static final long EVERY_MICROS = 5_000_000;
  private static final long BYTES_PER_SECOND = 20_000_000;

  /** The pause after a large scan is a second for each megabyte, so the cost does not grow. */
  private static final long PAUSE_MICROS_PER_BYTE = 1;

  private final ClusterContext context;
  private final ScanFindings findings;
  private final Predicate<SwitchName> isOn;
  private final SerialExecutor scrubber;
  private final Executor thread;
  private final Map<NodeId, Long> scannedMicros = new HashMap<>();
  private final Deque<NodeId> urgent = new ArrayDeque<>();
  private Consumer<NodeId> onDamage = node -> {};
  private boolean busy;
  private long dueMicros = EVERY_MICROS;

  public BackgroundScanner(
      ClusterContext context, ScanFindings findings, Predicate<SwitchName> isOn) {
    this.context = context;
    this.findings = findings;
    this.isOn = isOn;
    this.scrubber = context.environment.newExecutor("scrubber");
    this.thread = scrubber.boundedTo(QUEUE);
  }

  /** Sets a listener for nodes with damage, which is called on the conductor's thread. */
  public void onDamage(Consumer<NodeId> listener) {
    onDamage = listener;
  }

  // On demand

  public CompletableFuture<Outcome> scrub(CommandId id, NodeHandle handle) {
    CompletableFuture<Outcome> refused = refusal(handle);
    if (refused != null) {
      return refused;
    }
    return scan(handle, ScanOccasion.ON_DEMAND, id)
        .handle((scan, error) -> {
          if (error == null) {
            return new Outcome.Ok(
                switch (scan.verdict()) {
                  case SOUND -> Explanation.SOUND.of(scan.records());
                  case TORN_TAIL -> Explanation.SOUND_BUT_TAIL.of();
                  case NO_JOURNAL -> Explanation.NO_JOURNAL.of();
                  case DAMAGED -> ScanFindings.refusalReason(scan);
                });
          }
          return toFailureOutcome(handle.node(), error);
        });
  }

  private static Outcome toFailureOutcome(NodeId node, Throwable error) {
    Throwable cause = Futures.unwrap(error);
    if (cause instanceof RejectedExecutionException) {
      return new Outcome.Fail(FailReason.ENGINE, Explanation.TOO_MANY_SCANS.of());
    }
    if (cause instanceof CancellationException) {
      return new Outcome.Info(Explanation.PROCESS_CHANGED.of(node));
    }
    return new Outcome.Fail(FailReason.ENGINE, Outcomes.reasonOf(error));
  }

  private static @Nullable CompletableFuture<Outcome> refusal(NodeHandle handle) {
    if (handle.isRemoved()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.WAS_REMOVED, handle.node());
    }
    if (handle.isStarting() || (handle.process() == null && !handle.filesFree().isDone())) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FILES_IN_USE, handle.node());
    }
    return null;
  }

  /**
   * Scans a node's files on the scrubber's thread.
   *
   * @return completes on the conductor's thread, after the result was reported
   */
  public CompletableFuture<ScanResult> scan(
      NodeHandle handle, ScanOccasion occasion, @Nullable CommandId cause) {
    long generation = handle.generation();
    NodeProcess process = handle.process();
    CompletableFuture<ScanResult> result = new CompletableFuture<>();
    try {
      thread.execute(() -> {
        ScanResult found;
        try {
          found = scanFiles(handle, process, occasion);
        } catch (IOException | RuntimeException e) {
          context.run(() -> result.completeExceptionally(e));
          return;
        }
        context.run(() -> onScanCompleted(handle, generation, occasion, found, cause, result));
      });
    } catch (RejectedExecutionException e) {
      result.completeExceptionally(e);
    }
    return result;
  }

  private void onScanCompleted(
      NodeHandle handle,
      long generation,
      ScanOccasion occasion,
      ScanResult found,
      @Nullable CommandId cause,
      CompletableFuture<ScanResult> result) {
    if (handle.generation() != generation) {
      result.completeExceptionally(new CancellationException());
      return;
    }
    findings.publish(handle.node(), occasion, found, cause);
    result.complete(found);
    if (findings.damage(handle.node()).isPresent()) {
      onDamage.accept(handle.node());
    }
  }

  /** Runs a task with files on the scrubber's thread, and completes there. */
  public <T> CompletableFuture<T> runOnScanThread(FileTask<T> task) {
    CompletableFuture<T> result = new CompletableFuture<>();
    try {
      thread.execute(() -> {
        try {
          result.complete(task.run());
        } catch (IOException | RuntimeException e) {
          result.completeExceptionally(e);
        }
      });
    } catch (RejectedExecutionException e) {
      result.completeExceptionally(e);
    }
    return result;
  }

  /** Reads or writes files. */
  public interface FileTask<T> {
    T run() throws IOException;
  }

  // On the scrubber's thread

  private ScanResult scanFiles(
      NodeHandle handle, @Nullable NodeProcess process, ScanOccasion occasion) throws IOException {
    NodeId node = handle.node();
    Path directory = context.data.of(node);
    EngineFiles files = context.engine.files();
    if (process == null) {
      ScanOptions options = ScanOptions.forStoppedNode().withProgress(progress(node, occasion));
      return files.scanStopped(node, directory, options, handle.tookPart());
    }
    return files.scanRunning(
        new EngineFiles.RunningNode(
            node,
            directory,
            process,
            handle.tookPart(),
            () -> progress(node, occasion),
            write -> handle.writeWhileRunning(process, write),
            this::pause));
  }

  private ScanProgressListener progress(NodeId node, ScanOccasion occasion) {
    ScanProgressListener listener = findings.progress(node, occasion);
    return occasion == ScanOccasion.BACKGROUND ? throttle(listener) : listener;
  }

  /** Throttles the scan, and cancels it when the switch is turned off. */
  private ScanProgressListener throttle(ScanProgressListener listener) {
    long began = context.environment.nanoTime();
    return (bytes, ofBytes, records) -> {
      listener.onProgress(bytes, ofBytes, records);
      long dueNanos = bytes * 1_000 / (BYTES_PER_SECOND / 1_000_000);
      pause(TimeUnit.NANOSECONDS.toMillis(dueNanos - (context.environment.nanoTime() - began)));
      if (!isOn.test(SwitchName.SCRUBBING) || scrubber.isShutdown()) {
        throw new CancellationException("scrubbing was turned off");
      }
    };
  }

  private void pause(long ms) {
    try {
      context.environment.sleep(Duration.ofMillis(ms));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("the cluster is closing");
    }
  }

  // In the background

  /** Scans this node next, because it has new files without stored checksums. */
  public void scanNext(NodeId node) {
    if (!urgent.contains(node)) {
      urgent.add(node);
    }
  }

  /** Scans a running node now, unless background scans are off or cannot reach its files. */
  public CompletableFuture<?> scanIfEnabled(NodeHandle handle) {
    if (!isBackgroundScanEnabled() || handle.process() == null) {
      return CompletableFuture.completedFuture(null);
    }
    scannedMicros.put(handle.node(), context.facts.nowMicros());
    return scan(handle, ScanOccasion.BACKGROUND, null);
  }

  /** Scans the other nodes now, as far as background scans are on and can read their files. */
  public CompletableFuture<Void> scanAllExcept(NodeId node) {
    return Futures.allOf(
        context.nodeHandles().stream()
            .filter(other -> isBackgroundScanEnabled() && !other.node().equals(node))
            .filter(other -> other.status() != NodeStatus.FROZEN && refusal(other) == null)
            .map(other -> scan(other, ScanOccasion.BACKGROUND, null).handle((_, _) -> other)));
  }

  private boolean isBackgroundScanEnabled() {
    return isOn.test(SwitchName.SCRUBBING)
        && context.config.hosting().placement() != Placement.HOSTS;
  }

  /** Starts the next scan when it is due. Called regularly on the conductor's thread. */
  public void startIfDue() {
    long now = context.facts.nowMicros();
    boolean due = now >= dueMicros || !urgent.isEmpty();
    if (busy || !due || !isBackgroundScanEnabled()) {
      return;
    }
    NodeId first = urgent.poll();
    Optional<NodeHandle> next =
        first != null
            ? context.find(first).filter(NodeHandle::isRunning)
            : context.runningNodes().stream()
                .min(
                    Comparator.comparingLong(
                        handle -> scannedMicros.getOrDefault(handle.node(), 0L)));
    if (next.isEmpty() || next.get().process() == null) {
      return;
    }
    NodeHandle handle = next.get();
    busy = true;
    scannedMicros.put(handle.node(), now);
    scan(handle, ScanOccasion.BACKGROUND, null)
        .whenComplete((found, error) -> {
          busy = false;
          long pause = found == null ? 0 : found.bytes() * PAUSE_MICROS_PER_BYTE;
          dueMicros = context.facts.nowMicros() + Math.max(EVERY_MICROS, pause);
          if (error != null) {
            LOG.debug("The background scan of {} came to nothing", handle.node(), error);
          }
        });
  }

  // Records

  public CompletableFuture<Outcome> inspect(
      CommandId id, NodeHandle handle, OperatorCommand.InspectRecords command) {
    CompletableFuture<Outcome> refused = refusal(handle);
    if (refused != null) {
      return refused;
    }
    return runOnScanThread(() -> read(id, command))
        .exceptionally(error -> toFailureOutcome(handle.node(), error));
  }

  private Outcome read(CommandId id, OperatorCommand.InspectRecords command) {
    NodeId node = command.node();
    try {
      List<JournalRecord> records =
          RawRecordReader.read(context.data.of(node), command.fromIndex(), command.count());
      context.facts.offer(node.value(), id, new Fact.JournalRecords(node, records));
      return Outcome.Ok.PLAIN;
    } catch (IOException | RuntimeException e) {
      LOG.debug("The records of {} cannot be read", node, e);
      return new Outcome.Fail(FailReason.ENGINE, Outcomes.reasonOf(e));
    }
  }

  @Override
  public void close() {
    scrubber.shutdownNow();
  }
}
