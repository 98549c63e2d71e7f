package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.ClusterMembershipService;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.storage.RaftStorage;
import io.atomix.protocols.raft.storage.log.RaftLogReader;
import io.atomix.protocols.raft.storage.log.RaftLogWriter;
import io.atomix.protocols.raft.storage.snapshot.Snapshot;
import io.atomix.protocols.raft.storage.system.MetaStore;
import io.atomix.storage.StorageLevel;
import io.atomix.utils.concurrent.ThreadContext;
import io.atomix.utils.concurrent.ThreadContextFactory;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.engine.DiskMonitor;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import io.lifeboat.cluster.storage.journal.FileDigits;
import io.lifeboat.cluster.storage.journal.RecordChecksums;
import io.lifeboat.cluster.storage.journal.SnapshotFiles;
import io.lifeboat.cluster.storage.keyvalue.KeyValueType;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The engine of one node. Its roles reach the log, the snapshots and the stored configuration
 * through this context, and get Lifeboat's in place of the engine's own.
 */
final class GuardedContext extends RaftContext {

  private final LatestSnapshotStore snapshots;
  private final RaftLogReader reader;
  private final ConfigurationGuard configurations;
  private final Predicate<SwitchName> isOn;
  private final DiskMonitor monitor;
  private final LogMonitor logMonitor;
  private final AcknowledgedState acknowledged;
  private final @Nullable GuardedThread thread;
  private boolean replaying;

  /** Null while the engine's constructor runs. */
  private final @Nullable GuardedMetaStore metaStore;

  private final SessionRegistry registry = new SessionRegistry();

  /** Created on first use, because the engine's constructor asks for it. */
  private @Nullable IndexedLog log;

  GuardedContext(
      NodeId self,
      ClusterConfig config,
      Path directory,
      ClusterMembershipService membership,
      RaftServerProtocol protocol,
      ReplicaProbe probe,
      LogMonitor watch,
      AcknowledgedState acknowledged,
      RecordChecksums checksums,
      DiskMonitor monitor,
      ElectionTimerTracker timer,
      Predicate<SwitchName> isOn)
      throws IOException {
    FileDigits.useAsciiByDefault();
    FileDigits.renameToAscii(directory);
    RaftStorage storage = storage(self, config, directory);
    if (!storage.lock(self.value())) {
      storage.unlock(); // a kill at the first start left the file without the name
    }
    LatestSnapshotStore stored =
        new LatestSnapshotStore(storage, new SnapshotFiles(self, directory));
    this.monitor = monitor; // the engine's constructor already asks for the log
    super(
        self.value(),
        ClusterNetwork.memberId(self),
        membership,
        protocol,
        storage,
        new KeyValueType(probe),
        sharedContext("raft-" + self + "-events"),
        true);
    this.snapshots = stored;
    ClockGuard clock =
        new ClockGuard(
            new LeadershipController(self, this).asGuarded(),
            Environment.current()::millis,
            config.electionTimeoutMs());
    this.thread = new GuardedThread(super.getThreadContext(), clock::check, timer);
    snapshots.setStateThread(getServiceManager().executor());
    super.getLogReader().close();
    this.reader = getLog().openReader(1);
    this.isOn = isOn;
    this.logMonitor = watch;
    this.acknowledged = acknowledged;
    MetaStore metaStore = new AtomicMetaStore(storage, acknowledged);
    EngineFields.replaceMetaStore(this, metaStore);
    this.configurations =
        new ConfigurationGuard(this, metaStore, () -> isOn.test(SwitchName.CONFIGURATION_GUARD));
    this.metaStore = new GuardedMetaStore(storage, metaStore, configurations);
    getLog()
        .replayAndSubscribe(
            configurations, watch, new RecordChecksumWriter(checksums, maxEntryBytes(config)));
    setElectionTimeout(Duration.ofMillis(config.electionTimeoutMs()));
    setHeartbeatInterval(Duration.ofMillis(config.heartbeatMs()));
  }

  /** The engine asks for a context for the events of each session. This store publishes none. */
  private static ThreadContextFactory sharedContext(String name) {
    ThreadContext shared = new ExecutorContext(name);
    return new ThreadContextFactory() {
      @Override
      public ThreadContext createContext() {
        return shared;
      }

      @Override
      public void close() {
        shared.close();
      }
    };
  }

