package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.DiskMonitor;
import io.lifeboat.cluster.engine.ElectionTimerMonitor;
import io.lifeboat.cluster.engine.Freezer;
import io.lifeboat.cluster.engine.HeartbeatMonitor;
import io.lifeboat.cluster.engine.LocalNodeProcess;
import io.lifeboat.cluster.engine.LocalReads;
import io.lifeboat.cluster.engine.NodeSetup;
import io.lifeboat.cluster.engine.ProcessScopedFactSink;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.engine.StateCopyingNodeProcess;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.network.PeerMessaging;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hosts one Paxos node from start to stop: feeds it messages and ticks, and executes its steps in
 * order. It uses one thread and batches waiting input, so that one disk write covers the batch.
 */
final class PaxosHost implements StateCopyingNodeProcess, LocalNodeProcess {
  private static final Logger LOG = LoggerFactory.getLogger(PaxosHost.class);
  private static final long ANSWER_MS = 3_000;
  private static final int INBOX = 4_096;
  private static final int BATCH = 256;
  private static final int TICKS_PER_HEARTBEAT = 4;
  private static final int KEPT_DECREES = 10_000;
  private static final long KEPT_DECREE_BYTES = 16 << 20;

  /** A repair applies the decrees that were decided while its copy was on the way. */
  private static final long KEPT_DURING_REPAIR_BYTES = 64 << 20;

  private final NodeId self;
  private final FactSink facts;
  private final PeerMessaging peers;
  private final PaxosDisk disk;
  private final DiskMonitor diskMonitor;
  private final PaxosNode node;
  private final PaxosNodeMonitor monitor;
  private final HeartbeatMonitor hearing;
  private final ReplicaProbe probe = new ReplicaProbe();
  private final SessionStore store = new SessionStore(probe);
  private final ClientHandler clients;
  private final Map<NodeId, Deque<CompletableFuture<byte[]>>> heartbeats = new HashMap<>();
  private final BlockingQueue<Runnable> inbox = new ArrayBlockingQueue<>(INBOX);
  private final Runnable drainSoon;
  private final Environment environment;
  private final SerialExecutor thread;

  /**
   * Called once, on the node's thread, when the node has stopped because it can no longer write.
   */
  private final Consumer<Throwable> whenBroken;

  private final long tickMicros;
  private final ElectionTimerMonitor timer;
  private final PaxosCompactor compactor;
  private final StateTransfers transfers;
  private long ticks;
  private volatile long fetchedSlot;
  private final Freezer freezer = new Freezer();
  private final CompletableFuture<Void> whenEnded = new CompletableFuture<>();
  private volatile boolean ended;

  private @Nullable CompletableFuture<Void> takingOver;

  /**
   * Reads the node's file, which must exist if the node has run before. This blocks, so never call
   * it on a thread that must not wait. The members are those of the configuration, and never
   * change.
   *
   * @throws IOException when the file cannot be used; the message can be shown to the user
   */
  PaxosHost(NodeSetup setup) throws IOException {
    ClusterConfig config = setup.config();
    this.self = setup.node();
    this.environment = setup.environment();
    this.facts = new ProcessScopedFactSink(() -> !ended, setup.facts());
    this.peers = PeerMessaging.of(self, setup.network(), setup.tcp());
    this.whenBroken = setup.onCrash();
    this.disk = PaxosDisk.open(setup.directory(), self, config.flushOnCommit(), setup.tookPart());
    this.diskMonitor = new DiskMonitor(self, facts);
    this.tickMicros = 1_000L * config.heartbeatMs() / TICKS_PER_HEARTBEAT;
    this.node =
        new PaxosNode(
            self,
            config.nodes(),
            new Timing(
                TICKS_PER_HEARTBEAT, (int) (1_000L * config.electionTimeoutMs() / tickMicros)),
            disk.memory(),
            new Random(config.seed() * 31 + self.number()));
    this.monitor = new PaxosNodeMonitor(self, node, facts, setup.leaders());
    this.timer = new ElectionTimerMonitor(self, config.heartbeatMs(), facts);
    this.clients = new ClientHandler(node, store);
    this.compactor = new PaxosCompactor(environment, self, disk, store);
    this.transfers =
        new StateTransfers(
            node, new TransferHost(), config.heartbeatMs(), new Random(environment.nextSeed()));
    this.hearing = new HeartbeatMonitor(self, config.heartbeatMs(), setup.facts()::nowMicros);
    this.thread = environment.newExecutor("paxos-" + self);
    this.drainSoon = thread.trigger(() -> runIfAlive(this::drainInbox));
  }

