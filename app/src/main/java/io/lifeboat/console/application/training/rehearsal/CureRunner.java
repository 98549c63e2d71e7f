package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.StepRunner;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.play.StepExecutor;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a cure as the operator, one step after the other. It must receive all facts. Apart
 * from that, one thread at a time uses it.
 */
public final class CureRunner implements FactListener {
  /** Leaves time for the alarms that tasks wait for. */
  private static final long ALARMS_MS = 5_000;

  /** Lets the facts about one step arrive before the next chooses its nodes. */
  private static final long PAUSE_MS = 1_000;

  /** How long a step waits for a leader, or for a node that is busy. */
  private static final long MAX_WAIT_MS = 15_000;

  private final Cluster cluster;
  private final StepExecutor executor;
  private final List<CureStep> steps;
  private final long reactionMs;
  private final List<StepResult> started = new ArrayList<>();
  private List<CompletableFuture<Outcome>> underWay = List.of();
  private long freeMs;
  private final StepRunner runner;

  /** What the current call of {@link #act} has received. */
  private @Nullable DrillProgress current;

  /**
   * Starts nothing yet.
   *
   * @param reactionMs how long each step waits once it is due
   */
  public CureRunner(Cluster cluster, Drill drill, long seed, List<CureStep> cure, long reactionMs) {
    this.reactionMs = reactionMs;
    this.cluster = cluster;
    executor = new StepExecutor(seed);
    List<Malfunction> drawn = drill.selectMalfunctions(seed);
    steps =
        cure.stream()
            .filter(step ->
                step.malfunction() == null
                    || drawn.stream().map(Malfunction::kind).anyMatch(step::isFor))
            .filter(step ->
                !step.unlessRepaired()
                    || drawn.stream().anyMatch(each -> each.repairedAfterMs() == 0))
            .toList();
    runner = new StepRunner(steps.size(), new CureScript());
  }

  @Override
  public void onFact(FactRecord record) {
    synchronized (executor) {
      executor.accept(record);
    }
  }

  /** Starts the next step if it is due. */
  public void act(DrillProgress progress) {
    long now = PlayTime.nowMs(progress);
    if (isBusy() && underWay.stream().allMatch(CompletableFuture::isDone)) {
      started.add(
          started
              .removeLast()
              .withOutcomes(underWay.stream().map(CompletableFuture::resultNow).toList()));
      underWay = List.of();
      freeMs = now + PAUSE_MS;
    }
    if (progress.end() == null) {
      current = progress;
      runner.advance(TimeUnit.MILLISECONDS.toNanos(now));
    }
  }

  private final class CureScript implements StepRunner.Script {
    @Override
    public OptionalLong dueSince(int index, long nowNanos) {
      boolean isFree = !isBusy() && PlayTime.nowMs(progress()) >= freeMs;
      return isFree && isDue(steps.get(index), progress())
          ? OptionalLong.of(nowNanos)
          : OptionalLong.empty();
    }

    @Override
    public boolean isReady(int index, long waitedMs) {
      synchronized (executor) {
        return waitedMs >= reactionMs
            && (waitedMs >= reactionMs + MAX_WAIT_MS
                || actionsOf(index).allMatch(executor::isReady));
      }
    }

    @Override
    public void perform(int index) {
      StepExecutor.ResolvedRoles roles = new StepExecutor.ResolvedRoles(List.of());
      List<Command> commands;
      synchronized (executor) {
        commands =
            actionsOf(index)
                .flatMap(action -> executor.commandsFor(action, roles).commands().stream())
                .toList();
      }
      submit(steps.get(index), commands, PlayTime.nowMs(progress()));
    }

    private Stream<StepAction> actionsOf(int index) {
      return steps.get(index).resolve(progress()).stream().map(Step::action);
    }

    private DrillProgress progress() {
      return Objects.requireNonNull(current);
    }
  }

  boolean isBusy() {
    return !underWay.isEmpty();
  }

  /** One for each step whose malfunction was drawn. */
  List<StepResult> results() {
    return Stream.concat(
            started.stream(),
            steps.stream()
                .skip(started.size())
                .map(step -> new StepResult(step, null, List.of(), List.of())))
        .toList();
  }

  private boolean isDue(CureStep step, DrillProgress progress) {
    Long atMs = step.atMs();
    if (atMs == null && step.task() == null) {
      boolean followsPrevious =
          !started.isEmpty() && step.malfunction() == null && step.onFaulty().isEmpty();
      return followsPrevious || PlayTime.haveLasted(progress, step::isFor, ALARMS_MS);
    }
    return (atMs == null || PlayTime.nowMs(progress) >= atMs)
        && progress.tasks().stream()
            .noneMatch(task ->
                task.task().id().equals(step.task()) && task.stage() == TaskState.Stage.WAITING);
  }

  private void submit(CureStep step, List<Command> commands, long nowMs) {
    started.add(new StepResult(step, nowMs, commands, List.of()));
    underWay =
        commands.stream()
            .map(command -> cluster.submit(command, Actor.OPERATOR).outcome().toCompletableFuture())
            .toList();
  }
}
