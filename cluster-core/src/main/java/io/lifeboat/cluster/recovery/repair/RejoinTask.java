package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Adds a node again that a rebuild has removed. The cluster is one member short until then, so it
 * keeps trying after the rebuild has its outcome. Runs on the conductor's thread.
 */
final class RejoinTask {
  /** The rebuild waits for this many tries. */
  static final int FIRST_TRIES = 5;

  private static final long PAUSE_MS = 500;

  /** After a node that could not be started, because each try then shows in the event log. */
  private static final long LONG_PAUSE_MS = 10_000;

  private final NodeId node;
  private final BooleanSupplier isMissing;
  private final BooleanSupplier isVoter;
  private final Supplier<CompletableFuture<Outcome>> add;
  private final Scheduler later;
  private final CompletableFuture<Outcome> result = new CompletableFuture<>();
  private final CompletableFuture<Void> joined = new CompletableFuture<>();

  /** Runs a task on the conductor's thread after a delay. */
  @FunctionalInterface
  interface Scheduler {
    void schedule(long ms, Runnable task);
  }

  /**
   * @param isMissing false once an operator has added the node
   */
  RejoinTask(
      NodeId node,
      BooleanSupplier isMissing,
      BooleanSupplier isVoter,
      Supplier<CompletableFuture<Outcome>> add,
      Scheduler later) {
    this.node = node;
    this.isMissing = isMissing;
    this.isVoter = isVoter;
    this.add = add;
    this.later = later;
  }

  /** Starts, and returns the outcome for the rebuild. */
  CompletableFuture<Outcome> start() {
    attempt(FIRST_TRIES);
    return result;
  }

  /** Completes when a try has succeeded, however late. */
  CompletableFuture<Void> whenJoined() {
    return joined;
  }

  private void attempt(int triesLeft) {
    if (isMissing.getAsBoolean()) {
      add.get().thenAccept(outcome -> onAttemptFinished(outcome, triesLeft - 1));
    } else {
      result.complete(
          new Outcome.Fail(FailReason.WRONG_STATE, Explanation.ALREADY_MEMBER.of(node)));
    }
  }

  /** The node itself keeps asking to be added, until it votes or is removed. */
  private void awaitPromotion() {
    later.schedule(
        PAUSE_MS,
        () -> {
          if (isVoter.getAsBoolean()) {
            joined.complete(null);
          } else if (!isMissing.getAsBoolean()) {
            awaitPromotion();
          }
        });
  }

  private void onAttemptFinished(Outcome outcome, int triesLeft) {
    switch (outcome) {
      case Outcome.Ok _ -> {
        joined.complete(null);
        result.complete(new Outcome.Ok(Explanation.JOINED_AGAIN.of()));
      }
      case Outcome.Info unknown -> {
        result.complete(unknown);
        awaitPromotion();
      }
      case Outcome.Fail fail -> {
        boolean passing =
            fail.reason() == FailReason.NO_LEADER || fail.reason() == FailReason.WRONG_STATE;
        if (triesLeft <= 0 || !passing) {
          result.complete(
              new Outcome.Fail(
                  fail.reason(), Explanation.ADDED_LATER.of(fail.explanation(), node)));
        }
        later.schedule(passing ? PAUSE_MS : LONG_PAUSE_MS, () -> attempt(Math.max(1, triesLeft)));
      }
    }
  }
}
