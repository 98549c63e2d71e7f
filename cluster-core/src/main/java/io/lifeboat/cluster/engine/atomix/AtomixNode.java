package io.lifeboat.cluster.engine.atomix;

import com.google.common.base.Throwables;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.impl.DefaultRaftServer;
import io.atomix.protocols.raft.partition.impl.RaftServerCommunicator;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.QueryResponse;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.protocol.TransferRequest;
import io.atomix.protocols.raft.protocol.TransferResponse;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.DiskMonitor;
import io.lifeboat.cluster.engine.HeartbeatMonitor;
import io.lifeboat.cluster.engine.JournaledNodeProcess;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.engine.LocalNodeProcess;
import io.lifeboat.cluster.engine.LocalReads;
import io.lifeboat.cluster.engine.ProcessScopedFactSink;
import io.lifeboat.cluster.engine.ReconfigurableNodeProcess;
import io.lifeboat.cluster.engine.RecordSource;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.journal.AcknowledgedState;
import io.lifeboat.cluster.journal.ChecksumWriter;
import io.lifeboat.cluster.journal.RecordChecksums;
import io.lifeboat.cluster.journal.SegmentFile;
import io.lifeboat.cluster.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.EndpointServices;
import io.lifeboat.cluster.network.TcpEndpoints;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One process of a node: an Atomix Raft server with its own directory, messaging and threads. A
 * restarted node is a new object on the same directory. It reports the server's events as facts, on
 * the server's own threads, which must never wait.
 */
