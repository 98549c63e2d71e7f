package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ObservedNode.Contact;
import io.lifeboat.console.application.state.ObservedNode.Indexes;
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
  Contact contact = Contact.FULL;
  List<NodeId> votesGranted = List.of();
  Indexes indexes = Indexes.NONE;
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
    card.contact = observed.contact();
    card.votesGranted = observed.votesGranted();
    card.indexes = observed.indexes();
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
        contact,
        votesGranted,
        indexes,
        digestIndex,
        digest,
        statusReason);
  }
}
