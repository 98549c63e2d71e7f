package io.lifeboat.console.application.terminal;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.concurrent.ChangeSignal;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.scenario.ClusterPicture;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.StepOrder;
import io.lifeboat.cluster.scenario.TargetResolver;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds targets and outcomes in the facts that the terminal's user may see. The outcome that a
 * submission returns is not redacted for a trainee.
 */
final class ObservedCluster {
  static final long OUTCOME_SECONDS = 120;

  private static final Duration START_LIMIT = Duration.ofSeconds(15);
  private static final Duration FACT_LIMIT = Duration.ofSeconds(5);
  private static final int MAX_COMPLETIONS = 256;

  private final ConsoleStore store;
  private final ChangeSignal progress;
  private final Environment environment;
  private final ClusterPicture picture = new ClusterPicture();
  private final SequencedMap<CommandId, Completion> completions = new LinkedHashMap<>();
  private List<CommandId> waiting = List.of();
  private long changes;

  private record Completion(long sequence, Outcome outcome) {}

  ObservedCluster(Environment environment, ConsoleStore store) {
    this.environment = environment;
    this.progress = new ChangeSignal(environment);
    this.store = store;
  }

  void accept(FactRecord record) {
    synchronized (this) {
      picture.accept(record);
      if (record.fact() instanceof Fact.CommandCompleted done) {
        completions.put(done.id(), new Completion(record.sequence(), done.outcome()));
        if (completions.size() > MAX_COMPLETIONS) {
          completions.pollFirstEntry();
        }
      } else if (record.fact() instanceof Fact.ClusterAtRest rest) {
        waiting = rest.waiting();
      } else if (record.fact() instanceof Fact.CommandRequested request
          && LoggedCommand.isMutating(request.command())) {
        changes++;
      }
    }
    progress.signal();
  }

  ConsoleState state() {
    return store.latest();
  }

  /** A cluster that cannot elect its first leader still takes commands, after the limit. */
  void awaitStart() {
    store.await(
        state ->
            state.clock().isPaused()
                || (state.phase() != ConsoleState.Phase.BLANK
                    && state.phase() != ConsoleState.Phase.STARTING),
        START_LIMIT);
  }

  /** Waits for a leader if a role needs one, as a scenario does. */
  StepOrder resolve(StepAction action) {
    progress.awaitQuietly(() -> isReady(action) || state().clock().isPaused(), FACT_LIMIT);
    synchronized (this) {
      return StepOrder.of(action, resolver()::resolve);
    }
  }

  private synchronized boolean isReady(StepAction action) {
    return resolver().isReady(action);
  }

  /** It chooses the same nodes until the next change, so a preview and its step agree. */
  private TargetResolver resolver() {
    return new TargetResolver(
        picture, new Random(new SplittableRandom(state().seed() + changes).nextLong()));
  }

  /** Returns when the state includes the outcomes, so that the next request sees their effects. */
  List<Outcome> awaitOutcomes(List<Submission> submissions) {
    long deadline = environment.nanoTime() + TimeUnit.SECONDS.toNanos(OUTCOME_SECONDS);
    return submissions.stream().map(each -> awaitOutcome(each, deadline)).toList();
  }

  private Outcome awaitOutcome(Submission submitted, long deadlineNanos) {
    CompletableFuture<Outcome> result = submitted.outcome().toCompletableFuture();
    result.whenComplete((_, _) -> progress.signal());
    progress.awaitQuietly(
        () -> result.isDone() || isWaiting(submitted.id()),
        Duration.ofNanos(deadlineNanos - environment.nanoTime()));
    if (!result.isDone()) {
      return new Outcome.Info(
          isWaiting(submitted.id())
              ? Explanation.WAITS_FOR_CLOCK.of()
              : Explanation.NO_ANSWER_IN_SECONDS.of(OUTCOME_SECONDS));
    }
    Outcome outcome = environment.join(result);
    return isHeldBack(outcome) ? outcome : awaitFact(submitted.id(), outcome);
  }

  private synchronized boolean isWaiting(CommandId id) {
    return waiting.contains(id);
  }

  /** An exercise refuses these before they reach the cluster, so no fact follows. */
  private static boolean isHeldBack(Outcome outcome) {
    return outcome.explanation().is(Explanation.EXERCISE_ON_HOLD)
        || outcome.explanation().is(Explanation.SAVING_CHECKPOINT);
  }

  private Outcome awaitFact(CommandId id, Outcome returned) {
    progress.awaitQuietly(() -> completionOf(id) != null, FACT_LIMIT);
    Completion seen = completionOf(id);
    if (seen == null) {
      return state().ledger().hidden() ? new Outcome.Info(Explanation.NO_ANSWER.of()) : returned;
    }
    store.await(state -> state.lastSequence() >= seen.sequence, FACT_LIMIT);
    if (!(returned instanceof Outcome.Ok)) {
      return seen.outcome;
    }
    // The fact has only the start of a long value, but it decides whether a verdict may be shown.
    ReadAnswer whole = ReadAnswer.of(returned);
    boolean isConcealed = seen.outcome.explanation().is(Explanation.MAY_BE_BEHIND);
    return whole != null && isConcealed
        ? new Outcome.Ok(whole.withoutVerdict().toPhrase())
        : returned;
  }

  private synchronized @Nullable Completion completionOf(CommandId id) {
    return completions.get(id);
  }
}
