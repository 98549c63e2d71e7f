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

  static NodeViewBuilder of(ObservedNode observed) {
    NodeViewBuilder card = new NodeViewBuilder(observed.node());
    card.status = observed.status();
    card.role = observed.role();
    card.term = observed.term();
    card.leaderBelief = observed.leaderBelief();
    card.staleLeader = observed.staleLeader();
    card.ready = observed.ready();
    card.cutOff = observed.cutOff();
    card.partlyCut = observed.partlyCut();
    card.unreachable = observed.unreachable();
    card.silent = observed.silent();
    card.votesGranted = observed.votesGranted();
    card.commitIndex = observed.commitIndex();
    card.appliedIndex = observed.appliedIndex();
    card.lastLogIndex = observed.lastLogIndex();
    card.digestIndex = observed.digestIndex();
    card.digest = observed.digest();
    card.statusReason = observed.statusReason();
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
