package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.DeploymentState;
import io.lifeboat.console.application.state.ElectionsState;
import io.lifeboat.console.application.state.LogsState;
import io.lifeboat.console.application.state.NodeLog;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ObservedNode.Indexes;
import io.lifeboat.console.application.state.RunInfo;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import java.util.Set;

/** Updates the state of a node's process, from its start to its end. */
final class NodeLifecycleReducer {
  private NodeLifecycleReducer() {}

  static void onClusterStarting(StateBuilder builder, Fact.ClusterStarting f) {
    if (f.engine().algorithm() == Algorithm.RAFT) {
      // Raft asks before it stands, until a fact says otherwise.
      builder.switchesOn = Set.of(SwitchName.PRE_VOTE);
    }
    builder.run =
        new RunInfo(
            Phase.STARTING,
            f.nodes().size(),
            f.electionTimeoutMs(),
            f.heartbeatMs(),
            f.flushOnCommit(),
            f.seed(),
            f.simulated(),
            false,
            false,
            null,
            f.engine(),
            DeploymentState.NONE,
            ClockState.RUNNING);
    builder.nodes.reset(f.nodes());
  }

  static void onClusterStopped(StateBuilder builder) {
    builder.run = builder.run.withPhase(Phase.STOPPED);
  }

  static void onNodeStarting(StateBuilder builder, NodeId node) {
    clearProcessState(builder, node);
    builder.nodes.update(
        node,
        card -> {
          card.leaderBelief = null;
          card.statusReason = null;
        });
  }

  static void onNodeStarted(StateBuilder builder, Fact.NodeStarted f) {
    builder.detection = DetectionReducer.withoutScanProgress(builder.detection, f.node());
    builder.logs = LogsReducer.onLogOpened(builder.logs, f.node(), f.lastLogIndex());
    builder.nodes.update(
        f.node(),
        card -> {
          card.indexes = card.indexes.withLastLog(f.lastLogIndex());
          card.statusReason = null;
        });
  }

  /** The node was not started, or its process has exited without a command. */
  static void onNodeFailed(StateBuilder builder, NodeId node, Phrase reason) {
    builder.nodes.update(node, card -> card.statusReason = reason);
  }

  static void onNodeQuarantined(StateBuilder builder, Fact.NodeQuarantined f) {
    builder.detection = DetectionReducer.withoutScanProgress(builder.detection, f.node());
    builder.nodes.update(f.node(), card -> card.statusReason = f.explanation());
  }

  static void onNodeEnded(StateBuilder builder, NodeId node, NodeStatus how) {
    if (how == NodeStatus.KILLED) {
      builder.detection = DetectionReducer.onNodeKilled(builder.detection, node);
    }
    clearProcessState(builder, node);
    builder.nodes.update(node, card -> card.leaderBelief = null);
  }

  static void onNodeRemoved(StateBuilder builder, NodeId node) {
    onNodeEnded(builder, node, NodeStatus.REMOVED);
    builder.detection = DetectionReducer.onNodeRemoved(builder.detection, node);
    builder.logs = LogsReducer.onNodeRemoved(builder.logs, node);
    builder.quota = builder.quota.withoutDatabaseOf(node);
    builder.nodes.update(
        node,
        card -> {
          card.statusReason = null;
          card.indexes = Indexes.NONE;
        });
  }

  static void onQuorumRecovered(StateBuilder builder, Fact.QuorumRecovered f) {
    NodeLog log = builder.logs.log(f.node());
    long kept = builder.logs.committed().validIndex(log.runs(), log.snapshotIndex(), f.lastIndex());
    builder.detection = DetectionReducer.onLogAbandoned(builder.detection, kept);
    f.retired().forEach(node -> onNodeRemoved(builder, node));
    builder.addMark(TimelineMark.Kind.REPAIR, f.node());
  }

  /** Forgets all indices, because the new history may use lower ones. */
  static void onHistoryRestarted(StateBuilder builder, Fact.HistoryRestarted f) {
    builder.digests = DigestTracker.EMPTY;
    builder.logs = LogsState.NONE;
    builder.elections = ElectionsState.NONE;
    for (ObservedNode node : builder.nodes.views()) {
      builder.nodes.update(node.node(), card -> card.indexes = Indexes.NONE);
    }
    builder.addMark(TimelineMark.Kind.REPAIR, f.node());
  }

  /** Clears the role and heartbeats of a node whose process has ended. */
  private static void clearProcessState(StateBuilder builder, NodeId node) {
    VotesReducer.endRound(builder, node, false);
    builder.digests = builder.digests.without(node);
    builder.elections = ElectionsReducer.clearHeartbeat(builder.elections, node);
    builder.logs = LogsReducer.endTransfers(LogsReducer.onLeadershipLost(builder.logs, node), node);
    builder.reachability = builder.reachability.without(node);
    builder.run = builder.run.with(builder.run.deployment().withSlowDisk(node, false));
  }
}