  /** Whether this directory contains a node's file. */
  public static boolean hasLog(Path directory) {
    return Files.exists(directory.resolve(PaxosDisk.FILE));
  }

  // Life cycle

  @Override
  public void join(Collection<NodeId> members, @Nullable CommandId cause) {
    peers.registerHandler(
        PaxosMessageClassifier.MESSAGE,
        (from, bytes) -> {
          PaxosMessage message = PaxosCodec.readMessage(bytes);
          enqueue(() -> receive(from, message));
        });
    peers.registerHandler(
        PaxosMessageClassifier.TRANSFER,
        (from, bytes) -> {
          TransferMessage message = PaxosCodec.readTransferMessage(bytes);
          enqueue(() -> transfers.receive(from, message));
        });
    peers.registerRequestHandler(PaxosMessageClassifier.HEARTBEAT, this::onHeartbeat);
    peers.registerRequestHandler(
        PaxosMessageClassifier.COMMAND,
        (from, bytes) -> onClientRequest(bytes, clients::onCommand));
    peers.registerRequestHandler(
        PaxosMessageClassifier.READ, (from, bytes) -> onClientRequest(bytes, clients::onRead));
    long stored = node.lastSlot();
    LocalReads.handlers(probe, () -> node.role() != Role.PROMOTABLE && node.decidedSlot() >= stored)
        .forEach((type, answer) ->
            peers.registerRequestHandler(
                type,
                (from, key) -> {
                  CompletableFuture<byte[]> result = new CompletableFuture<>();
                  enqueue(() -> result.complete(answer.apply(key)));
                  return result;
                }));
    run(() -> {
      facts.offer(
          self.value(), cause, new Fact.NodeStarted(self, node.ballot().number(), node.lastSlot()));
      executeStep();
      monitor.sample();
    });
    // A fixed delay, so that a pause of the machine does not count as silence of the leader.
    thread.scheduleWithFixedDelay(
        () -> runIfAlive(this::tick), tickMicros, tickMicros, TimeUnit.MICROSECONDS);
  }

  private void tick() {
    long timeoutMs = node.timeoutTicks() * tickMicros / 1_000;
    if (node.tick()) {
      timer.onRanOut(timeoutMs);
    } else {
      timer.onRunning(timeoutMs, node.timerTicks() * tickMicros / 1_000);
    }
    if (++ticks % TICKS_PER_HEARTBEAT == 0) {
      transfers.tick();
    }
    executeStep();
  }

  /** Runs a task on the node's thread. Does nothing after the node has stopped. */
  private void run(Runnable task) {
    try {
      thread.execute(() -> runIfAlive(task));
    } catch (RejectedExecutionException e) {
      LOG.debug("{} has ended", self, e);
    }
  }

