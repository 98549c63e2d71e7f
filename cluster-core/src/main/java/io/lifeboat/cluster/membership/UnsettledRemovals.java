package io.lifeboat.cluster.membership;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeSlot;
import io.lifeboat.cluster.raft.RaftLife;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Finds out what became of removals whose leader gave no answer. The next leader either commits
 * such an entry or replaces it. Runs on the conductor's thread.
 */
final class UnsettledRemovals {
  private static final long LOOK_MS = 100;

  private final ClusterContext context;
  private final Set<Question> open = new HashSet<>();

  private record Question(NodeId node, CompletableFuture<Boolean> answer) {}

  UnsettledRemovals(ClusterContext context) {
    this.context = context;
  }

  /**
   * Whether the node is still a member. Completes on the conductor's thread once a leader knows it,
   * which can take any time, and never after {@link #forget}.
   */
  CompletableFuture<Boolean> isStillMember(NodeId node) {
    Question question = new Question(node, new CompletableFuture<>());
    open.add(question);
    ask(question);
    return question.answer();
  }

  /** A later removal takes the place of an unsettled one. */
  void forget(NodeId node) {
    open.removeIf(question -> question.node().equals(node));
  }

  private void ask(Question question) {
    if (!open.contains(question)) {
      return;
    }
    RaftLife leader = context.leader().map(NodeSlot::raft).orElse(null);
    if (leader == null) {
      context.later(LOOK_MS, () -> ask(question));
      return;
    }
    leader
        .hasMember(question.node())
        .whenComplete(
            (member, error) ->
                context.run(
                    () -> {
                      if (error != null) {
                        context.later(LOOK_MS, () -> ask(question));
                      } else if (open.remove(question)) {
                        question.answer().complete(member);
                      }
                    }));
  }
}
