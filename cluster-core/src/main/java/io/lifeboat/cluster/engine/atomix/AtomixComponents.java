package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.impl.DefaultRaftServer;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.engine.DiskMonitor;
import io.lifeboat.cluster.engine.ElectionTimerMonitor;
import io.lifeboat.cluster.engine.HeartbeatMonitor;
import io.lifeboat.cluster.engine.NodeSetup;
import io.lifeboat.cluster.engine.ProcessScopedFactSink;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.EndpointServices;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import io.lifeboat.cluster.storage.journal.RecordChecksums;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates an Atomix Raft server with its guards and monitors, and wires them together. They report
 * the server's events as facts, on the server's own threads, which must never wait.
 */
final class AtomixComponents {
  private static final Logger LOG = LoggerFactory.getLogger(AtomixComponents.class);
  private static final int MAX_CATCH_UP_MS = 2_000;

  final NodeId self;
  final Environment environment;
  final FactSink facts;
  final EndpointServices endpoint;
  final DiskMonitor disk;
  final VoteGuard votes;
  final PreVoteTieBreaker preVotes;
  final AcknowledgedState acknowledged;
  private final RecordChecksums checksums;
  final GuardedContext context;
  final RaftThread thread;
  final RaftServer server;
  final ReplicaProbe probe = new ReplicaProbe();
  final HeartbeatMonitor heartbeats;
  final LeaderContactTracker leader;
  final ElectionTimerTracker timer;
  final RoleMonitor roles;
  final ReadGate reads;
  final LeadershipTransfer transfer;
  final ProcessPauseGuard pauses;
  final RaftNodeMonitor monitor;
  final LeadershipController leadership;
  final MembershipController membership;
  final AppendGuard appends;
  final CandidateGuard candidates;
  final RecordGuard records;
  final SnapshotReceiver receiver;
  final Compactor compactor;
  final ConfigurationChangeGate changes = new ConfigurationChangeGate();
  final AtomicLong catchUpProgress = new AtomicLong();
  final Predicate<SwitchName> isOn;

  private volatile boolean ended;

  AtomixComponents(NodeSetup setup, UnaryOperator<ClusterCommunicationService> seam)
      throws IOException {
    ClusterConfig config = setup.config();
    Path directory = setup.directory();
    this.self = setup.node();
    this.environment = setup.environment();
    this.isOn = setup.isOn();
    this.facts = new ProcessScopedFactSink(() -> !ended, setup.facts());
    this.disk = new DiskMonitor(self, facts);
    this.timer =
        new ElectionTimerTracker(
            environment, new ElectionTimerMonitor(self, config.heartbeatMs(), facts));
    this.votes =
        VoteGuard.open(self, directory, () -> isOn.test(SwitchName.VOTE_GUARD), disk, facts);
    this.preVotes =
        new PreVoteTieBreaker(
            self, environment::nanoTime, Duration.ofMillis(config.electionTimeoutMs() / 2));
    this.acknowledged = AcknowledgedState.open(self, directory);
    this.checksums = RecordChecksums.open(self, directory);
    this.endpoint = EndpointServices.of(self, setup.network(), setup.tcp());
    GuardedContext opened = null;
    try {
      this.heartbeats = new HeartbeatMonitor(self, config.heartbeatMs(), setup.facts()::nowMicros);
      ObservedRaftProtocol protocol =
          new ObservedRaftProtocol(
              this, config, seam.apply(endpoint.communication()), setup.network().counters());
      LogMonitor log = new LogMonitor(self, facts);
      opened =
          new GuardedContext(
              self,
              config,
              directory,
              endpoint.membership(),
              protocol,
              probe,
              log,
              acknowledged,
              checksums,
              disk,
              timer,
              isOn);
      this.context = opened;
      raiseTermToLastVote();
      long lastIndexAtStart = context.getLogWriter().getLastIndex();
      verifyStoredRecords(directory, lastIndexAtStart);
      this.thread = new RaftThread(environment, context.getThreadContext(), () -> ended);
      this.leader = new LeaderContactTracker(self, facts);
      this.roles = new RoleMonitor(self, context, thread, facts, setup.leaders());
      LeaderReplica replica = new LeaderReplica(context, thread, protocol);
      this.reads = readGate(config, replica);
      this.transfer = new LeadershipTransfer(self, replica, catchUpLimit(config));
      this.pauses =
          new ProcessPauseGuard(
              new EngineFollower(context, thread, leader),
              Duration.ofMillis(config.heartbeatMs()),
              Duration.ofMillis(config.electionTimeoutMs() / 2));
      this.monitor = new RaftNodeMonitor(self, context, log, leader, facts);
      CleanTruncation truncation =
          new CleanTruncation(context.getLog(), GuardedContext.maxEntryBytes(config));
      this.appends =
          new AppendGuard(context, log, truncation, acknowledged, monitor::beforeRemoval);
      this.candidates = new CandidateGuard(context, () -> isOn.test(SwitchName.CANDIDATE_GUARD));
      this.records =
          new RecordGuard(
              self,
              context,
              thread,
              facts,
              setup.leaders(),
              () -> isOn.test(SwitchName.RECORD_GUARD));
      context.getLog().setVerifier(records);
      // A leader adopts a configuration one task after it appends it.
      context
          .configurations()
          .onChange(() -> thread.run(() -> thread.run(monitor::sampleConfiguration)));
      this.receiver = new SnapshotReceiver(context, catchUpProgress::incrementAndGet);
      this.compactor = new Compactor(context, thread, probe, monitor::beforeRemoval);
      this.leadership = new LeadershipController(self, context);
      this.membership = new MembershipController(self, context, changes);
      context.addRoleChangeListener(this::onRoleChanged);
      context.addLeaderElectionListener(elected -> roles.reportNewTerm());
      this.server = new DefaultRaftServer(context);
      new LocalReadHandler(context, probe, monitor, lastIndexAtStart).register(endpoint);
    } catch (Throwable e) {
      endpoint.messaging().shutDown();
      closeFiles();
      if (opened != null) {
        opened.close();
      }
      throw e;
    }
  }

