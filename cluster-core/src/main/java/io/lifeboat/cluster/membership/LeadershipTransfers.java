package io.lifeboat.cluster.membership;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.BehindLeaderException;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.RefusedException;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Transfers leadership to the node that an operator chooses. */
public record LeadershipTransfers(ClusterContext context) {
  private static final long TIMEOUT_MS = 3_000;

  public CompletableFuture<Outcome> transferTo(NodeHandle handle) {
    NodeProcess process = handle.requireProcess();
    if (!process.hasKnownLeader() && context.leader().isPresent()) {
      // The node would start an election at once and only disturb a leader that it cannot hear
      // from.
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.DOES_NOT_HEAR_LEADER, handle.node());
    }
    long askUntilNanos =
        context.environment.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS / 2);
    BooleanSupplier mayAskAgain =
        () -> context.environment.nanoTime() - askUntilNanos < 0 && process.hasKnownLeader();
    return context
        .environment
        .orTimeout(takeOver(process::acquireLeadership, mayAskAgain), Duration.ofMillis(TIMEOUT_MS))
        .handle((_, error) -> error == null ? Outcome.Ok.PLAIN : toOutcome(error, handle.node()));
  }

  /** Only a refusal is a definite failure. Without one, the leader may have stepped down. */
  static Outcome toOutcome(Throwable error, NodeId target) {
    if (Outcomes.isTimeout(error)) {
      return new Outcome.Info(Explanation.NO_ANSWER_IN_MS.of(TIMEOUT_MS));
    }
    Phrase reason = Outcomes.reasonOf(error);
    return switch (Futures.unwrap(error)) {
      case BehindLeaderException _ -> new Outcome.Fail(FailReason.BEHIND, reason);
      case RefusedByNodeException _, RefusedException _ ->
          new Outcome.Fail(FailReason.ENGINE, reason);
      default -> new Outcome.Info(Explanation.TRANSFER_NOT_COMPLETED.of(target, reason));
    };
  }

  /**
   * The leader waits for one election timeout. A node that needs longer asks again, unless it has
   * lost its leader meanwhile: it would then start an election and depose the leader.
   */
  static CompletableFuture<Void> takeOver(
      Supplier<CompletableFuture<?>> ask, BooleanSupplier mayAskAgain) {
    return ask.get()
        .thenRun(() -> {})
        .exceptionallyCompose(error ->
            Futures.unwrap(error) instanceof BehindLeaderException && mayAskAgain.getAsBoolean()
                ? takeOver(ask, mayAskAgain)
                : CompletableFuture.failedFuture(error));
  }
}
