package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.CommandEffects;
import io.lifeboat.cluster.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The commands without an outcome. Every outcome passes through here, which guarantees two things
 * whatever a handler does: the command ends ({@link CommandLimits}), and it fails only if it has
 * changed nothing ({@link CommandEffects}). Thread-safe.
 */
final class PendingCommands {
  private final CommandEffects effects;
  private final Timer timer;
  private final Map<CommandId, PendingCommand> open = new ConcurrentHashMap<>();

  /** Runs tasks on the conductor's thread. */
  @FunctionalInterface
  interface Timer {
    /**
     * Plans a task.
     *
     * @throws RejectedExecutionException when the cluster is closing
     */
    Future<?> schedule(long ms, Runnable task);
  }

  private static final class PendingCommand {
    final CompletableFuture<Outcome> result = new CompletableFuture<>();
    volatile @Nullable NodeId waitsFor;
  }

  PendingCommands(CommandEffects effects, Timer timer) {
    this.effects = effects;
    this.timer = timer;
  }

  /** Registers a command that waits for its turn, and returns its outcome. */
  CompletableFuture<Outcome> add(CommandId id) {
    PendingCommand command = new PendingCommand();
    effects.begin(id);
    open.put(id, command);
    return command.result;
  }

  /** Follows a command whose handler has returned. Runs on the conductor's thread. */
  void track(CommandId id, Command command, int members, CompletableFuture<Outcome> handled) {
    handled.whenComplete((outcome, error) ->
        complete(
            id,
            error == null ? outcome : new Outcome.Info(Explanation.COMMAND_INTERRUPTED.of(error))));
    PendingCommand waiting = open.get(id);
    if (waiting == null) {
      return;
    }
    waiting.waitsFor = CommandLimits.respondingNode(command).orElse(null);
    long limitMs = CommandLimits.limitMs(command, members);
    scheduleTimeout(id, waiting, limitMs, Explanation.NO_ANSWER_IN_SECONDS.of(limitMs / 1_000));
  }

  /**
   * Ends the commands that wait for this node. They end in a task of their own, after the answers
   * that have arrived and after the fact that reports the end of the node.
   */
  void onNodeTerminated(NodeId node) {
    open.forEach((id, waiting) -> {
      if (node.equals(waiting.waitsFor)) {
        scheduleTimeout(id, waiting, 0, Explanation.ENDED_WITHOUT_ANSWER.of(node));
      }
    });
  }

  private void scheduleTimeout(CommandId id, PendingCommand waiting, long afterMs, Phrase reason) {
    try {
      Future<?> planned = timer.schedule(afterMs, () -> complete(id, new Outcome.Info(reason)));
      waiting.result.whenComplete((outcome, error) -> planned.cancel(false));
    } catch (RejectedExecutionException closing) {
      complete(id, new Outcome.Info(Explanation.CLUSTER_CLOSED.of()));
    }
  }

  List<CommandId> ids() {
    return open.keySet().stream().sorted(Comparator.comparing(CommandId::value)).toList();
  }

  /** Gives a command its outcome, unless it has one. */
  void complete(CommandId id, Outcome outcome) {
    PendingCommand ended = open.remove(id);
    if (ended != null) {
      ended.result.complete(effects.end(id, outcome));
    }
  }

  /** Ends all commands as not known, because the cluster is closed. */
  void close() {
    open.keySet().forEach(id -> complete(id, new Outcome.Info(Explanation.CLUSTER_CLOSED.of())));
  }
}
