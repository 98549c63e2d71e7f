package io.lifeboat.cluster.membership;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Restarts all running nodes one after the other, the leader last. The next node stops only when
 * the previous one has caught up with what was committed when it came back, so that at most one
 * node is down at a time. Runs on the conductor's thread.
 */
public final class RollingRestart {
  private static final long LOOK_MS = 50;
  private static final long CATCH_UP_LIMIT_MS = 30_000;

  private final ClusterContext context;
  private final NodeProcesses processes;
  private @Nullable CompletableFuture<Outcome> underWay;

  public RollingRestart(ClusterContext context, NodeProcesses processes) {
    this.context = context;
    this.processes = processes;
  }

  public CompletableFuture<Outcome> start(CommandId id, long pauseMs) {
    if (underWay != null && !underWay.isDone()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.ROLLING_RESTART_IN_PROGRESS);
    }
    Deque<NodeId> order = new ArrayDeque<>();
    context.runningNodes().stream()
        .sorted(Comparator.comparing(handle -> handle.report().role() == Role.LEADER))
        .forEach(handle -> order.add(handle.node()));
    Optional<Outcome.Fail> refused = context.refusal(new OperatorCommand.RollingRestart(pauseMs));
    if (refused.isPresent()) {
      return CompletableFuture.completedFuture(refused.get());
    }
    if (isPartitioned()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.ALL_MUST_BE_LINKED);
    }
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    underWay = result;
    restartNext(id, order, pauseMs, result);
    return result;
  }

  private void restartNext(
      CommandId id, Deque<NodeId> order, long pauseMs, CompletableFuture<Outcome> result) {
    NodeId node = order.poll();
    if (node == null) {
      result.complete(Outcome.Ok.PLAIN);
      return;
    }
    awaitOthers(
        node,
        highestCommitIndex(),
        CATCH_UP_LIMIT_MS,
        result,
        () -> restart(id, node, order, pauseMs, result));
  }

  private void restart(
      CommandId id,
      NodeId node,
      Deque<NodeId> order,
      long pauseMs,
      CompletableFuture<Outcome> result) {
    context.whenDone(
        processes.restart(id, context.nodeHandle(node), pauseMs),
        (outcome, error) -> {
          if (outcome instanceof Outcome.Ok) {
            long committed = highestCommitIndex();
            awaitCaughtUp(
                node,
                committed,
                CATCH_UP_LIMIT_MS,
                result,
                () -> restartNext(id, order, pauseMs, result));
          } else {
            result.complete(
                outcome == null
                    ? new Outcome.Info(Explanation.ENDED_WITHOUT_ANSWER.of(node))
                    : outcome);
          }
        });
  }

  private boolean isPartitioned() {
    return context.network.matrix().isPartitioned(context.members());
  }

  /**
   * The next node stops only while all others run, are connected, and have all committed entries.
   */
  private void awaitOthers(
      NodeId node, long index, long leftMs, CompletableFuture<Outcome> result, Runnable then) {
    List<NodeHandle> others =
        context.members().stream()
            .filter(other -> !other.equals(node))
            .map(context::nodeHandle)
            .toList();
    Phrase obstacle =
        isPartitioned()
            ? Explanation.LINKS_CUT.of()
            : others.stream()
                .filter(other -> !other.isRunning())
                .map(other -> other.unavailableReason().of(other.node()))
                .findFirst()
                .orElse(null);
    boolean caughtUp = others.stream().allMatch(other -> other.report().commitIndex() >= index);
    if (obstacle != null) {
      result.complete(new Outcome.Info(Explanation.REST_NOT_RESTARTED.of(node, obstacle)));
    } else if (caughtUp && context.leader().isPresent()) {
      then.run();
    } else if (leftMs <= 0) {
      result.complete(
          new Outcome.Info(
              Explanation.REST_NOT_RESTARTED.of(
                  node, Explanation.OTHERS_BEHIND.of(CATCH_UP_LIMIT_MS))));
    } else {
      context.schedule(LOOK_MS, () -> awaitOthers(node, index, leftMs - LOOK_MS, result, then));
    }
  }

  private long highestCommitIndex() {
    return context.runningNodes().stream()
        .mapToLong(handle -> handle.report().commitIndex())
        .max()
        .orElse(0);
  }

  private void awaitCaughtUp(
      NodeId node, long index, long leftMs, CompletableFuture<Outcome> result, Runnable then) {
    if (context.nodeHandle(node).report().commitIndex() >= index && context.leader().isPresent()) {
      then.run();
    } else if (leftMs <= 0) {
      result.complete(new Outcome.Info(Explanation.NOT_CAUGHT_UP.of(node, CATCH_UP_LIMIT_MS)));
    } else {
      context.schedule(LOOK_MS, () -> awaitCaughtUp(node, index, leftMs - LOOK_MS, result, then));
    }
  }
}
