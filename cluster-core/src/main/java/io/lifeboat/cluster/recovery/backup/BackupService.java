package io.lifeboat.cluster.recovery.backup;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.detection.replicas.DigestBarrier;
import io.lifeboat.cluster.detection.replicas.MarkResult;
import io.lifeboat.cluster.detection.replicas.ReplicaArbiter;
import io.lifeboat.cluster.detection.replicas.ReplicaTree;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.workload.OutsideWrites;
import io.lifeboat.cluster.workload.WriteLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes, verifies and restores backups, one at a time, on a separate thread. A backup contains the
 * state of one index, from a replica that is not suspected of damage.
 */
public final class BackupService {
  static final String FOLDER = "backups";
  static final int KEPT = 10;
  private static final Logger LOG = LoggerFactory.getLogger(BackupService.class);

  /** How long a backup takes to write in simulated time. */
  private static final Duration WRITING = Duration.ofMillis(20);

  private static final Duration WRITING_PER_KEY = Duration.ofNanos(10_000);

  private final ClusterContext context;
  private final DigestBarrier barrier;
  private final ReplicaArbiter arbiter;
  private final Executor thread;
  private final Predicate<SwitchName> isOn;
  private final Path folder;
  private final BackupCatalog catalog;
  private final RestoreCoordinator restoration;
  private final WriteLedger writes;
  private final OutsideWrites outside;
  private final AtomicBoolean busy = new AtomicBoolean();
  private final AtomicBoolean cleaning = new AtomicBoolean();
  private final BackupSchedule schedule = new BackupSchedule();

  public BackupService(
      ClusterContext context,
      DigestBarrier barrier,
      ReplicaArbiter arbiter,
      Gateway.Sessions sessions,
      Executor thread,
      Predicate<SwitchName> isOn,
      RestoreClientGate clients) {
    this.context = context;
    this.barrier = barrier;
    this.arbiter = arbiter;
    this.thread = thread;
    this.isOn = isOn;
    this.folder = context.data.root().resolve(FOLDER);
    this.catalog = new BackupCatalog(context, folder);
    this.restoration =
        new RestoreCoordinator(
            sessions,
            clients,
            context.engine.limits(context.config).maxBytes(),
            this::roomForRestore);
    this.writes = clients.writes();
    this.outside = clients.outside();
  }

  /** A task for the backup thread. */
  @FunctionalInterface
  private interface Task {
    Outcome run() throws IOException, InterruptedException, ExecutionException;
  }

