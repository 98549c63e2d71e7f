package io.lifeboat.cluster.membership;

import io.lifeboat.cluster.model.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Finds out what became of removals whose leader gave no answer. The next leader either commits
 * such an entry or replaces it. Runs on the conductor's thread.
 */
final class PendingRemovals {
  private final Function<NodeId, CompletableFuture<Boolean>> leaderHasMember;
  private final Executor now;
  private final Executor soon;
  private final Set<Query> open = new HashSet<>();

  private record Query(NodeId node, CompletableFuture<Boolean> answer) {}

  /**
   * @param leaderHasMember fails while no leader knows the answer
   * @param now runs a task on the conductor's thread
   * @param soon runs a task on that thread after a pause
   */
  PendingRemovals(
      Function<NodeId, CompletableFuture<Boolean>> leaderHasMember, Executor now, Executor soon) {
    this.leaderHasMember = leaderHasMember;
    this.now = now;
    this.soon = soon;
  }

  /**
   * Whether the node is still a member. Completes on the conductor's thread once a leader knows it,
   * which can take any time, and never while the question is {@linkplain #suspend suspended}.
   */
  CompletableFuture<Boolean> isStillMember(NodeId node) {
    Query question = new Query(node, new CompletableFuture<>());
    startQuery(question);
    return question.answer();
  }

  /**
   * A later removal takes the place of the node's unsettled ones.
   *
   * @return resumes them. Run it if the later removal fails, because they may still be committed
   */
  Runnable suspend(NodeId node) {
    List<Query> earlier = open.stream().filter(each -> each.node().equals(node)).toList();
    earlier.forEach(open::remove);
    return () -> earlier.forEach(this::startQuery);
  }

  private void startQuery(Query question) {
    open.add(question);
    queryLeader(question);
  }

  private void queryLeader(Query question) {
    if (!open.contains(question)) {
      return;
    }
    var _ =
        leaderHasMember
            .apply(question.node())
            .whenCompleteAsync(
                (member, error) -> {
                  if (error != null) {
                    soon.execute(() -> queryLeader(question));
                  } else if (open.remove(question)) {
                    question.answer().complete(member);
                  }
                },
                now);
  }
}
