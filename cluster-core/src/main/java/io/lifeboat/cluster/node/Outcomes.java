package io.lifeboat.cluster.node;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.keyvalue.Versioned;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TreatmentCause;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Creates the outcomes of commands. An outcome is ok or failed only if the result is certain. */
public final class Outcomes {
  private Outcomes() {}

  public static CompletableFuture<Outcome> ok() {
    return CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
  }

  public static CompletableFuture<Outcome> done(
      FailReason reason, Explanation explanation, Object... arguments) {
    return CompletableFuture.completedFuture(new Outcome.Fail(reason, explanation.with(arguments)));
  }

  /** Refuses a command that needs a running node, with the state that the node is in. */
  public static CompletableFuture<Outcome> unavailable(NodeSlot slot) {
    return done(FailReason.WRONG_STATE, slot.whyUnavailable(), slot.node);
  }

  /** Completes a future with the outcome of a command. */
  public static void pass(
      Outcome outcome, @Nullable Throwable error, CompletableFuture<Outcome> to) {
    to.complete(error == null ? outcome : new Outcome.Info(messageOf(error)));
  }

  /** Converts the result of a client operation. */
  public static Outcome of(OperationResult result) {
    return switch (result) {
      case OperationResult.Ok ok -> new Outcome.Ok(words(ok.entry(), null));
      case OperationResult.Stale stale -> new Outcome.Ok(words(stale.entry(), stale.node()));
      case OperationResult.Fail fail ->
          new Outcome.Fail(reason(fail.reason()), words(fail.reason(), fail.cause()));
      case OperationResult.NotKnown unknown -> new Outcome.Info(unknown.why());
    };
  }

  private static String words(@Nullable Versioned entry, @Nullable NodeId replica) {
    return entry == null
        ? new ReadAnswer(null, 0, replica).words()
        : new ReadAnswer(entry.value(), entry.version(), replica).words();
  }

  private static FailReason reason(OperationResult.Reason reason) {
    return switch (reason) {
      case NO_LEADER -> FailReason.NO_LEADER;
      case READ_ONLY -> FailReason.READ_ONLY;
      case SHED, QUEUED_TOO_LONG, BREAKER_OPEN -> FailReason.SHED;
      case OVERLOADED -> FailReason.ENGINE;
      case UNREACHABLE, NO_SOUND_REPLICA -> FailReason.WRONG_STATE;
      case DAMAGED -> FailReason.UNSAFE;
      case CLOSED -> FailReason.CLOSED;
    };
  }

  private static String words(OperationResult.Reason reason, @Nullable TreatmentCause cause) {
    String because = words(cause);
    return switch (reason) {
      case NO_LEADER -> Explanation.NO_LEADER_REACHED.with();
      case READ_ONLY ->
          because == null
              ? Explanation.WRITES_REFUSED.with()
              : Explanation.WRITES_REFUSED_BECAUSE.with(because);
      case SHED ->
          because == null
              ? Explanation.REQUESTS_REFUSED.with()
              : Explanation.REQUESTS_REFUSED_BECAUSE.with(because);
      case QUEUED_TOO_LONG -> Explanation.QUEUED_TOO_LONG.with();
      case BREAKER_OPEN -> Explanation.BREAKER_OPEN.with();
      case NO_SOUND_REPLICA -> Explanation.NO_SOUND_REPLICA.with();
      case OVERLOADED -> Explanation.TOO_MANY_OPERATIONS.with();
      case UNREACHABLE -> Explanation.CONNECTION_REFUSED.with();
      case DAMAGED -> Explanation.MEMORY_DAMAGED.with();
      case CLOSED -> Explanation.CLUSTER_CLOSING.with();
    };
  }

  private static @Nullable String words(@Nullable TreatmentCause cause) {
    return switch (cause) {
      case POLICY -> Explanation.BECAUSE_OF_POLICY.with();
      case LEVEL -> Explanation.BECAUSE_OF_LEVEL.with();
      case SWITCH -> Explanation.BECAUSE_OF_SWITCH.with();
      case NO_QUORUM -> Explanation.BECAUSE_OF_QUORUM.with();
      case ADMIN -> null;
      case null -> null;
    };
  }

  /** The message of an error, without the wrapper exceptions of futures. */
  public static String messageOf(Throwable error) {
    Throwable cause =
        error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    if (cause.getMessage() != null) {
      return cause.getMessage();
    }
    return isTimeout(cause) ? Explanation.TIME_RAN_OUT.with() : cause.toString();
  }

  /** Converts the response of a node. Without a response the result is not known. */
  public static Outcome ofError(@Nullable Throwable error) {
    if (error == null) {
      return Outcome.Ok.PLAIN;
    }
    return isRefused(error)
        ? new Outcome.Fail(FailReason.WRONG_STATE, messageOf(unwrapped(error)))
        : new Outcome.Info(Explanation.NO_ANSWER_FROM_NODE.with(messageOf(unwrapped(error))));
  }

  /** Whether the node refused the request, so that it certainly had no effect. */
  public static boolean isRefused(Throwable error) {
    return unwrapped(error) instanceof RefusedByNodeException;
  }

  /** Whether no response came in time, so that the request may have had an effect. */
  public static boolean isTimeout(Throwable error) {
    return unwrapped(error) instanceof TimeoutException;
  }

  public static Throwable unwrapped(Throwable error) {
    Throwable cause = error.getCause();
    return error instanceof CompletionException && cause != null ? cause : error;
  }

  /** Why a node did not start. */
  public static Outcome refusedToStart(Throwable error) {
    Throwable cause = error instanceof CompletionException ? error.getCause() : error;
    if (cause instanceof SupersededException) {
      return new Outcome.Fail(FailReason.WRONG_STATE, messageOf(cause));
    }
    return new Outcome.Fail(FailReason.UNSAFE, messageOf(error));
  }
}
