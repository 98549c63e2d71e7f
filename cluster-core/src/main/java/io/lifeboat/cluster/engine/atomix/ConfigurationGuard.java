package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.cluster.impl.RaftClusterContext;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.storage.log.entry.ConfigurationEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.atomix.protocols.raft.storage.system.MetaStore;
import io.atomix.storage.journal.Indexed;
import io.lifeboat.cluster.environment.Environment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a node use the newest configuration in its log, or else the newest committed one
 * (dissertation §4.1; decision 25). The engine sends configurations outside the log, keeps one
 * whose entry was removed, and forgets an uncommitted one at a restart. Confined to the node's Raft
 * thread.
 */
final class ConfigurationGuard implements LogListener {
  private final RaftContext context;
  private final MetaStore metaStore;
  private final BooleanSupplier on;

  /** The configurations in the log after the committed one, the oldest first. */
  private final Deque<Configuration> uncommitted = new ArrayDeque<>();

  private @Nullable Configuration committed;
  private Runnable changeListener = () -> {};

  ConfigurationGuard(RaftContext context, MetaStore metaStore, BooleanSupplier on) {
    this.context = context;
    this.metaStore = metaStore;
    this.on = on;
    this.committed = metaStore.loadConfiguration();
  }

  @Override
  public void onAppended(Indexed<RaftLogEntry> entry) {
    if (entry.entry() instanceof ConfigurationEntry change && entry.index() > committedIndex()) {
      uncommitted.add(
          copy(
              new Configuration(
                  entry.index(), change.term(), change.timestamp(), change.members())));
      changeListener.run();
    }
  }

  @Override
  public void onTrimmedTo(long firstIndex, long lastIndex) {
    if (uncommitted.removeIf(each -> each.index() < firstIndex || each.index() > lastIndex)) {
      changeListener.run();
    }
  }

  /** Sets the listener that runs when a configuration is appended or removed. */
  void onChange(Runnable listener) {
    changeListener = listener;
  }

  /** The index of the newest configuration that is known to be committed; -1 before the first. */
  long committedIndex() {
    return committed == null ? -1 : committed.index();
  }

  /** Whether all configurations in the log are committed. */
  boolean isCommitted() {
    return uncommitted.isEmpty();
  }

  /** Prepares a node that is about to join. */
  void start() {
    DefaultRaftMember self = context.getCluster().getMember(context.localMemberId());
    if (committed != null && self.getType() == RaftMember.Type.PASSIVE) {
      // It ended before it was added. As a passive member the engine would empty its log.
      self.update(RaftMember.Type.PROMOTABLE, Environment.current().instant());
    }
    syncEngine();
  }

  /** The commit index is about to rise to this entry of the log. */
  void beforeCommit(long index) {
    while (!uncommitted.isEmpty() && uncommitted.getFirst().index() <= index) {
      commit(uncommitted.removeFirst());
    }
    syncEngine();
  }

  /** A leader has sent a configuration outside the log. */
  void onConfigurationReceived(Configuration sent) {
    if (on.getAsBoolean()) {
      commit(copy(sent));
      syncEngine();
    }
  }

  CompletableFuture<ConfigureResponse> handle(ConfigureRequest request) {
    if (on.getAsBoolean()
        && request.term() > context.getTerm()
        && context.getRole() == RaftServer.Role.LEADER) {
      // The engine would adopt the new term and go on leading, next to that term's leader.
      context.transition(RaftServer.Role.FOLLOWER);
    }
    onConfigurationReceived(
        new Configuration(request.index(), request.term(), request.timestamp(), request.members()));
    return context.getRaftRole().onConfigure(request);
  }

  /** The engine wants to store its configuration, which may be uncommitted. */
  void onEngineStore(Configuration stored) {
    if (committed == null || !on.getAsBoolean()) {
      commit(copy(stored));
    }
  }

  /** Outside the log, a leader sends only what is committed. */
  ConfigureRequest prepareRequest(ConfigureRequest request) {
    ConfigureRequest safe = committedRequest(request.term());
    return safe == null ? request : safe;
  }

  /** The request with this leader's committed configuration; null while the guard is off. */
  @Nullable ConfigureRequest committedRequest(long term) {
    return committed == null || !on.getAsBoolean()
        ? null
        : new ConfigureRequest(
            term, context.getName(), committed.index(), committed.time(), committed.members());
  }

  private void commit(Configuration configuration) {
    if (configuration.index() > committedIndex()) {
      metaStore.storeConfiguration(configuration);
      committed = configuration;
      uncommitted.removeIf(each -> each.index() <= configuration.index());
    }
  }

  /** Gives the engine the configuration that the log demands, if it has another one. */
  void syncEngine() {
    Configuration wanted = uncommitted.isEmpty() ? committed : uncommitted.getLast();
    RaftClusterContext cluster = context.getCluster();
    Configuration used = cluster.getConfiguration();
    if (wanted == null || used == null || !on.getAsBoolean()) {
      return;
    }
    if (wanted.index() != used.index() || wanted.term() != used.term()) {
      EngineFields.forgetConfigurationIndex(cluster);
      cluster.configure(wanted);
    }
  }

  /** Turns a voter whose promotion was rolled back into a learner, which asks again. */
  void syncEngineAndRole() {
    syncEngine();
    RaftMember self = context.getCluster().getMember();
    if (self.getType() == RaftMember.Type.PROMOTABLE
        && context.getRole() == RaftServer.Role.FOLLOWER) {
      context.transition(RaftServer.Role.PROMOTABLE);
      var _ = self.promote(RaftMember.Type.ACTIVE);
    }
  }

  /** The engine changes the members of its configurations in place. */
  private static Configuration copy(Configuration original) {
    List<RaftMember> copies = new ArrayList<>();
    for (RaftMember each : original.members()) {
      copies.add(new DefaultRaftMember(each.memberId(), each.getType(), each.getLastUpdated()));
    }
    return new Configuration(original.index(), original.term(), original.time(), copies);
  }
}
