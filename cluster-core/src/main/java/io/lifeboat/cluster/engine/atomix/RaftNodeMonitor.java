package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.storage.snapshot.Snapshot;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.network.ClusterNetwork;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Regular checks on the node's Raft thread: its levels, log and configuration, the leader that it
 * follows, and the members that it leads.
 */
final class RaftNodeMonitor {
  private final NodeId self;
  private final RaftContext context;
  private final FactSink facts;
  private final LogMonitor log;
  private final LeaderContactTracker leader;
  private final ReplicationMonitor replication;
  private final ConfigurationMonitor configuration;
  private final CompletableFuture<Void> voter = new CompletableFuture<>();
  private volatile NodeReport lastReport;
  private Fact.@Nullable NodeLevels lastLevels;

  RaftNodeMonitor(
      NodeId self,
      RaftContext context,
      LogMonitor log,
      LeaderContactTracker leader,
      FactSink facts) {
    this.self = self;
    this.context = context;
    this.facts = facts;
    this.log = log;
    this.leader = leader;
    this.replication = new ReplicationMonitor(self, facts);
    this.configuration = new ConfigurationMonitor(self, facts);
    this.lastReport = new NodeReport(self, NodeStatus.STARTING, Role.INACTIVE, 0, null, 0, 0, 0);
  }

  void sample() {
    sampleConfiguration();
    sampleLevels();
    leader.publish();
    replication.sample(
        context.getCluster(), context.getRole() == RaftServer.Role.LEADER, context.getTerm());
    Snapshot snapshot = context.getSnapshotStore().getCurrentSnapshot();
    log.sample(context.getCommitIndex(), snapshot == null ? 0 : snapshot.index());
  }

  /** Reports which entries were applied, while they are still in the log. */
  void beforeRemoval() {
    log.forceNextReport();
    sample();
  }

  void sampleConfiguration() {
    configuration.sample(context.getCluster().getConfiguration());
    if (!voter.isDone() && configuration.isVoterAt(context.getCommitIndex())) {
      voter.complete(null);
    }
  }

  private void sampleLevels() {
    Fact.NodeLevels levels =
        new Fact.NodeLevels(
            self,
            context.getTerm(),
            knownLeader(),
            context.getCommitIndex(),
            context.getLastApplied(),
            context.getLogWriter().getLastIndex());
    lastReport =
        new NodeReport(
            self,
            NodeStatus.RUNNING,
            RoleMonitor.role(context.getRole()),
            levels.term(),
            levels.leader(),
            levels.commitIndex(),
            levels.appliedIndex(),
            levels.lastLogIndex());
    if (!levels.equals(lastLevels)) {
      lastLevels = levels;
      facts.offer(self.value(), levels);
    }
  }

  private @Nullable NodeId knownLeader() {
    var known = context.getLeader();
    return known == null ? null : ClusterNetwork.nodeId(known.memberId());
  }

  /** The last levels that it reported. */
  NodeReport lastReport() {
    return lastReport;
  }

  /** Completes when this node knows of a committed configuration in which it votes. */
  CompletableFuture<Void> whenVoter() {
    return voter;
  }
}