public final class AtomixNode
    implements JournaledNodeProcess, ReconfigurableNodeProcess, LocalNodeProcess, RecordSource {
  private static final Logger LOG = LoggerFactory.getLogger(AtomixNode.class);
  private static final Duration ACT_LIMIT = Duration.ofSeconds(3);
  private static final Duration READ_LIMIT = Duration.ofSeconds(5);

  /**
   * The time limit for a change of the configuration. It is one log entry and takes milliseconds
   * with a majority.
   */
  private static final Duration CHANGE_LIMIT = Duration.ofSeconds(10);

  private static final Duration COMPACTION_LIMIT = Duration.ofMinutes(1);
  private static final int ENTRIES_LIMIT = 200;
  private static final int LONGEST_CATCH_UP_MS = 2_000;

  private final NodeId self;
  private final FactSink facts;
  private final EndpointServices endpoint;
  private final DiskMonitor disk;
  private final VoteGuard guard;
  private final PreVoteTieBreaker preVotes;
  private final AcknowledgedState mark;
  private final GuardedContext context;
  private final RaftThread thread;
  private final RaftServer server;
  private final ReplicaProbe probe = new ReplicaProbe();
  private final HeartbeatMonitor hearing;
  private final LeaderContactTracker leader;
  private final RoleMonitor roles;
  private final ReadGate reads;
  private final LeadershipTransfer transfer;
  private final ProcessPauseGuard pauses;
  private final RaftNodeMonitor watch;
  private final LeadershipController leadership;
  private final MembershipController membership;
  private final JournalFiles journal;
  private final AppendGuard appends;
  private final CandidateGuard candidates;
  private final RecordGuard records;
  private final SnapshotReceiver receiver;
  private final Compactor compactor;
  private final long lastIndexAtStart;
  private final AtomicBoolean looking = new AtomicBoolean();
  private volatile @Nullable CountDownLatch frozen;
  private volatile boolean ended;
  private volatile long committed;

  /**
   * Opens the node's log. This takes up to some seconds, so never call it on a thread that must not
   * wait.
   *
   * @param directory the directory of the node; its log was checked before
   * @param isOn which guards are on; read for each message
   * @throws IOException when the node's last vote is no longer known
   */
  public AtomixNode(
      NodeId self,
      ClusterConfig config,
      ClusterNetwork network,
      TcpEndpoints tcp,
      Path directory,
      FactSink facts,
      LeaderListener leaders,
      Predicate<SwitchName> isOn)
      throws IOException {
    this(self, config, network, tcp, directory, facts, leaders, isOn, UnaryOperator.identity());
  }

  /**
   * @param seam a hook inserted between the node and its network, where single messages can be
   *     delayed
   */
  AtomixNode(
      NodeId self,
      ClusterConfig config,
      ClusterNetwork network,
      TcpEndpoints tcp,
      Path directory,
      FactSink facts,
      LeaderListener leaders,
      Predicate<SwitchName> isOn,
      UnaryOperator<RaftServerProtocol> seam)
      throws IOException {
    this.self = self;
    this.facts = new ProcessScopedFactSink(() -> !ended, facts);
    this.disk = new DiskMonitor(self, this.facts);
    this.guard =
        VoteGuard.open(self, directory, () -> isOn.test(SwitchName.VOTE_GUARD), disk, this.facts);
    this.preVotes =
        new PreVoteTieBreaker(
            self, System::nanoTime, Duration.ofMillis(config.electionTimeoutMs() / 2));
    this.mark = AcknowledgedState.open(self, directory);
    RecordChecksums.prepare(self, directory);
    this.endpoint = EndpointServices.of(self, network, tcp);
    GuardedContext opened = null;
    try {
      RaftServerCommunicator communicator =
          new RaftServerCommunicator(
              RaftProtocolNamespace.PREFIX,
              RaftProtocolNamespace.SERIALIZER,
              endpoint.communication());
      this.hearing = new HeartbeatMonitor(self, config.heartbeatMs(), facts::nowMicros);
      ConfigurationChangeGate gate = new ConfigurationChangeGate();
      ObservedRaftProtocol protocol =
          new ObservedRaftProtocol(
              self,
              seam.apply(communicator),
              network.counters(),
              this.facts,
              new ProtocolHandler(2L * config.electionTimeoutMs(), isOn),
              guard,
              preVotes,
              gate,
              new HeartbeatDeduplicator(config.heartbeatMs(), System::currentTimeMillis));
      LogMonitor log = new LogMonitor(self, this.facts);
      opened =
          new GuardedContext(
              self,
              config,
              directory,
              endpoint.membership(),
              protocol,
              probe,
              log,
              mark,
              disk,
              isOn);
      this.context = opened;
      raiseTermToLastVote();
      this.lastIndexAtStart = context.getLogWriter().getLastIndex();
      mark.invalidateFrom(lastIndexAtStart + 1);
      this.thread = new RaftThread(context.getThreadContext(), () -> ended);
      this.leader = new LeaderContactTracker(self, this.facts);
      this.roles = new RoleMonitor(self, context, thread, this.facts, leaders);
      LeaderReplica replica = new LeaderReplica(context, thread, protocol);
      this.reads = readGate(config, replica);
      this.transfer = new LeadershipTransfer(self, replica, catchUpLimit(config));
      this.pauses =
          new ProcessPauseGuard(
              new EngineFollower(context, thread, leader),
              Duration.ofMillis(config.heartbeatMs()),
              Duration.ofMillis(config.electionTimeoutMs() / 2));
      this.journal = new JournalFiles(this::segments);
      this.watch = new RaftNodeMonitor(self, context, log, leader, this.facts);
      CleanTruncation truncation =
          new CleanTruncation(context.getLog(), GuardedContext.maxEntryBytes(config));
      this.appends = new AppendGuard(context, log, truncation, mark, watch::beforeRemoval);
      this.candidates = new CandidateGuard(context, () -> isOn.test(SwitchName.CANDIDATE_GUARD));
      this.records =
          new RecordGuard(
              self, context, thread, this.facts, leaders, () -> isOn.test(SwitchName.RECORD_GUARD));
      context.getLog().setVerifier(records);
      // A leader adopts a configuration one task after it appends it.
      context
          .configurations()
          .onChange(() -> thread.run(() -> thread.run(watch::sampleConfiguration)));
      this.receiver = new SnapshotReceiver(context);
      this.compactor = new Compactor(context, thread, watch::beforeRemoval);
      this.leadership = new LeadershipController(self, context);
      this.membership = new MembershipController(self, context, gate);
      context.addRoleChangeListener(this::onRoleChanged);
      context.addLeaderElectionListener(elected -> roles.reportNewTerm());
      this.server = new DefaultRaftServer(context);
      LocalReads.handlers(probe, this::hasAppliedStoredEntries)
          .forEach(
              (type, answer) ->
                  endpoint
                      .messaging()
                      .registerHandler(type, (sender, key) -> serveLocalRead(key, answer)));
    } catch (Throwable e) {
      endpoint.messaging().shutDown();
      guard.close();
      mark.close();
      if (opened != null) {
        opened.close();
      }
      throw e;
    }
  }

  /**
   * How long a node may take to catch up for a leadership transfer. It is shorter than the request
   * timeout, because a leader must not step down when one node does not answer.
   */
  private static Duration catchUpLimit(ClusterConfig config) {
    return Duration.ofMillis(Math.min(config.electionTimeoutMs(), LONGEST_CATCH_UP_MS));
  }

  private ReadGate readGate(ClusterConfig config, LeaderReplica replica) {
    Duration limit = Duration.ofMillis(config.electionTimeoutMs());
    Duration patience = Duration.ofMillis(Math.max(5, config.heartbeatMs() / 4));
    return new ReadGate(replica, new LeadershipConfirmation(self, replica, patience, limit), limit);
  }

  /**
   * Raises the engine's term to the last term in which this node voted. Call this before the node
   * is on the network.
   */
  private void raiseTermToLastVote() {
    long kept = context.getTerm();
    long promised = guard.reconcileTerm(kept);
    if (promised > kept) {
      LOG.warn("{} voted in term {}, but its engine has kept term {} only", self, promised, kept);
      context.setTerm(promised);
    }
  }

  /**
   * Answers from this replica's own state. The request passes the Raft thread, so that a frozen
   * node does not answer, and then waits for the entries that are being applied.
   */
  private CompletableFuture<byte[]> serveLocalRead(byte[] key, Function<byte[], byte[]> replica) {
    return CompletableFuture.supplyAsync(() -> key, context.getThreadContext())
        .thenApplyAsync(replica, context.getServiceManager().executor());
  }

  /** A leader may have removed some of the entries that the node started with. */
  private boolean hasAppliedStoredEntries() {
    long applied = context.getLastApplied();
    boolean hasNoState = probe.lastIndex() == 0 && applied <= context.getSnapshotStore().index();
    return !hasNoState && applied >= Math.min(lastIndexAtStart, watch.lastReport().lastLogIndex());
  }

  private void onRoleChanged(RaftServer.Role role) {
    if (ended) {
      return;
    }
    if (role == RaftServer.Role.LEADER) {
      reads.onElected(context.getTerm(), context.getLogWriter().getLastIndex());
    } else {
      reads.onLeadershipLost();
    }
    roles.onRoleChanged(role);
    if (role == RaftServer.Role.LEADER) {
      hearing.onElected();
      watch.sample();
    }
  }

  /**
   * Joins the cluster. {@code NodeStarted} reports when this is done. A configuration that the node
   * has stored takes precedence.
   *
   * @param voters the initial configuration of the cluster, including this node
   */
  @Override
  public void join(Collection<NodeId> voters, @Nullable CommandId cause) {
    joinCluster(server::bootstrap, voters, cause);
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
    joinCluster(server::join, contacts, cause);
    return watch.whenVoter().copy();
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
    thread.run(
        () -> {
          appends.startIfAlone();
          context.configurations().start();
          entry
              .apply(members)
              .whenComplete(
                  (started, error) -> {
                    if (error != null) {
                      LOG.debug("{} ended before it had joined", self, error);
                    }
                  });
          thread.run(() -> onStarted(cause)); // after the engine has taken its role
        });
  }

  private void onStarted(@Nullable CommandId cause) {
    facts.offer(
        self.value(),
        cause,
        new Fact.NodeStarted(self, context.getTerm(), context.getLogWriter().getLastIndex()));
    context.replayCommitted();
    watch.sample();
    pauses.start();
  }

  /**
   * Checks the node on its own thread: its levels, log and configuration, the leader that it
   * follows, and the members that it leads. Changes are reported as facts.
   */
  @Override
  public void sample() {
    disk.sample();
    if (!looking.compareAndSet(false, true)) {
      return; // the node is frozen or busy, and one check is enough when it continues
    }
    context
        .getThreadContext()
        .execute(
            () -> {
              looking.set(false);
              if (!ended) {
                mark.recordAppended(context.getCommitIndex());
                roles.reportNewTerm();
                watch.sample();
              }
            });
  }

  /** Reports without waking the node's thread. */
  @Override
  public void sampleContact() {
    leader.publish();
  }

  /** The last levels that it reported. */
  @Override
  public NodeReport lastReport() {
    return watch.lastReport();
  }

  @Override
  public ReplicaProbe probe() {
    return probe;
  }

  /**
   * How long this node has gone without hearing from other members, and the resulting suspicion
   * level. A leader monitors all members; any other node monitors its last leader.
   */
  @Override
  public List<LinkSuspicion> suspicions(Collection<NodeId> members) {
    return hearing.suspicions(members, context.getRole() == RaftServer.Role.LEADER);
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
        .execute(
            () -> {
              if (ended) {
                answer.completeExceptionally(
                    new RefusedByNodeException(Explanation.PROCESS_ENDED.of()));
                return;
              }
              try {
                answer.complete(task.apply(probe));
              } catch (RuntimeException e) {
                answer.completeExceptionally(e);
              }
            });
    return answer.orTimeout(ACT_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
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
    return server.promote().exceptionallyCompose(TransferRefusalCodec::decode);
  }

  /**
   * Forgets earlier failures of a member. Without this, the engine's leader may wait up to a minute
   * before it contacts the member again.
   */
  @Override
  public void reconnectMember(NodeId member) {
    thread.run(
        () -> {
          RaftMemberContext state =
              context.getCluster().getMemberState(MemberId.from(member.value()));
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
    return thread.runWithTimeout(ACT_LIMIT, leadership::stepDown);
  }

  /**
   * Makes this follower a candidate now, without a pre-vote (Raft §5.2). When the future completes,
   * the election has started but may not be won. Fails as {@link #stepDown} does, or when the node
   * leads, is a candidate already, or has no vote.
   */
  @Override
  public CompletableFuture<Void> startElection() {
    return thread.runWithTimeout(ACT_LIMIT, leadership::startElection);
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
        CHANGE_LIMIT,
        () -> membership.remove(member).whenComplete((done, error) -> watch.sampleConfiguration()));
  }

  /** Whether a node is in the configuration. Fails unless this node leads and no change is open. */
  @Override
  public CompletableFuture<Boolean> hasMember(NodeId node) {
    return thread.callWithTimeout(
        ACT_LIMIT, () -> CompletableFuture.completedFuture(membership.has(node)));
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
    int limit = Math.max(0, Math.min(count, ENTRIES_LIMIT));
    return thread
        .callWithTimeout(
            READ_LIMIT,
            () -> CompletableFuture.completedFuture(context.getLogWriter().getLastIndex()))
        .thenApplyAsync(last -> journal.entries(begin, limit, last));
  }

  @Override
  public CompletableFuture<Compaction.Need> compactionNeed() {
    return thread.callWithTimeout(
        READ_LIMIT, () -> CompletableFuture.completedFuture(compactor.compactionNeed()));
  }

  @Override
  public CompletableFuture<Long> prepareCompaction(Compaction.Extent extent) {
    return thread
        .callWithTimeout(COMPACTION_LIMIT, () -> compactor.prepare(extent))
        .thenApply(captured -> captured ? probe.lastIndex() : 0);
  }

  @Override
  public CompletableFuture<Compaction> compact() {
    return thread.callWithTimeout(COMPACTION_LIMIT, compactor::compact);
  }

  @Override
  public CompletableFuture<Long> delayDiskWrites(int delayMs) {
    return disk.setDelay(delayMs);
  }

  /** Blocks the Raft thread: the node keeps its memory but does not respond. */
  @Override
  public void freeze() {
    CountDownLatch latch = new CountDownLatch(1);
    frozen = latch;
    thread.run(
        () -> {
          try {
            latch.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  /** Releases the Raft thread, which then handles all messages that arrived meanwhile. */
  @Override
  public void unfreeze() {
    CountDownLatch latch = frozen;
    if (latch != null) {
      frozen = null;
      latch.countDown();
    }
  }

  /** Takes the node off the network immediately and permanently. */
  @Override
  public void disconnect() {
    ended = true;
    endpoint.messaging().shutDown();
  }

  /**
   * Ends the server's threads and closes its files, without informing other nodes. When the future
   * completes, a new process can use the directory.
   */
  @Override
  public CompletableFuture<Void> discard() {
    disconnect();
    unfreeze();
    var _ = disk.setDelay(0);
    watch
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
          guard.close();
          mark.close();
          return null;
        });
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
    return thread.callWithTimeout(
        READ_LIMIT, () -> CompletableFuture.completedFuture(mark.state()));
  }

  @Override
  public AcknowledgedState.PendingRange newRecords() {
    return mark.takePendingRange();
  }

  @Override
  public List<SegmentFile.Name> segments() {
    return IndexedLog.filesOf(context.getLog());
  }

  @Override
  public void confirmNewRecords() {
    mark.confirmPendingRange();
  }

  @Override
  public void onNewRecords(Runnable listener) {
    mark.onChecksumsPending(listener);
  }

  /**
   * The engine's last reported state, for a comparison with its files. It is exact once {@link
   * #discard} has completed, and slightly old before.
   */
  public ChecksumWriter.EngineState lastKnownState() {
    AcknowledgedState.State said = mark.state();
    return new ChecksumWriter.EngineState(
        Math.max(committed, watch.lastReport().commitIndex()), said.term(), said.vote());
  }

  /** Observes events that messages show earlier than the engine's listeners. */
  private final class ProtocolHandler implements ProtocolListener {
    private final long caughtUpWithinMs;
    private final Predicate<SwitchName> isOn;

    ProtocolHandler(long caughtUpWithinMs, Predicate<SwitchName> isOn) {
      this.isOn = isOn;
      this.caughtUpWithinMs = caughtUpWithinMs;
    }

    @Override
    public long term() {
      return context.getTerm();
    }

    @Override
    public void beforeVoteRequest() {
      // The engine reports the candidate only after it has sent its requests.
      onRoleChanged(RaftServer.Role.CANDIDATE);
    }

    @Override
    public void onAppendResponse(NodeId by) {
      hearing.onFollowerResponse(by);
      roles.onAppendResponse();
    }

    @Override
    public CompletableFuture<AppendResponse> onAppend(AppendRequest request) {
      return thread
          .call(() -> records.guardAppend(() -> appends.append(request)))
          .whenComplete(this::logFailure);
    }

    @Override
    public CompletableFuture<InstallResponse> onInstall(InstallRequest part) {
      return thread.call(() -> receiver.receive(part)).whenComplete(this::logFailure);
    }

    private void logFailure(@Nullable Object response, @Nullable Throwable error) {
      if (error == null || ended) {
        return;
      }
      Throwable cause = Throwables.getRootCause(error);
      if (cause instanceof IOException) { // a full disk, for example
        LOG.warn("{} could not store what its leader sent: {}", self, cause.toString());
      } else {
        LOG.error("{} could not handle a request of its leader", self, error);
      }
    }

    @Override
    public @Nullable InstallRequest prepareInstallRequest(InstallRequest part) {
      return context.getSnapshotStore().prepareInstallRequest(part);
    }

    @Override
    public CompletableFuture<PollResponse> onPoll(PollRequest request) {
      return thread.call(() -> candidates.onPoll(request));
    }

    @Override
    public CompletableFuture<VoteResponse> onVote(VoteRequest request) {
      return thread.call(() -> candidates.onVote(request));
    }

    @Override
    public CompletableFuture<ConfigureResponse> onConfigure(ConfigureRequest request) {
      return thread.call(() -> context.configurations().handle(request));
    }

    @Override
    public ConfigurationGuard configurations() {
      return context.configurations();
    }

    @Override
    public CompletableFuture<Void> onConfigurationReceived(Configuration committed) {
      return thread.runWithTimeout(
          CHANGE_LIMIT, () -> context.configurations().onConfigurationReceived(committed));
    }

    @Override
    public long configurationTerm() {
      Configuration used = context.getCluster().getConfiguration();
      return used == null ? 0 : used.term();
    }

    @Override
    public void onTermObserved(long term) {
      thread.run(() -> leadership.yieldTo(term));
    }

    @Override
    public boolean mayLead() {
      return records.mayLead();
    }

    @Override
    public boolean usesPreVote() {
      return isOn.test(SwitchName.PRE_VOTE);
    }

    @Override
    public boolean shouldRejectCandidate(long lastIndex, long lastTerm) {
      return !records.mayVote() || context.getSnapshotStore().isAheadOf(lastIndex, lastTerm);
    }

    @Override
    public void beforeAppendRequest(AppendRequest request) {
      mark.recordAppended(request.prevLogIndex() + request.entries().size());
    }

    @Override
    public void beforeAppendResponse(AppendRequest request, AppendResponse response) {
      if (!request.entries().isEmpty()) {
        mark.invalidateFrom(request.prevLogIndex() + 1);
      }
      if (response.succeeded()) {
        mark.recordAcknowledged(response.lastLogIndex(), context.getLog().expectedLastIndex());
      }
    }

    @Override
    public void beforeCommandResponse() {
      // A leader that is the only voter sends its entries to no other node before it acknowledges
      // them.
      mark.recordAppended(probe.lastIndex());
    }

    @Override
    public CompletableFuture<QueryResponse> onRead(
        Supplier<CompletableFuture<QueryResponse>> answer) {
      return reads.submit(answer);
    }

    @Override
    public boolean areWritesPaused() {
      return transfer.areWritesPaused();
    }

    @Override
    public CompletableFuture<TransferResponse> onTransfer(TransferRequest request) {
      return transfer
          .transferTo(
              new NodeId(request.member().id()), () -> context.getRaftRole().onTransfer(request))
          .exceptionally(TransferRefusalCodec::encode);
    }

    @Override
    public void onLeaderMessage(NodeId from, long term) {
      hearing.onLeaderMessage(from);
      preVotes.onLeaderMessage();
      leader.onLeaderMessage(from, term);
    }

    @Override
    public void onCaughtUp() {
      leader.markCaughtUp();
    }

    @Override
    public boolean isCaughtUp() {
      return leader.wasCaughtUp(caughtUpWithinMs);
    }

    @Override
    public void onPossibleConfigurationChange() {
      thread.run(watch::sampleConfiguration);
    }
  }
}
