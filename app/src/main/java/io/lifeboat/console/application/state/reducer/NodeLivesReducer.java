package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.RunView;
import io.lifeboat.console.application.state.SurroundingsView;
import io.lifeboat.console.application.state.reducer.Leaders.Elected;

/** Updates the state of a node's process, from its start to its end. */
final class NodeLivesReducer {
  private NodeLivesReducer() {}

  static void starting(StateBuilder draft, Fact.ClusterStarting f) {
    draft.run =
        new RunView(
            Phase.STARTING,
            f.electionTimeoutMs(),
            f.heartbeatMs(),
            f.flushOnCommit(),
            f.seed(),
            false,
            false,
            null,
            f.consensus(),
            SurroundingsView.NONE);
    draft.nodes.begin(f.nodes());
    draft.members = MembersReducer.begin(f.nodes());
  }

  static void stopped(StateBuilder draft) {
    draft.run = draft.run.in(Phase.STOPPED);
  }

  static void nodeStarting(StateBuilder draft, NodeId node) {
    draft.digests = draft.digests.without(node);
    draft.detection = DetectionReducer.stateForgotten(draft.detection, node);
    draft.ledger = FaultLedgerReducer.restarted(draft.ledger, node);
    forgetLife(draft, node);
    draft.nodes.change(
        node,
        card -> {
          card.status = NodeStatus.STARTING;
          card.role = Role.INACTIVE;
          card.leaderBelief = null;
          card.ready = false;
          card.statusReason = null;
        });
  }

  static void nodeStarted(StateBuilder draft, Fact.NodeStarted f) {
    draft.detection = DetectionReducer.quarantined(draft.detection, f.node(), null);
    draft.logs = LogsReducer.opened(draft.logs, f.node(), f.lastLogIndex());
    draft.nodes.change(
        f.node(),
        card -> {
          card.status = NodeStatus.RUNNING;
          card.term = Math.max(card.term, f.term());
          card.lastLogIndex = f.lastLogIndex();
          card.statusReason = null;
        });
  }

  static void nodeStartRefused(StateBuilder draft, Fact.NodeStartRefused f) {
    draft.nodes.change(
        f.node(),
        card -> {
          card.status = NodeStatus.STOPPED;
          card.statusReason = f.reason();
        });
  }

  static void quarantined(StateBuilder draft, Fact.NodeQuarantined f) {
    draft.detection = DetectionReducer.quarantined(draft.detection, f.node(), f.reason());
    draft.nodes.change(
        f.node(),
        card -> {
          card.status = NodeStatus.QUARANTINED;
          card.statusReason = f.reason();
        });
  }

  static void nodeEnded(StateBuilder draft, NodeId node, NodeStatus how) {
    forgetLife(draft, node);
    draft.elected = Elected.over(draft.elected, node, Long.MAX_VALUE);
    draft.nodes.change(
        node,
        card -> {
          card.status = how;
          card.ready = false;
          card.leaderBelief = null;
        });
  }

  static void nodeRemoved(StateBuilder draft, NodeId node) {
    nodeEnded(draft, node, NodeStatus.REMOVED);
    draft.digests = draft.digests.without(node);
    draft.members = MembersReducer.removed(draft.members, node);
    draft.detection = DetectionReducer.removed(draft.detection, node);
    draft.ledger = FaultLedgerReducer.removed(draft.ledger, node);
    draft.logs = LogsReducer.removed(draft.logs, node);
    draft.nodes.change(
        node,
        card -> {
          card.role = Role.INACTIVE;
          card.commitIndex = 0;
          card.appliedIndex = 0;
          card.lastLogIndex = 0;
        });
  }

  /** Clears the role and heartbeats of a node whose process has ended. */
  private static void forgetLife(StateBuilder draft, NodeId node) {
    VotesReducer.endRound(draft, node, false);
    draft.elections = ElectionsReducer.forgotten(draft.elections, node);
    draft.logs = LogsReducer.transferOver(LogsReducer.leadsNoMore(draft.logs, node), node);
    draft.reachability = draft.reachability.without(node);
  }
}