  /** Lets the record guard know what the files should hold, even if no scan preceded the start. */
  private void verifyStoredRecords(Path directory, long lastIndex) throws IOException {
    IndexedLog log = context.getLog();
    acknowledged.trim(checksums, log.firstIndex(), lastIndex);
    for (Finding misplaced : RecordChecksums.compare(self, directory, lastIndex, List.of())) {
      log.markMisplaced(Objects.requireNonNull(misplaced.index()));
    }
  }

  /** Closes the files that are not the engine's. */
  void closeFiles() {
    votes.close();
    acknowledged.close();
    try {
      checksums.close();
    } catch (IOException e) {
      LOG.warn("The checksums of {} could not be closed", self, e);
    }
  }

  /**
   * How long a node may take to catch up for a leadership transfer. It is shorter than the request
   * timeout, because a leader must not step down when one node does not answer.
   */
  private static Duration catchUpLimit(ClusterConfig config) {
    return Duration.ofMillis(Math.min(config.electionTimeoutMs(), MAX_CATCH_UP_MS));
  }

  private ReadGate readGate(ClusterConfig config, LeaderReplica replica) {
    Duration limit = Duration.ofMillis(config.electionTimeoutMs());
    Duration timeout = Duration.ofMillis(Math.max(5, config.heartbeatMs() / 4));
    return new ReadGate(replica, new LeadershipConfirmation(self, replica, timeout, limit), limit);
  }

  /**
   * Raises the engine's term to the last term in which this node voted. Call this before the node
   * is on the network.
   */
  private void raiseTermToLastVote() {
    long kept = context.getTerm();
    long promised = votes.reconcileTerm(kept);
    if (promised > kept) {
      LOG.warn("{} voted in term {}, but its engine has kept term {} only", self, promised, kept);
      context.setTerm(promised);
    }
  }

  void onRoleChanged(RaftServer.Role role) {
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
      heartbeats.onElected();
      monitor.sample();
    }
  }

  /** Takes the node off the network. From now on it reports nothing, and runs no task. */
  void disconnect() {
    ended = true;
    endpoint.messaging().shutDown();
  }

  boolean hasEnded() {
    return ended;
  }
}
