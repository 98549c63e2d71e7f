package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.nemesis.FaultLifecycle;
import io.lifeboat.cluster.node.NoSuchNodeException;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.stepping.ClockCommands;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out commands, one at a time, on the conductor's thread. The inbox is bounded: when it is
 * full, new commands are refused.
 */
final class CommandInbox {
  private static final Logger LOG = LoggerFactory.getLogger(CommandInbox.class);
  private static final int SIZE = 256;

  private final ScheduledExecutorService thread;
  private final CommandHandlers handlers;
  private final FaultLifecycle faults;
  private final Gateway gateway;
  private final IdleMode idleMode;
  private final Semaphore free = new Semaphore(SIZE);
  private final PendingCommands open;

  CommandInbox(
      ScheduledExecutorService thread,
      CommandHandlers handlers,
      NodeProcesses processes,
      FaultLifecycle faults,
      Gateway gateway,
      IdleMode idleMode) {
    this.thread = thread;
    this.handlers = handlers;
    this.faults = faults;
    this.gateway = gateway;
    this.idleMode = idleMode;
    this.open =
        new PendingCommands(
            handlers.context().effects,
            (ms, task) -> thread.schedule(task, ms, TimeUnit.MILLISECONDS));
    processes.onEnded(open::onNodeTerminated);
    ClockCommands clock = handlers.clock();
    if (clock != null) {
      clock.setOpenCommands(open::ids);
    }
  }

  CompletionStage<Outcome> submit(CommandId id, Command command) {
    if (!free.tryAcquire()) {
      return Outcomes.fail(FailReason.ENGINE, Explanation.TOO_MANY_COMMANDS);
    }
    CompletableFuture<Outcome> result = open.add(id);
    try {
      thread.execute(() -> {
        free.release();
        open.track(id, command, handlers.context().members().size(), execute(id, command));
        ClockCommands clock = handlers.clock();
        if (clock != null && !(command instanceof ClockCommand)) {
          clock.afterCommand();
        }
      });
    } catch (RejectedExecutionException e) {
      free.release();
      open.complete(id, new Outcome.Fail(FailReason.CLOSED, Explanation.CLUSTER_CLOSING.of()));
    }
    return result;
  }

  private CompletableFuture<Outcome> execute(CommandId id, Command command) {
    try {
      if (command instanceof NemesisCommand.Inject && faults.isLocked()) {
        return Outcomes.fail(FailReason.FAULTS_BLOCKED, Explanation.FAULTS_LOCKED);
      }
      idleMode.wake();
      gateway.reportTally();
      return handlers.handle(id, command);
    } catch (NoSuchNodeException e) {
      return Outcomes.fail(FailReason.NO_SUCH_NODE, Outcomes.reasonOf(e));
    } catch (RuntimeException | LinkageError | AssertionError e) {
      LOG.error("The command {} {} failed", id, command, e);
      return CompletableFuture.completedFuture(
          new Outcome.Info(Explanation.COMMAND_INTERRUPTED.of(e)));
    }
  }

  /** Completes all open commands as not known, because the cluster is closed. */
  void close() {
    open.close();
  }
}
