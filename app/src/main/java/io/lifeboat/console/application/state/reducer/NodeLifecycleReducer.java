package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.ElectionsState;
import io.lifeboat.console.application.state.LogsState;
import io.lifeboat.console.application.state.NodeLog;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.RunInfo;
import io.lifeboat.console.application.state.DeploymentState;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import java.util.Set;

/** Updates the state of a node's process, from its start to its end. */
final class NodeLifecycleReducer {
  private NodeLifecycleReducer() {}

  static void onClusterStarting(StateBuilder draft, Fact.ClusterStarting f) {
    if (f.consensus() == Algorithm.RAFT) {
      // Recordings from before this switch existed do not report it.
      draft.switchesOn = Set.of(SwitchName.PRE_VOTE);
    }
    draft.run =
        new RunInfo(
            Phase.STARTING,
            f.electionTimeoutMs(),
            f.heartbeatMs(),
            f.flushOnCommit(),
            f.seed(),
            false,
            false,
            null,
            f.runsOn(),
            DeploymentState.NONE);
    draft.nodes.reset(f.nodes());
  }

  static void onClusterStopped(StateBuilder draft) {
    draft.run = draft.run.withPhase(Phase.STOPPED);
  }

  static void onNodeStarting(StateBuilder draft, NodeId node) {
    clearProcessState(draft, node);
    draft.nodes.update(
        node,
        card -> {
          card.leaderBelief = null;
          card.statusReason = null;
        });
  }

  static void onNodeStarted(StateBuilder draft, Fact.NodeStarted f) {
    draft.detection = DetectionReducer.withoutScanProgress(draft.detection, f.node());
    draft.logs = LogsReducer.onLogOpened(draft.logs, f.node(), f.lastLogIndex());
    draft.nodes.update(
        f.node(),
        card -> {
          card.lastLogIndex = f.lastLogIndex();
          card.statusReason = null;
        });
  }

  /** The node was not started, or its process has exited without a command. */
  static void onNodeFailed(StateBuilder draft, NodeId node, Phrase reason) {
    draft.nodes.update(node, card -> card.statusReason = reason);
  }

  static void onNodeQuarantined(StateBuilder draft, Fact.NodeQuarantined f) {
    draft.detection = DetectionReducer.withoutScanProgress(draft.detection, f.node());
    draft.nodes.update(f.node(), card -> card.statusReason = f.explanation());
  }

  static void onNodeEnded(StateBuilder draft, NodeId node, NodeStatus how) {
    if (how == NodeStatus.KILLED) {
      draft.detection = DetectionReducer.onNodeKilled(draft.detection, node);
    }
    clearProcessState(draft, node);
    draft.nodes.update(node, card -> card.leaderBelief = null);
  }

  static void onNodeRemoved(StateBuilder draft, NodeId node) {
    onNodeEnded(draft, node, NodeStatus.REMOVED);
    draft.detection = DetectionReducer.onNodeRemoved(draft.detection, node);
    draft.logs = LogsReducer.onNodeRemoved(draft.logs, node);
    draft.nodes.update(
        node,
        card -> {
          card.statusReason = null;
          card.commitIndex = 0;
          card.appliedIndex = 0;
          card.lastLogIndex = 0;
        });
  }

  static void onQuorumRecovered(StateBuilder draft, Fact.QuorumRecovered f) {
    NodeLog log = draft.logs.log(f.node());
    long kept = draft.logs.committed().validIndex(log.runs(), log.snapshotIndex(), f.lastIndex());
    draft.detection = DetectionReducer.onLogAbandoned(draft.detection, kept);
    f.retired().forEach(node -> onNodeRemoved(draft, node));
    draft.addMark(TimelineMark.Kind.REPAIR, f.node());
  }

  /** Forgets all indices, because the new history may use lower ones. */
  static void onHistoryRestarted(StateBuilder draft, Fact.HistoryRestarted f) {
    draft.digests = DigestTracker.EMPTY;
    draft.logs = LogsState.NONE;
    draft.elections = ElectionsState.NONE;
    for (ObservedNode node : draft.nodes.views()) {
      draft.nodes.update(
          node.node(),
          card -> {
            card.commitIndex = 0;
            card.appliedIndex = 0;
            card.lastLogIndex = 0;
          });
    }
    draft.addMark(TimelineMark.Kind.REPAIR, f.node());
  }

  /** Clears the role and heartbeats of a node whose process has ended. */
  private static void clearProcessState(StateBuilder draft, NodeId node) {
    VotesReducer.endRound(draft, node, false);
    draft.digests = draft.digests.without(node);
    draft.elections = ElectionsReducer.clearHeartbeat(draft.elections, node);
    draft.logs = LogsReducer.endTransfers(LogsReducer.onLeadershipLost(draft.logs, node), node);
    draft.reachability = draft.reachability.without(node);
    draft.run = draft.run.with(draft.run.surroundings().withSlowDisk(node, false));
  }
}
