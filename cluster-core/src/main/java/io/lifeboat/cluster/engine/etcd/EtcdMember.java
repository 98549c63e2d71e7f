package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.FaultPoints;
import io.lifeboat.cluster.engine.NodeEffect;
import io.lifeboat.cluster.engine.NodeSetup;
import io.lifeboat.cluster.engine.ObservedNodeProcess;
import io.lifeboat.cluster.engine.ProgramLauncher;
import io.lifeboat.cluster.engine.ReconfigurableNodeProcess;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** One etcd process, from its start to its end. A separate thread asks it for its state. */
final class EtcdMember implements FaultPoints, ReconfigurableNodeProcess, ObservedNodeProcess {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdMember.class);
  private static final long ANSWER_MS = 1_000;
  private static final long LIST_EVERY_MS = 400;
  private static final long EAGER_MS = 5;
  private static final long START_SECONDS = 60;

  /** Another process sends the signal that freezes it, which takes a while on a busy machine. */
  private static final long SIGNAL_SECONDS = 3;

  /** How long a start is watched if the member could serve, and if it has to wait for others. */
  private static final long SETTLE_MS = 5_000;

  private static final long SETTLE_ALONE_MS = 500;

  /** A leader without a majority tries for seven seconds to hand over before it exits. */
  private static final long STOP_SECONDS = 3;

  final NodeId node;
  final EtcdApi api;
  final long quotaBytes;
  final MemberMonitor monitor;
  final ProcessThrottle throttle;
  final MetricsWindow metrics = new MetricsWindow();
  private final EtcdCluster cluster;
  private final Path snapshots;
  private final ProgramLauncher.Running process;
  private final CompletableFuture<Phrase> exit;
  private final CompletableFuture<Void> settled = new CompletableFuture<>();
  private final Semaphore wake = new Semaphore(0);
  private final AtomicBoolean isListDue = new AtomicBoolean();
  private final AtomicLong answers = new AtomicLong();
  private volatile boolean ended;
  private volatile boolean frozen;
  private volatile long frozenNanos;
  private volatile long answeredNanos = System.nanoTime();
  private volatile boolean isDismissed;
  private volatile int votersAtStart;
  private long listedNanos;

  /** The last term in which it was the ready leader; 0 if there is none. */
  private long ledTerm;

  EtcdMember(NodeSetup setup, EtcdCluster cluster, ProgramLauncher launcher, ProcessBuilder command)
      throws IOException {
    this.node = setup.node();
    this.cluster = cluster;
    this.snapshots = setup.directory().resolve("member").resolve("snap");
    this.quotaBytes = MemberFlags.quotaBytes(command.command());
    this.api = new EtcdApi(cluster.ports.plainPort(node), cluster.ports.peerPort(node));
    this.monitor =
        new MemberMonitor(
            node, setup.facts(), setup.leaders(), cluster.list, setup.config().heartbeatMs());
    MemberLog log =
        new MemberLog(
            setup.directory().resolveSibling(node + ".log"),
            monitor,
            cluster.saved,
            this::askForList);
    this.process =
        launcher.launch(
            node.value(),
            Strace.installed().traceable(command),
            line -> {
              log.accept(line);
              cluster.onLogLine(node, line);
            });
    this.throttle = new ProcessThrottle(process, launcher);
    this.exit =
        process.onExit().thenApply(log::describeExit).whenComplete((reason, error) -> end());
  }

  /** Blocks until the process serves its peers. If it exits first, the exception has its reason. */
  void awaitStart() throws IOException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
    while (!exit.isDone() && System.nanoTime() - deadline < 0) {
      try {
        List<MemberList.Entry> listed =
            cluster.list.parse(api.getAsPeer("members", Map.of(), ANSWER_MS));
        votersAtStart = (int) listed.stream().filter(entry -> !entry.learner()).count();
        return;
      } catch (IOException e) {
        LOG.trace("{} does not answer yet", node, e);
        Polling.pause(4 * EAGER_MS);
      }
    }
    Phrase reason = exit.getNow(Explanation.NO_ANSWER_IN_SECONDS.of(START_SECONDS));
    discard().join();
    throw new ExplainedIOException(reason);
  }

  /** Passes on the reason for its exit, before a start that is still watched fails with it. */
  void onExit(Consumer<Phrase> listener) {
    exit.thenAccept(reason -> {
      if (isDismissed) {
        settled.complete(null);
      }
      listener.accept(reason);
      settled.completeExceptionally(
          new ExplainedIOException(Explanation.NOT_STARTED.of(node, reason)));
    });
  }

  /** etcd finds some errors only when its peers answer, such as a log that has lost entries. */
  @Override
  public CompletableFuture<Void> whenSettled() {
    return settled.completeOnTimeout(
        null,
        cluster.canHaveLeader(votersAtStart) ? SETTLE_MS : SETTLE_ALONE_MS,
        TimeUnit.MILLISECONDS);
  }

  /** Whether it is expected to answer. */
  boolean isRunning() {
    return !ended && !frozen;
  }

  long pid() {
    return process.pid();
  }

  boolean hasEnded() {
    return ended;
  }

  @Override
  public void join(Collection<NodeId> members, @Nullable CommandId cause) {
    if (!ended) {
      monitor.start(cause);
      askForList();
      Thread.ofVirtual().name("etcd-" + node).start(this::observe);
    }
  }

  // Observing

  private void askForList() {
    isListDue.set(true);
    wake.release();
  }

  private void observe() {
    try {
      while (!ended) {
        var _ =
            wake.tryAcquire(
                monitor.awaitsReadiness() ? EAGER_MS : LIST_EVERY_MS, TimeUnit.MILLISECONDS);
        wake.drainPermits();
        try {
          if (frozen) {
            long askedNanos = System.nanoTime();
            api.getAsPeer("members", Map.of(), ANSWER_MS);
            answeredNanos = askedNanos;
          } else {
            poll();
          }
        } catch (IOException | RuntimeException e) {
          LOG.debug("{} has not answered: {}", node, e.toString());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void poll() throws IOException {
    long changes = monitor.changeCount();
    MemberStatus status = askStatus();
    if (status != null) {
      settled.complete(null);
      cluster.onRevision(status.revision());
    }
    boolean leads = status != null && monitor.onStatus(status, changes);
    if (status != null && leads) {
      ledTerm = status.appliedTerm();
      cluster.onLeadersStatus(node, status);
    }
    if (isListDue.getAndSet(false)
        || (leads && monitor.awaitsReadiness())
        || System.nanoTime() - listedNanos > TimeUnit.MILLISECONDS.toNanos(LIST_EVERY_MS)) {
      pollList();
      JsonNode version = api.getAsPeer("version", Map.of(), ANSWER_MS);
      cluster.versions.onAnswer(node, version, leads, cluster.list.nodes());
    }
    if (status != null && leads) {
      cluster.resumeHistory(this, status.revision());
      monitor.markReady(status);
    }
    monitor.reportLevels();
  }

  /**
   * Null without an answer, as from a member that has not been part of a quorum since its start.
   */
  private @Nullable MemberStatus askStatus() {
    try {
      return MemberStatus.ask(api, monitor.lastStatus().orElse(null), ANSWER_MS);
    } catch (IOException e) {
      LOG.trace("{} has no status", node, e);
      return null;
    }
  }

  private void pollList() throws IOException {
    listedNanos = System.nanoTime();
    long changes = cluster.list.changeCount();
    List<MemberList.Entry> listed =
        cluster.list.parse(api.getAsPeer("members", Map.of(), ANSWER_MS));
    answers.incrementAndGet();
    // A leader that adds a second member loses its quorum with that, and no other leader follows.
    if (ledTerm > 0 && !ended) {
      MemberStatus after = askStatus();
      cluster.list.onLeadersList(
          listed, ledTerm, after == null ? 0 : after.appliedIndex(), changes);
    }
    monitor.reportConfiguration(listed);
  }

  @Override
  public void sample() {
    wake.release();
    sampleContact();
  }

  @Override
  public void sampleContact() {
    monitor.reportContact();
  }

  @Override
  public NodeReport lastReport() {
    return monitor.report();
  }

  @Override
  public ReplicaView probe() {
    return new EtcdReplica(monitor, cluster.keys, api);
  }

  /**
   * etcd writes a snapshot into a temporary file as it arrives. It promotes a learner that has nine
   * tenths of the log, so later entries are no progress.
   */
  @Override
  public long catchUpProgress() {
    File[] arriving = snapshots.toFile().listFiles((_, name) -> name.startsWith("tmp"));

    long committed = cluster.leader().map(leader -> leader.lastReport().commitIndex()).orElse(0L);
    boolean isBehind = monitor.report().lastLogIndex() < committed / 10 * 9;
    return (isBehind ? monitor.receivedEntries() : 0)
        + (arriving == null ? 0 : Stream.of(arriving).mapToLong(File::length).sum());
  }

  @Override
  public List<LinkSuspicion> suspicions(Collection<NodeId> members) {
    return monitor.suspicions(members);
  }

  @Override
  public OptionalLong sentMessageCount() {
    return OptionalLong.of(answers.get());
  }

  @Override
  public boolean hasKnownLeader() {
    return monitor.report().leader() != null;
  }

  @Override
  public void reconnectMember(NodeId member) {
    // etcd does that ten times a second.
  }

  // Changing the cluster

  @Override
  public CompletableFuture<Void> joinAsLearner(
      Collection<NodeId> contacts, @Nullable CommandId cause) {
    join(contacts, cause);
    return cluster.changes.promote(this);
  }

  @Override
  public CompletableFuture<Void> removeMember(NodeId member) {
    return cluster.changes.remove(this, member);
  }

  @Override
  public CompletableFuture<Boolean> hasMember(NodeId member) {
    return cluster.changes.isMember(this, member);
  }

  @Override
  public Optional<Phrase> refusalToAddAgain(NodeId member, Set<NodeId> connected) {
    return cluster.refusalToAddAgain(member, connected);
  }

  @Override
  public CompletableFuture<?> acquireLeadership() {
    return cluster.changes.moveLeader(node);
  }

  // The process

  @Override
  public Optional<Phrase> refusalReason(FaultKind fault) {
    return fault == FaultKind.FREEZE && !process.canSuspend()
        ? Optional.of(Explanation.ETCD_CANNOT_SUSPEND.of())
        : Optional.empty();
  }

  @Override
  public CompletableFuture<Long> apply(NodeEffect effect, long amount) {
    return effect.applyIn(this, amount);
  }

  @Override
  public CompletableFuture<Long> delayDiskWrites(int delayMs) {
    return throttle.delayFlushes(delayMs);
  }

  @Override
  public void freeze() {
    setFrozen(true);
  }

  @Override
  public void unfreeze() {
    setFrozen(false);
  }

  @Override
  public boolean hasResumed() {
    return frozen && answeredNanos - frozenNanos > TimeUnit.SECONDS.toNanos(SIGNAL_SECONDS);
  }

  private void setFrozen(boolean on) {
    frozenNanos = System.nanoTime();
    frozen = on;
    monitor.setFrozen(on);
    throttle.setFrozen(on);
  }

  private void disconnect() {
    if (!ended) {
      isDismissed = true;
      cluster.saved.check(); // a drill asks what there was at this moment
    }
    end();
  }

  private void end() {
    ended = true;
    throttle.close();
    monitor.end();
    api.close();
    wake.release();
  }

  @Override
  public CompletableFuture<Void> discard() {
    disconnect();
    process.kill();
    return exit.thenRun(() -> {});
  }

  CompletableFuture<Void> stop() {
    disconnect();
    process.terminate();
    process.setSuspended(false);
    return exit.copy()
        .completeOnTimeout(Phrase.EMPTY, STOP_SECONDS, TimeUnit.SECONDS)
        .thenCompose(over -> discard());
  }

  // What the engine does not offer

  @Override
  public CompletableFuture<Void> stepDown() {
    return refuse(Explanation.ETCD_NO_ELECTION_CALL);
  }

  @Override
  public CompletableFuture<Void> startElection() {
    return refuse(Explanation.ETCD_NO_ELECTION_CALL);
  }

  @Override
  public CompletableFuture<Optional<StateCorruptor.Change>> corruptValue(
      String key, @Nullable String value, long seed) {
    return refuse(Explanation.ETCD_OWN_PROCESS);
  }

  @Override
  public void corruptNextPut(@Nullable String key, Consumer<StateCorruptor.Change> then) {
    throw new UnsupportedOperationException(Explanation.ETCD_OWN_PROCESS.of().toString());
  }

  @Override
  public CompletableFuture<Boolean> cancelPutCorruption() {
    return refuse(Explanation.ETCD_OWN_PROCESS);
  }

  private static <T> CompletableFuture<T> refuse(Explanation reason) {
    return CompletableFuture.failedFuture(new RefusedByNodeException(reason.of()));
  }
}
