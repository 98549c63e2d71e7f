package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.NemesisCommand.RearmFaults;
import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.Target;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.training.demo.Demo.Part;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a demonstration. It receives the time and state ten times a second and returns
 * the commands that are due. It pauses while an earlier part is shown.
 */
public final class DemoRun {
  private static final long NANOS_PER_MS = 1_000_000;
  private static final long MENDING_MS = 30_000;

  private final Demo demo;
  private final DemoActions actions;
  private int at = -1;
  private int back;
  private boolean begun;
  private long sinceNanos;
  private long restNanos;
  private long lastNanos;

  /** Null during the initial healing, and after an interruption. */
  private @Nullable WaitCondition awaited;

  private boolean seen;
  private boolean missed;
  private boolean paused;
  private boolean asked;
  private boolean over;

  /**
   * Creates a run that is positioned before the first part.
   *
   * @param seed determines which nodes roles such as "one follower" resolve to
   */
  public DemoRun(Demo demo, long seed) {
    this.demo = demo;
    this.actions = new DemoActions(seed);
  }

  public Demo demo() {
    return demo;
  }

  /** The displayed part, or the first during the initial healing. */
  public Part part() {
    return demo.parts().get(Math.max(0, at - back));
  }

  /** The displayed part's number, from 1; 0 during the initial healing. */
  public int number() {
    return at + 1 - back;
  }

  /** Whether an earlier part is displayed. */
  public boolean isShowingEarlierPart() {
    return back > 0;
  }

  /** The running part. */
  private Part current() {
    return demo.parts().get(Math.max(0, at));
  }

  /** Whether an action or the condition is still pending. */
  public boolean isWaiting() {
    return !seen && !missed;
  }

  /** Whether the condition timed out. */
  public boolean hasTimedOut() {
    return missed;
  }

  public boolean isPaused() {
    return paused;
  }

  public boolean isOver() {
    return over;
  }

  /** Whether a fault that is not in the script would leave the next captions true. */
  public boolean canInterrupt(ConsoleState state) {
    return !isWaiting()
        && !isShowingEarlierPart()
        && part().again() == null
        && state.faults().isEmpty()
        && WaitCondition.isHealthy(state);
  }

  /** After an interruption, waits until all nodes run again before it goes on. */
  public void awaitRecovery() {
    awaited = null;
    seen = false;
    missed = false;
    sinceNanos = lastNanos;
  }

  public void setPaused(boolean on) {
    paused = on;
  }

  /**
   * Skips to the next part once this one's actions have started, because later parts depend on
   * them. From an earlier part, moves forward by one.
   */
  public void skipToNext() {
    if (back > 0) {
      back--;
    } else {
      asked = true;
      paused = false;
    }
  }

  /** Shows the previous part without repeating its actions. */
  public void goBack() {
    back = Math.clamp(back + 1, 0, Math.max(0, at));
    asked = false;
  }

  /** The commands that are due, in order. Usually empty. */
  public List<Command> next(ConsoleState state, long nowNanos) {
    if (over) {
      return List.of();
    }
    if (!begun) {
      begun = true;
      sinceNanos = nowNanos;
      lastNanos = nowNanos;
      actions.enqueue(0, healingActions(state));
      return actions.next(state);
    }
    List<Command> commands = actions.next(state);
    checkProgress(state, nowNanos);
    return back == 0 && commands.isEmpty() && canAdvance()
        ? startNextPart(state, nowNanos)
        : commands;
  }

  private boolean canAdvance() {
    return isWaiting() ? asked && actions.areAllSubmitted() : asked || restNanos <= 0;
  }

  private void checkProgress(ConsoleState state, long nowNanos) {
    if (isWaiting()) {
      long passedMs = (nowNanos - sinceNanos) / NANOS_PER_MS;
      seen =
          actions.isDone()
              && (awaited == null ? WaitCondition.isHealthy(state) : awaited.isMet(state));
      missed = !seen && passedMs > (at < 0 ? MENDING_MS : current().atMostMs());
      if (missed) {
        actions.abort();
      }
    } else if (!paused && back == 0) {
      restNanos -= nowNanos - lastNanos;
    }
    lastNanos = nowNanos;
  }

  private List<Command> startNextPart(ConsoleState state, long nowNanos) {
    asked = false;
    if (at + 1 >= demo.parts().size()) {
      over = true;
      return actions.undoCommands(state);
    }
    at++;
    sinceNanos = nowNanos;
    restNanos = current().restMs() * NANOS_PER_MS;
    missed = false;
    awaited = WaitCondition.from(state, current().until());
    actions.enqueue(at + 1, current().actions());
    List<Command> commands = actions.next(state);
    seen = actions.isDone() && current().until() == Demo.Condition.NOTHING;
    return commands;
  }

  /**
   * The commands that restore load, switches and tolerance after an early stop. At the regular end,
   * {@link #next} returns them.
   */
  public List<Command> undoCommands(ConsoleState state) {
    over = true;
    return actions.undoCommands(state);
  }

  /** The actions that heal the cluster first, because the user may have left faults active. */
  private static List<StepAction> healingActions(ConsoleState state) {
    List<StepAction> actions = new ArrayList<>();
    actions.add(new StepAction.Fixed(new HealAll("demonstration")));
    actions.add(new StepAction.Fixed(new RearmFaults()));
    actions.add(
        new StepAction.OnNodes(
            StepAction.Verb.START, new Target(List.of(Target.ByRole.ALL_STOPPED)), 0));
    if (!state.workload().enabled()) {
      actions.add(new StepAction.Fixed(new SetWorkload(WorkloadSettings.DEFAULT)));
    }
    return actions;
  }
}
