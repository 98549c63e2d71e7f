package io.lifeboat.cluster.node;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.Phrase;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Creates the outcomes of commands. An outcome is ok or failed only if the result is certain. */
public final class Outcomes {
  private Outcomes() {}

  public static CompletableFuture<Outcome> ok() {
    return CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
  }

  public static CompletableFuture<Outcome> fail(
      FailReason reason, Explanation explanation, Object... arguments) {
    return fail(reason, explanation.of(arguments));
  }

  public static CompletableFuture<Outcome> fail(FailReason reason, Phrase explanation) {
    return CompletableFuture.completedFuture(new Outcome.Fail(reason, explanation));
  }

  /** For an error after which the command may have had an effect. */
  public static CompletableFuture<Outcome> notKnown(Throwable error) {
    return CompletableFuture.completedFuture(new Outcome.Info(reasonOf(error)));
  }

  /** Refuses a command that needs a running node, with the state that the node is in. */
  public static CompletableFuture<Outcome> unavailable(NodeHandle handle) {
    return fail(FailReason.WRONG_STATE, handle.unavailableReason(), handle.node());
  }

  /** Converts the result of a client operation. */
  public static Outcome of(OperationResult result) {
    return switch (result) {
      case OperationResult.Ok ok -> ofRead(ok.entry(), null, false);
      case OperationResult.Stale stale -> ofRead(stale.entry(), stale.node(), false);
      case OperationResult.Fail fail ->
          new Outcome.Fail(
              toFailReason(fail.reason()),
              Objects.requireNonNullElseGet(
                  fail.answer(), () -> describe(fail.reason(), fail.cause())));
      case OperationResult.NotKnown unknown -> new Outcome.Info(unknown.why());
    };
  }

  /** See {@link ReadAnswer}. */
  public static Outcome ofRead(
      @Nullable Versioned entry, @Nullable NodeId replica, boolean isWrong) {
    ReadAnswer answer =
        entry == null
            ? new ReadAnswer(null, 0, replica, isWrong)
            : new ReadAnswer(entry.value(), entry.version(), replica, isWrong);
    return new Outcome.Ok(answer.toPhrase());
  }

  private static FailReason toFailReason(OperationResult.Reason reason) {
    return switch (reason) {
      case NO_LEADER -> FailReason.NO_LEADER;
      case READ_ONLY -> FailReason.READ_ONLY;
      case SHED, QUEUED_TOO_LONG, BREAKER_OPEN -> FailReason.SHED;
      case OVERLOADED, EXPIRED, REFUSED_BY_STORE, OVER_QUOTA -> FailReason.ENGINE;
      case UNREACHABLE, NO_SOUND_REPLICA -> FailReason.WRONG_STATE;
      case DAMAGED -> FailReason.UNSAFE;
      case TOO_LARGE -> FailReason.BAD_ARGUMENT;
      case CLOSED -> FailReason.CLOSED;
    };
  }

  private static Phrase describe(OperationResult.Reason reason, @Nullable TreatmentCause cause) {
    Phrase because = describe(cause);
    return switch (reason) {
      case NO_LEADER -> Explanation.NO_LEADER_REACHED.of();
      case READ_ONLY ->
          because == null
              ? Explanation.WRITES_REFUSED.of()
              : Explanation.WRITES_REFUSED_BECAUSE.of(because);
      case SHED ->
          because == null
              ? Explanation.REQUESTS_REFUSED.of()
              : Explanation.REQUESTS_REFUSED_BECAUSE.of(because);
      case QUEUED_TOO_LONG, EXPIRED ->
          cause == TreatmentCause.LOADING
              ? Explanation.REQUESTS_REFUSED_BECAUSE.of(Explanation.BECAUSE_OF_LOADING.of())
              : Explanation.QUEUED_TOO_LONG.of();
      case BREAKER_OPEN -> Explanation.BREAKER_OPEN.of();
      case NO_SOUND_REPLICA -> Explanation.NO_SOUND_REPLICA.of();
      case OVERLOADED -> Explanation.TOO_MANY_OPERATIONS.of();
      case UNREACHABLE -> Explanation.CONNECTION_REFUSED.of();
      case DAMAGED -> Explanation.MEMORY_DAMAGED.of();
      case REFUSED_BY_STORE, OVER_QUOTA -> Explanation.REFUSED_BY_STORE.of();
      case TOO_LARGE -> Explanation.WRITE_TOO_LARGE.of();
      case CLOSED -> Explanation.CLUSTER_CLOSING.of();
    };
  }

  private static @Nullable Phrase describe(@Nullable TreatmentCause cause) {
    return switch (cause) {
      case POLICY -> Explanation.BECAUSE_OF_POLICY.of();
      case LEVEL -> Explanation.BECAUSE_OF_LEVEL.of();
      case SWITCH -> Explanation.BECAUSE_OF_SWITCH.of();
      case NO_QUORUM -> Explanation.BECAUSE_OF_QUORUM.of();
      case LOADING -> Explanation.BECAUSE_OF_LOADING.of();
      case ADMIN -> null;
      case null -> null;
    };
  }

  /** The message of an error, without the wrapper exceptions of futures. */
  public static Phrase reasonOf(Throwable error) {
    return isTimeout(error) && Futures.unwrap(error).getMessage() == null
        ? Explanation.TIME_RAN_OUT.of()
        : Phrase.of(error);
  }

  /** Converts the response of a node. Without a response the result is not known. */
  public static Outcome ofError(@Nullable Throwable error) {
    if (error == null) {
      return Outcome.Ok.PLAIN;
    }
    return isRefused(error)
        ? new Outcome.Fail(FailReason.WRONG_STATE, reasonOf(Futures.unwrap(error)))
        : new Outcome.Info(Explanation.NO_ANSWER_FROM_NODE.of(reasonOf(Futures.unwrap(error))));
  }

  /** Whether the node refused the request, so that it certainly had no effect. */
  public static boolean isRefused(Throwable error) {
    return Futures.unwrap(error) instanceof RefusedByNodeException;
  }

  /** Whether no response came in time, so that the request may have had an effect. */
  public static boolean isTimeout(Throwable error) {
    return Futures.unwrap(error) instanceof TimeoutException;
  }

  /** Why a node did not start. */
  public static Outcome ofStartFailure(Throwable error) {
    Throwable cause = Futures.unwrap(error);
    if (cause instanceof SupersededException) {
      return new Outcome.Fail(FailReason.WRONG_STATE, reasonOf(cause));
    }
    return new Outcome.Fail(FailReason.UNSAFE, reasonOf(error));
  }
}
