package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ObservedNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A mutable {@link ObservedNode} for the duration of one step. */
final class NodeViewBuilder {
  final NodeId node;
  NodeStatus status = NodeStatus.NEW;
  Role role = Role.INACTIVE;
  long term;
  @Nullable NodeId leaderBelief;
  boolean staleLeader;
  boolean ready;
  boolean cutOff;
  boolean partlyCut;
  boolean unreachable;
  boolean silent;
  List<NodeId> votesGranted = List.of();
  long commitIndex;
  long appliedIndex;
  long lastLogIndex;
  long digestIndex;
  @Nullable String digest;
  @Nullable Phrase statusReason;

  NodeViewBuilder(NodeId node) {
    this.node = node;
  }

  static NodeViewBuilder of(ObservedNode view) {
    NodeViewBuilder card = new NodeViewBuilder(view.node());
    card.status = view.status();
    card.role = view.role();
    card.term = view.term();
    card.leaderBelief = view.leaderBelief();
    card.staleLeader = view.staleLeader();
    card.ready = view.ready();
    card.cutOff = view.cutOff();
    card.partlyCut = view.partlyCut();
    card.unreachable = view.unreachable();
    card.silent = view.silent();
    card.votesGranted = view.votesGranted();
    card.commitIndex = view.commitIndex();
    card.appliedIndex = view.appliedIndex();
    card.lastLogIndex = view.lastLogIndex();
    card.digestIndex = view.digestIndex();
    card.digest = view.digest();
    card.statusReason = view.statusReason();
    return card;
  }

  ObservedNode view() {
    return new ObservedNode(
        node,
        status,
        role,
        term,
        leaderBelief,
        staleLeader,
        ready,
        cutOff,
        partlyCut,
        unreachable,
        silent,
        votesGranted,
        commitIndex,
        appliedIndex,
        lastLogIndex,
        digestIndex,
        digest,
        statusReason);
  }
}
