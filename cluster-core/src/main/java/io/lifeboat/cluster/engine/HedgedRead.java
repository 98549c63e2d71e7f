package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.OperationResult.Reason;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A read that any replica may answer. The next one is asked when one fails or is slow, and the
 * first answer wins, also that of a slow one.
 */
public final class HedgedRead {
  private static final long NEXT_AFTER_MS = 500;
  private static final OperationResult NO_ANSWER =
      new OperationResult.NotKnown(Explanation.NO_ANSWER.of());

  private final Environment environment;
  private final List<NodeId> replicas;
  private final Attempt attempt;
  private final long deadlineNanos;
  private final CompletableFuture<OperationResult> result = new CompletableFuture<>();
  private OperationResult failure = new OperationResult.Fail(Reason.NO_SOUND_REPLICA);
  private int failures;

  /** Asks one replica. The future completes within the time, and never exceptionally. */
  @FunctionalInterface
  public interface Attempt {
    CompletableFuture<OperationResult> ask(NodeId node, long timeoutMs);
  }

  private HedgedRead(
      Environment environment, List<NodeId> replicas, long timeoutMs, Attempt attempt) {
    this.environment = environment;
    this.replicas = List.copyOf(replicas);
    this.attempt = attempt;
    this.deadlineNanos = environment.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
  }

  /**
   * Asks the replicas in this order. The time limit is for all of them together.
   *
   * @param isBarred such a replica is not asked, and its answer is dropped if it was asked before
   */
  public static CompletableFuture<OperationResult> from(
      Environment environment,
      List<NodeId> candidates,
      Predicate<NodeId> isBarred,
      long timeoutMs,
      Attempt attempt) {
    List<NodeId> replicas = candidates.stream().filter(isBarred.negate()).toList();
    if (replicas.isEmpty()) {
      return CompletableFuture.completedFuture(new OperationResult.Fail(Reason.NO_SOUND_REPLICA));
    }
    HedgedRead read =
        new HedgedRead(
            environment,
            replicas,
            timeoutMs,
            (node, leftMs) ->
                attempt
                    .ask(node, leftMs)
                    .thenApply(answer ->
                        isBarred.test(node) ? new OperationResult.Fail(Reason.DAMAGED) : answer));
    read.ask(0);
    return read.result;
  }

  private void ask(int place) {
    if (place == replicas.size() || result.isDone()) {
      return;
    }
    long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - environment.nanoTime());
    if (leftMs <= 0) {
      result.complete(NO_ANSWER);
      return;
    }
    // The timeout is on a copy, because a stage that has timed out skips its action.
    CompletableFuture<Void> answered =
        attempt.ask(replicas.get(place), leftMs).thenAccept(this::onAnswer).copy();
    var _ =
        environment
            .orTimeout(answered, Duration.ofMillis(NEXT_AFTER_MS))
            .whenComplete((_, _) -> ask(place + 1));
  }

  private void onAnswer(OperationResult answer) {
    OperationResult last = answer;
    if (!(answer instanceof OperationResult.Stale)) {
      synchronized (this) {
        failure = weight(answer) > weight(failure) ? answer : failure;
        if (++failures < replicas.size()) {
          return;
        }
        last = failure;
      }
    }
    result.complete(last);
  }

  /** Damage is the reason only if every replica reports it. A silent one may be intact. */
  private static int weight(OperationResult answer) {
    if (!(answer instanceof OperationResult.Fail fail)) {
      return 3;
    }
    return switch (fail.reason()) {
      case DAMAGED, NO_SOUND_REPLICA -> 0;
      case UNREACHABLE -> 1;
      default -> 2;
    };
  }
}