  private CompletableFuture<Outcome> submit(Task work) {
    if (!busy.compareAndSet(false, true)) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.BACKUP_IN_PROGRESS);
    }
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    try {
      thread.execute(() -> {
        Outcome outcome = runTask(work);
        busy.set(false);
        result.complete(outcome);
      });
    } catch (RejectedExecutionException e) {
      result.complete(new Outcome.Fail(FailReason.CLOSED, Explanation.CLUSTER_CLOSING.of()));
    }
    return result;
  }

  private static Outcome runTask(Task work) {
    try {
      return work.run();
    } catch (BackupDamagedException e) {
      return new Outcome.Fail(FailReason.UNSAFE, Outcomes.reasonOf(e));
    } catch (IOException e) {
      return new Outcome.Fail(FailReason.ENGINE, Phrase.verbatim(e.toString()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Outcome.Info(Explanation.CLUSTER_CLOSING.of());
    } catch (ExecutionException | RuntimeException e) {
      return new Outcome.Info(
          Outcomes.isTimeout(e)
              ? Explanation.NO_ANSWER_FROM_REPLICAS.of()
              : Explanation.INTERRUPTED.of(Outcomes.reasonOf(e)));
    }
  }

  // Writing

  /** Call this about once a second. */
  public void tick() {
    cleanUpRestore();
    long now = context.facts.nowMicros();
    if (isOn.test(SwitchName.SCHEDULED_BACKUP)
        && !busy.get()
        && context.leader().isPresent()
        && schedule.isDue(now, lastWrite())) {
      schedule.onStarted(now);
      submit(() -> write(null));
    }
  }

  public void onQuorumRecovered(long keptIndex) {
    catalog.onLogAbandoned(keptIndex);
    schedule.onQuorumRecovered(context.facts.nowMicros());
  }

  /** Leaves {@link #busy} alone: a command that comes meanwhile waits for the thread. */
  private void cleanUpRestore() {
    Optional<Long> staged =
        context.leader().map(NodeHandle::process).map(process -> process.probe().stagedRestore());
    boolean due = staged.isPresent() && (staged.get() != 0 || restoration.isCommitInDoubt());
    if (due && !busy.get() && cleaning.compareAndSet(false, true)) {
      thread.execute(() -> {
        try {
          restoration.cleanUp(staged.get());
        } finally {
          cleaning.set(false);
        }
      });
    }
  }

  private long roomForRestore() {
    long stored =
        context.replicas().stream().mapToLong(each -> each.probe().storedBytes()).max().orElse(0);
    return context.quota.roomForBackup(stored);
  }

  private long lastWrite() {
    return context.replicas().stream()
        .mapToLong(replica -> replica.probe().lastWrite())
        .max()
        .orElse(0);
  }

  public CompletableFuture<Outcome> backUp(CommandId id) {
    schedule.onStarted(context.facts.nowMicros());
    return submit(() -> write(id));
  }

  /**
   * @param cause null for a scheduled backup
   */
  private Outcome write(@Nullable CommandId cause)
      throws IOException, InterruptedException, ExecutionException {
    long began = context.facts.nowMicros();
    try (MarkResult result = context.environment.get(barrier.mark())) {
      return write(result, began, cause);
    }
  }

  private Outcome write(MarkResult result, long began, @Nullable CommandId cause)
      throws IOException, InterruptedException, ExecutionException {
    if (result.replicas().isEmpty()) {
      return Outcomes.of(result.answer()) instanceof Outcome.Fail fail
          ? fail
          : new Outcome.Info(Explanation.NO_REPLICA_AT_MARK.of());
    }
    NodeId from = trustedReplica(result);
    if (from == null) {
      return new Outcome.Fail(FailReason.UNSAFE, Explanation.NO_MAJORITY_TO_BACK_UP.of());
    }
    if (result.replica(from).summary().keys() == 0) {
      return new Outcome.Fail(FailReason.NOTHING_TO_DO, Explanation.NOTHING_TO_BACK_UP.of());
    }
    BackupInfo info = writeAndVerify(result, from, cause);
    schedule.onWritten(began, info.bytes(), info.index());
    announce(new Fact.BackupWritten(info, context.facts.nowMicros() - began), cause);
    if (cause == null) {
      new BackupWriter(folder).pruneScheduled(KEPT);
      catalog.publishList();
    }
    Explanation written =
        context.config.dataDirectory() == null
            ? Explanation.BACKED_UP_TEMPORARILY
            : Explanation.BACKED_UP;
    return new Outcome.Ok(written.of(info.name(), info.keys(), info.index(), from));
  }

  private @Nullable NodeId trustedReplica(MarkResult result) {
    return arbiter.trustedReplica(result.replicas(), context.members().size());
  }

  /** Writes and verifies a backup. One that fails is deleted, or it would be the newest. */
  private BackupInfo writeAndVerify(MarkResult marked, NodeId from, @Nullable CommandId cause)
      throws IOException, InterruptedException, ExecutionException {
    ReplicaTree replica = marked.replica(from);
    SortedMap<String, Versioned> entries = marked.readAll(from);
    context.environment.spend(WRITING.plus(WRITING_PER_KEY.multipliedBy(entries.size())));
    Instant now = context.environment.timeOfDay();
    String name = new BackupWriter(folder).nextName(now, replica.index());
    try {
      new BackupWriter(folder).write(replica.index(), replica.root(), entries, now, cause == null);
      return BackupFolder.verify(folder.resolve(name));
    } catch (IOException e) {
      context.publish(new Fact.BackupChecked(name, Outcomes.reasonOf(e).toString()), cause);
      discard(name);
      throw e;
    }
  }

  private void announce(Fact.BackupWritten written, @Nullable CommandId cause) {
    writes.onBackupWritten(written.backup());
    context.publish(written, cause);
  }

  private void discard(String name) {
    try {
      new BackupWriter(folder).discard(name);
    } catch (IOException e) {
      LOG.warn("The backup {} could not be deleted: {}", name, e.toString());
    }
  }

  /**
   * A backup that is reported only when its restore may have replaced the state. Without a trusted
   * replica, the states of all are kept instead.
   */
  private final class PreRestoreBackup implements RestoreCoordinator.SafetyBackup {
    private final CommandId cause;
    private Fact.@Nullable BackupWritten written;
    private @Nullable KeptStates damaged;

    PreRestoreBackup(CommandId cause) {
      this.cause = cause;
    }

    @Override
    public OptionalLong write() throws InterruptedException {
      long began = context.facts.nowMicros();
      try (MarkResult result = context.environment.get(barrier.mark())) {
        if (result.replicas().isEmpty()) {
          return OptionalLong.empty();
        }
        NodeId from = trustedReplica(result);
        if (from == null) {
          damaged = KeptStates.write(context.data.root(), result);
          return OptionalLong.of(result.index());
        }
        ReplicaTree replica = result.replica(from);
        if (replica.summary().keys() > 0) {
          BackupInfo info = writeAndVerify(result, from, cause);
          written = new Fact.BackupWritten(info, context.facts.nowMicros() - began);
        }
        return OptionalLong.of(replica.index());
      } catch (IOException | ExecutionException e) {
        LOG.debug("The state was not backed up before a restore", e);
        return OptionalLong.empty();
      }
    }

    @Override
    public void keep() {
      if (written != null) {
        catalog.marksOf(written.backup().name()).markBeforeRestore();
        announce(written, cause);
      }
    }

    @Override
    public void discard() {
      if (written != null) {
        BackupService.this.discard(written.backup().name());
        written = null;
      }
      if (damaged != null) {
        try {
          DataDirectory.deleteRecursively(damaged.folder());
        } catch (IOException e) {
          LOG.warn("{} could not be deleted: {}", damaged.folder(), e.toString());
        }
        damaged = null;
      }
    }

    Outcome appendTo(Outcome restore) {
      if (damaged == null) {
        return restore;
      }
      Phrase result = damaged.appendTo(restore.explanation());
      return restore instanceof Outcome.Ok ? new Outcome.Ok(result) : new Outcome.Info(result);
    }
  }

  // Reading

  /** Reports the backups that earlier runs have left. */
  public void start() {
    thread.execute(catalog::publishEarlierBackups);
  }

  public CompletableFuture<Outcome> verify(CommandId id, String name) {
    return catalog
        .find(name)
        .map(backup ->
            submit(() -> {
              BackupInfo info = verifyAndReport(backup, id);
              return new Outcome.Ok(
                  Explanation.BACKUP_SOUND.of(info.name(), info.keys(), info.index()));
            }))
        .orElseGet(() -> catalog.rejectUnknownBackup(name));
  }

  public CompletableFuture<Outcome> restore(CommandId id, String name, boolean replaces) {
    return catalog
        .find(name)
        .map(backup -> submit(() -> replaces ? replace(id, backup) : fillEmpty(id, backup)))
        .orElseGet(() -> catalog.rejectUnknownBackup(name));
  }

  /** A large restore takes a minute. Outside clients get no acknowledgement that it would undo. */
  private Outcome replace(CommandId id, Path backup) throws IOException, InterruptedException {
    outside.pause();
    try {
      verifyAndReport(backup, id);
      PreRestoreBackup safety = new PreRestoreBackup(id);
      return safety.appendTo(
          restoration.restore(backup, safety, fact -> context.publish(fact, id)));
    } finally {
      outside.resume();
    }
  }

  private Outcome fillEmpty(CommandId id, Path backup) throws IOException, InterruptedException {
    verifyAndReport(backup, id);
    return restoration.restore(backup, null, fact -> context.publish(fact, id));
  }

  private BackupInfo verifyAndReport(Path backup, CommandId cause) throws IOException {
    String name = String.valueOf(backup.getFileName());
    try {
      BackupInfo info = BackupFolder.verify(backup);
      context.publish(new Fact.BackupChecked(name, null), cause);
      return info;
    } catch (BackupDamagedException e) {
      context.publish(new Fact.BackupChecked(name, Outcomes.reasonOf(e).toString()), cause);
      throw e;
    }
  }
}
