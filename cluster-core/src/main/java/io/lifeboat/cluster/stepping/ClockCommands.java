package io.lifeboat.cluster.stepping;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.environment.ClockControl;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the commands for the clock. Call it on the conductor's thread. Steps run on a thread
 * of their own, because they wait until the conductor is idle too.
 */
public final class ClockCommands implements AutoCloseable {
  private static final int MAX_QUEUED = 32;
  private static final long UNTIL_LIMIT_SECONDS = 30;
  private static final long FOLLOW_EVERY_MS = 50;
  private static final long FOLLOW_LIMIT_MS = 30_000;

  private final ClusterContext context;
  private final ClockControl control;
  private final EngineClient client;
  private final Runnable sample;
  private final SerialExecutor thread;
  private final StepWords words;
  private final ElectionWatch elections;
  private final Stepper stepper;
  private final Runnable settleSoon;
  private final Set<CommandId> own = ConcurrentHashMap.newKeySet();
  private Supplier<List<CommandId>> openCommands = List::of;
  private int percent = ClockControl.FULL_SPEED;
  private long reportedWaitMs;
  private boolean isClosed;
  private volatile boolean isPaused;
  private volatile int quorum;
  private volatile @Nullable FollowedWrite write;

  /** Work on the steps' thread. */
  private interface Work {
    Outcome run() throws InterruptedException;
  }

  /**
   * @param sample reports what is usually reported at intervals; it runs on the conductor
   */
  public ClockCommands(
      ClusterContext context, ClockControl control, EngineClient client, Runnable sample) {
    this.context = context;
    this.control = control;
    this.client = client;
    this.sample = sample;
    this.thread = control.newExecutor("cluster-steps");
    this.words = StepWords.of(context.config.algorithm());
    this.elections = new ElectionWatch(words, () -> quorum);
    this.stepper = new Stepper(context, control, elections, () -> Optional.ofNullable(write));
    this.settleSoon = thread.trigger(() -> runAndSettle(() -> Outcome.Ok.PLAIN));
    context.facts.observe(elections::onFact);
  }

  /** Sets who knows the commands that have no outcome yet. */
  public void setOpenCommands(Supplier<List<CommandId>> open) {
    openCommands = open;
  }

  /** Callable from any thread. */
  public boolean isPaused() {
    return isPaused;
  }

  public CompletableFuture<Outcome> handle(CommandId id, ClockCommand command) {
    switch (command) {
      case ClockCommand.Pause _, ClockCommand.Step _ -> set(id, true, percent);
      case ClockCommand.Resume _ -> set(id, false, percent);
      case ClockCommand.SetSpeed(int next) -> set(id, isPaused, next);
    }
    if (!isPaused) {
      return Outcomes.ok();
    }
    quorum = context.topology().quorum();
    Work work =
        command instanceof ClockCommand.Step step
            ? () -> stepUntil(id, step)
            : () -> Outcome.Ok.PLAIN;
    own.add(id);
    try {
      return CompletableFuture.supplyAsync(() -> runAndSettle(work), thread.boundedTo(MAX_QUEUED))
          .whenComplete((_, _) -> own.remove(id));
    } catch (RejectedExecutionException full) {
      own.remove(id);
      return Outcomes.fail(FailReason.ENGINE, Explanation.TOO_MANY_COMMANDS);
    }
  }

  private synchronized void set(CommandId id, boolean paused, int nextPercent) {
    if (isClosed || (paused == isPaused && nextPercent == percent)) {
      return;
    }
    FollowedWrite followed = write;
    if (paused != isPaused) {
      elections.setCollecting(paused);
      if (followed != null && !paused) {
        followWhileRunning(followed, FOLLOW_LIMIT_MS);
      }
    }
    apply(paused, nextPercent);
    context.publish(new Fact.ClockChanged(paused, percent), id);
  }

  private void apply(boolean paused, int nextPercent) {
    isPaused = paused;
    percent = nextPercent;
    control.setSpeed(percent);
    control.setPaused(paused);
    context.network.gate().setPace(paused, percent);
  }

  private Outcome stepUntil(CommandId id, ClockCommand.Step step) throws InterruptedException {
    long deadline = context.environment.nanoTime() + TimeUnit.SECONDS.toNanos(UNTIL_LIMIT_SECONDS);
    while (context.environment.nanoTime() < deadline) {
      Fact.ClockStepped reached = stepper.step(this::isPaused).orElse(null);
      if (reached == null) {
        return new Outcome.Info(Explanation.STEP_INTERRUPTED.of());
      }
      stepper.showMessages();
      context.publish(reached, id);
      if (step.upTo() == null || step.upTo() == reached.event()) {
        return new Outcome.Ok(reached.explanation());
      } else if (step.upTo().isOfWrite() && reached.event().endsWrite()) {
        return new Outcome.Info(Explanation.STEP_WRITE_ENDED.of(reached.explanation()));
      }
    }
    return new Outcome.Info(Explanation.STEP_MISSED.of(UNTIL_LIMIT_SECONDS));
  }

  /** Afterwards it reports the state in which the cluster has come to rest. */
  private Outcome runAndSettle(Work work) {
    try {
      Outcome outcome = work.run();
      if (isPaused) {
        control.awaitRest();
        stepper.showMessages();
        context.run(sample);
        control.awaitRest();
        context.publish(
            new Fact.ClusterAtRest(
                openCommands.get().stream().filter(id -> !own.contains(id)).toList()),
            null);
      }
      return outcome;
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      return new Outcome.Info(Explanation.CLUSTER_CLOSED.of());
    }
  }

  /** Call this when any other command has been started. */
  public void afterCommand() {
    if (isPaused) {
      settleSoon.run();
    }
  }

  /** Submits an operator's write. During a pause, it is followed in place of an earlier one. */
  public CompletableFuture<Outcome> follow(
      Operation.Put put, Supplier<CompletableFuture<Outcome>> submit) {
    if (!isPaused) {
      return submit.get();
    }
    FollowedWrite followed = new FollowedWrite(context, words, () -> quorum, put);
    write = followed;
    client.doNotRepeat(put);
    return submit
        .get()
        .thenApply(outcome -> {
          followed.onOutcome(outcome);
          return outcome;
        });
  }

  /** Tells the rest of the story, until the clock is paused again. */
  private void followWhileRunning(FollowedWrite followed, long leftMs) {
    context.schedule(
        FOLLOW_EVERY_MS,
        () -> {
          if (isPaused || !followed.equals(write)) {
            return;
          }
          while (followed.next().isPresent()) {
            // Each event is published as it is taken.
          }
          if (followed.isOver() || followed.isAcknowledged() || leftMs <= 0) {
            write = null;
          } else {
            followed.look();
            followWhileRunning(followed, leftMs - FOLLOW_EVERY_MS);
          }
        });
  }

  /** Reports how long the clock has waited for the machine. Call this regularly. */
  public void reportWaiting() {
    long waitedMs = control.waited().toMillis();
    if (waitedMs > reportedWaitMs) {
      reportedWaitMs = waitedMs;
      context.publish(new Fact.ClockWaited(waitedMs), null);
    }
  }

  /** Lets the clock run, because closing takes time. Callable from any thread. */
  @Override
  public synchronized void close() {
    isClosed = true;
    if (isPaused || percent < ClockControl.FULL_SPEED) {
      apply(false, ClockControl.FULL_SPEED);
    }
    thread.shutdownNow();
  }
}