  /** A node that failed in mid-step may be inconsistent and must stop. */
  private void runIfAlive(Runnable task) {
    if (ended) {
      return;
    }
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("{} has failed", self, e);
      onDiskFailure(new IOException("the node has failed: " + e, e));
    }
  }

  /**
   * Queues an incoming message. If the inbox is full, the message is dropped, as on a congested
   * network.
   */
  private void enqueue(Runnable message) {
    if (!inbox.offer(message)) {
      LOG.debug("{} has too much to do and drops a message", self);
    } else {
      drainSoon.run();
    }
  }

  private void drainInbox() {
    for (int i = 0; i < BATCH; i++) {
      Runnable message = inbox.poll();
      if (message == null) {
        break;
      }
      message.run();
    }
    executeStep();
    if (!inbox.isEmpty()) {
      drainSoon.run();
    }
  }

  // Steps

  /**
   * Executes the algorithm's step: writes records, sends messages, then applies decrees and answers
   * clients.
   */
  private void executeStep() {
    Effects step = node.step();
    try {
      if (!step.records().isEmpty()) {
        try (var _ = diskMonitor.startWrite()) {
          disk.append(step.records());
        }
      }
    } catch (IOException e) {
      onDiskFailure(e);
      return;
    }
    if (node.timerTicks() == 0) {
      timer.onReset();
    }
    monitor.afterStep(step);
    step.messages().forEach(each -> send(each.to(), each.message()));
    heartbeats.clear();
    if (step.state() != null) {
      store.restore(step.state().state());
      compactor.onCheckpoint(step.state().state().size());
    }
    clients.apply(step);
    if (!probe.isCorrupted()) {
      step.needState().forEach(transfers::offerTo);
    }

    completeTakeover();
    if (transfers.isRepairing()) {
      node.memory().trimDecrees(Integer.MAX_VALUE, KEPT_DURING_REPAIR_BYTES);
    } else {
      node.memory().trimDecrees(KEPT_DECREES, KEPT_DECREE_BYTES);
    }
    compactIfNeeded();
  }

  /** Stops the node, which can no longer persist promises. */
  private void onDiskFailure(IOException e) {
    disconnect();
    whenBroken.accept(e);
  }

  /** It waits for the end of a restore, because the checkpoint would have two states. */
  private void compactIfNeeded() {
    try {
      if (transfers.isWithheld()) {
        compactor.abandon();
      } else {
        compactor.advance(probe.stagedRestore() == 0);
      }
    } catch (IOException e) {
      onDiskFailure(e);
    }
  }

  // Messages

  private void send(NodeId to, PaxosMessage message) {
    byte[] bytes = PaxosCodec.write(message);
    switch (message) {
      case PaxosMessage.Heartbeat _ -> {
        peers.count(to, MessageKind.HEARTBEAT);
        peers
            .request(to, PaxosMessageClassifier.HEARTBEAT, bytes)
            .thenApply(PaxosCodec::readMessage)
            .thenAccept(answer -> enqueue(() -> receive(to, answer)));
      }
      case PaxosMessage.Following _, PaxosMessage.Rejected _ -> {
        Deque<CompletableFuture<byte[]>> waiting = heartbeats.get(to);
        if (waiting == null || waiting.isEmpty()) {
          peers.send(to, PaxosMessageClassifier.MESSAGE, bytes);
        } else {
          waiting.removeFirst().complete(bytes);
        }
      }
      case PaxosMessage.Promise _,
          PaxosMessage.Accepted _,
          PaxosMessage.Consent _,
          PaxosMessage.RejoinResponse _ ->
          peers.send(to, PaxosMessageClassifier.MESSAGE, bytes);
      default -> {
        peers.count(to, PaxosMessageClassifier.kindOf(message));
        peers.send(to, PaxosMessageClassifier.MESSAGE, bytes);
        monitor.onSent(to, message);
      }
    }
  }

  private void receive(NodeId from, PaxosMessage message) {
    monitor.beforeReceive(from, message);
    switch (message) {
      case PaxosMessage.Heartbeat _, PaxosMessage.Accept _ -> hearing.onLeaderMessage(from);
      case PaxosMessage.Following _, PaxosMessage.Accepted _ -> hearing.onFollowerResponse(from);
      default -> {
        // Not sent regularly.
      }
    }
    node.receive(from, message);
    // While answers are missing, following the clients' writes brings a rejoin no nearer.
    if (message instanceof PaxosMessage.Decided && !node.lacksRejoinAnswers()) {
      fetchedSlot = node.decidedSlot();
    }
  }

  private final class TransferHost implements StateTransfers.Host {
    @Override
    public void send(NodeId to, PaxosMessage message) {
      PaxosHost.this.send(to, message);
    }

    @Override
    public void send(NodeId to, TransferMessage message) {
      if (message instanceof TransferMessage.Part) {
        peers.count(to, MessageKind.INSTALL);
      }
      peers.send(to, PaxosMessageClassifier.TRANSFER, PaxosCodec.write(message));
    }

    @Override
    public CompletableFuture<StateDonor.Encoded> captureState() {
      executeStep(); // so that the state has every decided slot
      long slot = node.decidedSlot();
      Supplier<Bytes> state = store.captureState();
      return CompletableFuture.supplyAsync(
              () -> StateDonor.Encoded.of(slot, state.get()), environment.slowWork("paxos-state"))
          .whenCompleteAsync((_, _) -> {}, PaxosHost.this::run);
    }

    @Override
    public void onStateReceived(
        NodeId from, PaxosMessage.State state, @Nullable CompletableFuture<Void> repair) {
      receive(from, state);
      executeStep();
      try {
        if (repair == null || ended) {
          return;
        }
        if (StateCopy.load(state, node.memory(), store)) {
          compactor.compactNow();
          repair.complete(null);
        } else {
          repair.completeExceptionally(
              new RefusedByNodeException(Explanation.COPY_OUTDATED.of(from)));
        }
      } catch (IOException e) {
        onDiskFailure(e);
      }
    }
  }

  private CompletableFuture<byte[]> onHeartbeat(NodeId from, byte[] bytes) {
    PaxosMessage message = PaxosCodec.readMessage(bytes);
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    enqueue(() -> {
      heartbeats.computeIfAbsent(from, each -> new ArrayDeque<>()).addLast(answer);
      receive(from, message);
    });
    return answer;
  }

  // Clients

  private CompletableFuture<byte[]> onClientRequest(
      byte[] bytes, BiConsumer<Decree, CompletableFuture<byte[]>> handler) {
    Decree operation = PaxosCodec.readDecree(bytes);
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    enqueue(() -> handler.accept(operation, answer));
    return answer;
  }

  // Observation

  @Override
  public void sample() {
    diskMonitor.sample();
    run(monitor::sample);
  }

  @Override
  public NodeReport lastReport() {
    return monitor.report();
  }

  @Override
  public ReplicaProbe probe() {
    return probe;
  }

  @Override
  public long catchUpProgress() {
    return fetchedSlot + transfers.progress();
  }

  @Override
  public List<LinkSuspicion> suspicions(Collection<NodeId> members) {
    return hearing.suspicions(members, lastReport().role() == Role.LEADER);
  }

  @Override
  public void reconnectMember(NodeId member) {
    // Paxos never stops contacting a member, so there is nothing to reset.
  }

  // Operator requests

  /** Runs a request on the node's thread. Without an answer in time its result is not known. */
  private <T> CompletableFuture<T> request(Consumer<CompletableFuture<T>> task) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    run(() -> {
      try {
        task.accept(answer);
      } catch (RuntimeException e) {
        answer.completeExceptionally(e);
      }
      executeStep();
    });
    return environment.orTimeout(answer, Duration.ofMillis(ANSWER_MS));
  }

  @Override
  public <T> CompletableFuture<T> runWithState(Function<ReplicaProbe, T> task) {
    return request(answer -> answer.complete(task.apply(probe)));
  }

  @Override
  public CompletableFuture<Long> findCommand(byte[] argument, long fromIndex) {
    return request(
        answer -> answer.complete(node.memory().findCommand(Bytes.of(argument), fromIndex)));
  }

  @Override
  public boolean hasKnownLeader() {
    return lastReport().leader() != null;
  }

  /** Paxos needs no handover: any node can lead with a higher ballot. */
  @Override
  public CompletableFuture<?> acquireLeadership() {
    return this.<Void>request(answer -> {
      requireVoter();
      takingOver = answer;
      node.forceCampaign();
    });
  }

  private void requireVoter() {
    if (node.role() == Role.PROMOTABLE) {
      throw new RefusedByNodeException(Explanation.PAXOS_REJOINING.of(self));
    }
  }

  private void completeTakeover() {
    CompletableFuture<Void> asked = takingOver;
    if (asked != null && node.role() != Role.CANDIDATE) {
      takingOver = null;
      if (node.role() == Role.LEADER) {
        asked.complete(null);
      } else {
        asked.completeExceptionally(new RefusedByNodeException(Explanation.BALLOT_LOST.of(self)));
      }
    }
  }

  @Override
  public CompletableFuture<Void> stepDown() {
    return request(answer -> {
      if (node.role() != Role.LEADER) {
        throw new RefusedByNodeException(Explanation.NOT_LEADER.of(self));
      }
      node.stepDown();
      answer.complete(null);
    });
  }

  @Override
  public CompletableFuture<Void> startElection() {
    return request(answer -> {
      if (node.role() == Role.LEADER) {
        throw new RefusedByNodeException(Explanation.IS_LEADER.of(self));
      }
      requireVoter();
      node.forceCampaign();
      answer.complete(null);
    });
  }

  @Override
  public CompletableFuture<Void> copyStateOf(NodeId donor) {
    CompletableFuture<Void> copied = new CompletableFuture<>();
    var _ =
        whenEnded.thenRun(() ->
            copied.completeExceptionally(new ExplainedIOException(Explanation.PROCESS_ENDED.of())));
    return this.<Void>request(
            started -> {
              transfers.copyFrom(donor, copied);
              started.complete(null);
            })
        .thenCompose(_ -> copied);
  }

  @Override
  public CompletableFuture<Void> withholdState(boolean withheld) {
    transfers.setWithheld(withheld);
    return CompletableFuture.completedFuture(null);
  }

  // Faults and shutdown

  @Override
  public CompletableFuture<Long> delayDiskWrites(int delayMs) {
    return diskMonitor.setDelay(delayMs);
  }

  @Override
  public void freeze() {
    freezer.freeze(this::run);
  }

  @Override
  public void unfreeze() {
    freezer.unfreeze();
  }

  private void disconnect() {
    ended = true;
    whenEnded.complete(null);
    peers.shutDown();
  }

  @Override
  public CompletableFuture<Void> discard() {
    disconnect();
    unfreeze();
    var _ = diskMonitor.setDelay(0);
    CompletableFuture<Void> closed = new CompletableFuture<>();
    thread.execute(() -> {
      try (disk) {
        compactor.abandon();
      } catch (IOException e) {
        LOG.warn("The file of {} could not be closed", self, e);
      } finally {
        closed.complete(null);
      }
    });
    thread.shutdown();
    return closed;
  }
}
