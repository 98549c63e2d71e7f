package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A node of an engine whose members can change. */
public interface ReconfigurableNodeProcess extends NodeProcess {
  /** Joins a running cluster without a vote, and completes when it has caught up and votes. */
  CompletableFuture<Void> joinAsLearner(Collection<NodeId> contacts, @Nullable CommandId cause);

  CompletableFuture<Void> removeMember(NodeId member);

  CompletableFuture<Boolean> hasMember(NodeId node);

  /**
   * Why a member could be removed now, but not added again.
   *
   * @param connected the other voters that the leader would reach then
   */
  default Optional<Phrase> refusalToAddAgain(NodeId member, Set<NodeId> connected) {
    return Optional.empty();
  }
}
