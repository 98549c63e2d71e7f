package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.Freezer;
import io.lifeboat.cluster.engine.JournaledNodeProcess;
import io.lifeboat.cluster.engine.LocalNodeProcess;
import io.lifeboat.cluster.engine.NodeSetup;
import io.lifeboat.cluster.engine.ReconfigurableNodeProcess;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import io.lifeboat.cluster.storage.journal.ChecksumWriter;
import io.lifeboat.cluster.storage.journal.SegmentFile;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One process of a node: an Atomix Raft server with its own directory, messaging and threads. A
 * restarted node is a new object on the same directory. This class carries out the requests of the
 * cluster.
 */
final class AtomixNode
    implements JournaledNodeProcess, ReconfigurableNodeProcess, LocalNodeProcess {
  private static final Logger LOG = LoggerFactory.getLogger(AtomixNode.class);
  private static final Duration ACT_LIMIT = Duration.ofSeconds(3);
  private static final Duration READ_LIMIT = Duration.ofSeconds(5);

  private static final Duration COMPACTION_LIMIT = Duration.ofMinutes(1);
  private static final int MAX_ENTRIES = 200;

  private final AtomixComponents components;
  private final NodeId self;
  private final GuardedContext context;
  private final RaftThread thread;
  private final JournalFiles journal = new JournalFiles(this::segments);
  private final Freezer freezer = new Freezer();
  private final AtomicBoolean sampling = new AtomicBoolean();
  private volatile long committed;

  /**
   * Opens the node's log. This takes up to some seconds, so never call it on a thread that must not
   * wait.
   *
   * @param seam a hook between the node and its network, where single messages can be delayed
   * @throws IOException when the node's last vote is no longer known
   */
  AtomixNode(NodeSetup setup, UnaryOperator<ClusterCommunicationService> seam) throws IOException {
    this.components = new AtomixComponents(setup, seam);
    this.self = components.self;
    this.context = components.context;
    this.thread = components.thread;
  }

  /**
   * Joins the cluster. {@code NodeStarted} reports when this is done. A configuration that the node
   * has stored takes precedence.
   *
   * @param voters the initial configuration of the cluster, including this node
   */
  @Override
  public void join(Collection<NodeId> voters, @Nullable CommandId cause) {
    joinCluster(components.server::bootstrap, voters, cause);
  }

  /**
   * Asks to be added to a running cluster (Raft §6): first as a learner, then as a voter once it
   * has all committed entries. Use it for a node with an empty directory, and for a restart of a
   * node that was added like this, but never for a node of the initial configuration. While another
   * change is in progress, the node waits and asks again.
   *
   * @param contacts voters to ask; those that do not lead forward the request
   * @return completes when this node votes, without a time limit, and fails when its process ends
   */
  @Override
  public CompletableFuture<Void> joinAsLearner(
      Collection<NodeId> contacts, @Nullable CommandId cause) {
    joinCluster(components.server::join, contacts, cause);
    return components.monitor.whenVoter().copy();
  }

  /**
   * The engine sets its first configuration on the calling thread. If that of a leader arrived on
   * the Raft thread at the same time, it could list a member twice, and miscount every quorum.
   */
  private void joinCluster(
      Function<Collection<MemberId>, CompletableFuture<?>> entry,
      Collection<NodeId> voters,
      @Nullable CommandId cause) {
    List<MemberId> members = voters.stream().map(ClusterNetwork::memberId).toList();
    thread.run(() -> {
      components.appends.startIfAlone();
      context.configurations().start();
      entry
          .apply(members)
          .whenComplete((started, error) -> {
            if (error != null) {
              LOG.debug("{} ended before it had joined", self, error);
            }
          });
      thread.run(() -> onStarted(cause)); // after the engine has taken its role
    });
  }

  private void onStarted(@Nullable CommandId cause) {
    components.facts.offer(
        self.value(),
        cause,
        new Fact.NodeStarted(self, context.getTerm(), context.getLogWriter().getLastIndex()));
    context.replayCommitted();
    components.monitor.sample();
    components.pauses.start();
  }

  /**
   * Checks the node on its own thread: its levels, log and configuration, the leader that it
   * follows, and the members that it leads. Changes are reported as facts.
   */
  @Override
  public void sample() {
    components.disk.sample();
    if (!sampling.compareAndSet(false, true)) {
      return; // the node is frozen or busy, and one check is enough when it continues
    }
    context
        .getThreadContext()
        .execute(() -> {
          sampling.set(false);
          if (!components.hasEnded()) {
            components.acknowledged.recordAppended(context.getCommitIndex());
            components.roles.reportNewTerm();
            components.roles.checkReady(); // its own timer does not run out in a pause
            components.monitor.sample();
            components.timer.sample();
          }
        });
  }

  /** Reports without waking the node's thread. */
  @Override
  public void sampleContact() {
    components.leader.publish();
    components.timer.sample();
  }

  @Override
  public NodeReport lastReport() {
    return components.monitor.lastReport();
  }

  @Override
  public ReplicaProbe probe() {
    return components.probe;
  }

  @Override
  public long catchUpProgress() {
    return components.catchUpProgress.get();
  }

  /**
   * How long this node has gone without hearing from other members, and the resulting suspicion
   * level. A leader monitors all members; any other node monitors its last leader.
   */
  @Override
  public List<LinkSuspicion> suspicions(Collection<NodeId> members) {
    return components.heartbeats.suspicions(members, context.getRole() == RaftServer.Role.LEADER);
  }

  /**
   * Runs a task with this replica's state between two entries, on the thread that applies them.
   * Fails with {@link RefusedByNodeException} when the node's process has ended, and with a timeout
   * after 3 s when that thread is busy; the task may still run later.
   */
  @Override
  public <T> CompletableFuture<T> runWithState(Function<ReplicaProbe, T> task) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    context
        .getServiceManager()
        .executor()
        .execute(() -> {
          if (components.hasEnded()) {
            answer.completeExceptionally(
                new RefusedByNodeException(Explanation.PROCESS_ENDED.of()));
            return;
          }
          try {
            answer.complete(task.apply(components.probe));
          } catch (RuntimeException e) {
            answer.completeExceptionally(e);
          }
        });
    return components.environment.orTimeout(answer, ACT_LIMIT);
  }

  /** Whether this node knows a leader. Callable from any thread. */
  @Override
  public boolean hasKnownLeader() {
    return context.getLeader() != null;
  }

  /**
   * Asks the current leader to hand over to this node. Fails with {@link RefusedByNodeException}
   * when the leader stays, and with {@code BehindLeaderException} when this node did not catch up
   * in time.
   */
  @Override
  public CompletableFuture<?> acquireLeadership() {
    return thread.call(components.leadership::acquire);
  }

  /**
   * Forgets earlier failures of a member. Without this, the engine's leader may wait up to a minute
   * before it contacts the member again.
   */
  @Override
  public void reconnectMember(NodeId member) {
    thread.run(() -> {
      RaftMemberContext state = context.getCluster().getMemberState(MemberId.from(member.value()));
      if (state != null) {
        state.resetFailureCount();
      }
    });
  }

  /**
   * Makes this leader a follower of the same term that knows no leader. Done when the future
   * completes. It fails with {@link RefusedByNodeException} when the node does not lead, and with a
   * timeout after 3 s when its thread is blocked; the leader may still step down later.
   */
  @Override
  public CompletableFuture<Void> stepDown() {
    return thread.runWithTimeout(ACT_LIMIT, components.leadership::stepDown);
  }

  /**
   * Makes this follower a candidate now, without a pre-vote (Raft §5.2). When the future completes,
   * the election has started but may not be won. Fails as {@link #stepDown} does, or when the node
   * leads, is a candidate already, or has no vote.
   */
  @Override
  public CompletableFuture<Void> startElection() {
    return thread.runWithTimeout(ACT_LIMIT, components.leadership::startElection);
  }

  /**
   * Makes this leader remove a member from the configuration, possibly itself, whether the member
   * runs or not. When the future completes, the new configuration is committed; then stop the
   * member at once and delete its files. {@link RefusedByNodeException} means that nothing was
   * changed, and {@code NoSuchMemberException} that nothing needs to be. After any other failure,
   * including the timeout of 10 s, the result is not known.
   */
  @Override
  public CompletableFuture<Void> removeMember(NodeId member) {
    return thread.callWithTimeout(
        MembershipController.CHANGE_LIMIT,
        () ->
            components
                .membership
                .remove(member)
                .whenComplete((done, error) -> components.monitor.sampleConfiguration()));
  }

  /** Whether a node is in the configuration. Fails unless this node leads and no change is open. */
  @Override
  public CompletableFuture<Boolean> hasMember(NodeId node) {
    return thread.getWithTimeout(ACT_LIMIT, () -> components.membership.has(node));
  }

  /**
   * Reads the existing entries of this node's journal in a range. The files are read on another
   * thread.
   *
   * @param count at most 200
   */
  @Override
  public CompletableFuture<List<LogEntry>> readLog(long from, int count) {
    long begin = Math.max(1, from);
    int limit = Math.max(0, Math.min(count, MAX_ENTRIES));
    return thread
        .getWithTimeout(READ_LIMIT, () -> context.getLogWriter().getLastIndex())
        .thenApplyAsync(
            last -> journal.entries(begin, limit, last),
            components.environment.slowWork("read-log"));
  }

  @Override
  public CompletableFuture<Long> findCommand(byte[] argument, long fromIndex) {
    return thread.getWithTimeout(
        READ_LIMIT, () -> context.getLog().findCommand(argument, fromIndex));
  }

  @Override
  public CompletableFuture<Compaction.Need> compactionNeed() {
    return thread.getWithTimeout(READ_LIMIT, () -> components.compactor.compactionNeed());
  }

  @Override
  public CompletableFuture<Long> prepareCompaction(Compaction.Extent extent) {
    return thread
        .callWithTimeout(COMPACTION_LIMIT, () -> components.compactor.prepare(extent))
        .thenApply(captured -> captured ? components.probe.lastIndex() : 0);
  }

  @Override
  public CompletableFuture<Compaction> compact() {
    return thread.callWithTimeout(COMPACTION_LIMIT, components.compactor::compact);
  }

  @Override
  public CompletableFuture<Long> delayDiskWrites(int delayMs) {
    return components.disk.setDelay(delayMs);
  }

  /** Blocks the Raft thread: the node keeps its memory but does not respond. */
  @Override
  public void freeze() {
    freezer.freeze(thread::run);
  }

  @Override
  public void unfreeze() {
    freezer.unfreeze();
  }

  /**
   * Ends the server's threads and closes its files, without informing other nodes. When the future
   * completes, a new process can use the directory.
   */
  @Override
  public CompletableFuture<Void> discard() {
    components.disconnect();
    unfreeze();
    var _ = components.disk.setDelay(0);
    components
        .monitor
        .whenVoter()
        .completeExceptionally(new RefusedByNodeException(Explanation.PROCESS_ENDED.of()));
    // The log is closed on the Raft thread, by its last task, so that no task finds it closed.
    CompletableFuture<Void> closed =
        CompletableFuture.runAsync(this::closeEngine, context.getThreadContext());
    return closed.handleAsync(
        (done, error) -> {
          if (error != null) {
            LOG.debug("{} did not leave its role cleanly", self, error);
          }
          thread.abandonRequests();
          components.closeFiles();
          return null;
        },
        components.environment.slowWork("close-" + self));
  }

  private void closeEngine() {
    try {
      context.transition(RaftServer.Role.INACTIVE);
    } finally {
      committed = context.getCommitIndex();
      context.close();
    }
  }

  /** The node's own report, read on its own thread. */
  @Override
  public CompletableFuture<AcknowledgedState.State> acknowledgedVote() {
    return thread.getWithTimeout(READ_LIMIT, () -> components.acknowledged.state());
  }

  /** The files of the log as the engine knows them. Their headers may be damaged by now. */
  private List<SegmentFile.Name> segments() {
    return IndexedLog.filesOf(context.getLog());
  }

  /**
   * The engine's last reported state, for a comparison with its files. It is exact once {@link
   * #discard} has completed, and slightly old before.
   */
  public ChecksumWriter.EngineState lastKnownState() {
    AcknowledgedState.State state = components.acknowledged.state();
    return new ChecksumWriter.EngineState(
        Math.max(committed, components.monitor.lastReport().commitIndex()),
        state.term(),
        state.vote());
  }
}