  static RaftStorage storage(NodeId self, ClusterConfig config, Path directory) {
    return RaftStorage.builder()
        .withPrefix(self.value())
        .withDirectory(directory.toFile())
        .withStorageLevel(StorageLevel.MAPPED)
        .withNamespace(JournalNamespace.NAMESPACE)
        .withMaxSegmentSize(config.segmentKb() * 1024)
        .withMaxEntrySize(maxEntryBytes(config))
        .withFlushOnCommit(config.flushOnCommit())
        .withRetainStaleSnapshots()
        .build();
  }

  /**
   * The maximum entry size in bytes. The engine's cost of opening or leaving a segment grows with
   * it: leaving one blocks the Raft thread for 0.4 s at 1,024 KiB, and for 0.03 s at 64 KiB.
   */
  static int maxEntryBytes(ClusterConfig config) {
    return Math.min(64, config.segmentKb() / 2) * 1024;
  }

  @Override
  public IndexedLog getLog() {
    if (log == null) {
      log =
          new IndexedLog(
              super.getLog(), storage.directory().toPath(), storage.isFlushOnCommit(), monitor);
    }
    return log;
  }

  /** The engine's constructor asks before there is a guard. */
  @Override
  public ThreadContext getThreadContext() {
    return thread == null ? super.getThreadContext() : thread;
  }

  @Override
  public RaftLogWriter getLogWriter() {
    return getLog().writer();
  }

  @Override
  public RaftLogReader getLogReader() {
    return reader;
  }

  @Override
  public LatestSnapshotStore getSnapshotStore() {
    return snapshots;
  }

  @Override
  public MetaStore getMetaStore() {
    return metaStore == null ? super.getMetaStore() : metaStore;
  }

  ConfigurationGuard configurations() {
    return configurations;
  }

  @Override
  public void setTerm(long term) {
    if (term > getTerm()) {
      try (var _ = monitor.startWrite()) {
        super.setTerm(term);
      }
    }
  }

  @Override
  public void setLastVotedFor(MemberId candidate) {
    try (var _ = monitor.startWrite()) {
      super.setLastVotedFor(candidate);
    }
  }

  @Override
  public long setCommitIndex(long index) {
    configurations.beforeCommit(index);
    if (index > getCommitIndex()) {
      getLog().flushUpTo(index); // a leader counts its own copy
      acknowledged.recordCommit(new AcknowledgedState.Commit(index, logMonitor.termAt(index)));
    }
    return super.setCommitIndex(index);
  }

  /**
   * Applies what the previous process knew to be committed. The engine would have an empty state
   * until it hears from a leader. The term shows that the log still has the same entries (Raft
   * §5.3).
   */
  void replayCommitted() {
    AcknowledgedState.Commit known = acknowledged.lastCommit();
    long index = known.index();
    if (index > getCommitIndex()
        && known.term() > 0
        && getCluster().getConfiguration() != null
        && known.equals(new AcknowledgedState.Commit(index, logMonitor.termAt(index)))) {
      replaying = true;
      setCommitIndex(index);
      replaying = false;
      getServiceManager().applyAll(index);
    }
    Snapshot snapshot = snapshots.getCurrentSnapshot();
    if (snapshot != null && getCommitIndex() <= snapshot.index()) {
      getServiceManager()
          .executor()
          .execute(() -> EngineFields.install(getServiceManager(), snapshot));
    }
  }

  /** For the engine this is what the cluster had committed when the node came back. */
  @Override
  public void setFirstCommitIndex(long index) {
    if (!replaying) {
      super.setFirstCommitIndex(index);
    }
  }

  /**
   * The engine asks this for one purpose: a follower stands for no election until it has applied
   * what was committed when it started. It may never learn more, and be the only one that can win.
   */
  @Override
  public long getFirstCommitIndex() {
    return isOn.test(SwitchName.CANDIDATE_GUARD) ? 0 : super.getFirstCommitIndex();
  }

  @Override
  public SessionRegistry getSessions() {
    return registry;
  }

  @Override
  public void close() {
    snapshots.close();
    super.close();
  }
}
