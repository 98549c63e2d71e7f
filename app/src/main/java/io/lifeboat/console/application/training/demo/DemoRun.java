package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo.Part;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a demonstration on its own cluster. It receives the time and state ten times a
 * second and returns the commands that are due. A part stays until the speaker asks for the next.
 */
public final class DemoRun {
  private static final long NANOS_PER_MS = 1_000_000;
  private static final long START_LIMIT_MS = 120_000;

  /** After this time, a speaker who has asked for the next part may go on without its event. */
  private static final long PATIENCE_MS = 10_000;

  /** A timed fault may end this long before its part does. */
  private static final long ENDING_NANOS = 2_000 * NANOS_PER_MS;

  /** How long an earlier part stays if the demonstration advances by itself. */
  private static final long EARLIER_NANOS = 15_000 * NANOS_PER_MS;

  private final Demo demo;
  private final DemoActions actions;
  private int at = -1;
  private int back;
  private boolean begun;
  private long sinceNanos;
  private long restNanos;
  private long earlierNanos;
  private long lastNanos;

  /** Null while the cluster starts, and after an interruption. */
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

  /** The displayed part, or the first while the cluster starts. */
  public Part part() {
    return demo.parts().get(Math.max(0, at - back));
  }

  /** The displayed part's number, from 1; 0 while the cluster starts. */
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

  /** Why a step of the running part has failed or cannot go on; null if all is well. */
  public @Nullable Text problem() {
    boolean isOverdue =
        asked
            && isWaiting()
            && actions.isDone()
            && passedMs(lastNanos) > current().lastStepMs() + PATIENCE_MS;
    return actions.problem() == null && isOverdue
        ? Text.of(CheckMsg.DEMO_STILL_WAITING, EnumNames.kebabCase(current().until()))
        : actions.problem();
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

  /** Whether the speaker has asked for the next part, and this one has not finished yet. */
  public boolean isNextRequested() {
    return asked;
  }

  /** The number of the part whose caption describes the cluster as it is now, or 0. */
  int liveNumber() {
    return current().inRealTime() && restNanos < ENDING_NANOS ? 0 : at + 1;
  }

  /**
   * Goes on as soon as this part has had its effect, because the next caption depends on it. From
   * an earlier part, moves forward by one.
   */
  public void skipToNext() {
    earlierNanos = 0;
    if (back > 0) {
      back--;
    } else {
      boolean hasReadWhy = isWaiting() && problem() != null;
      asked = at >= 0;
      if (hasReadWhy) {
        missed = true; // What the part waits for may never happen.
        actions.abort();
      }
    }
  }

  /** Shows the previous part without repeating its steps. */
  public void goBack() {
    back = Math.clamp(back + 1, 0, Math.max(0, at));
    earlierNanos = 0;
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
    }
    List<Command> commands = actions.next(state, passedMs(nowNanos));
    checkProgress(state, nowNanos);
    return commands.isEmpty() && canAdvance() ? startNextPart(state, nowNanos) : commands;
  }

  private long passedMs(long nowNanos) {
    return (nowNanos - sinceNanos) / NANOS_PER_MS;
  }

  private boolean advancesByItself() {
    return demo.isAuto() && !paused;
  }

  private boolean canAdvance() {
    if (isWaiting() || at < 0) {
      return !isWaiting();
    }
    return current().inRealTime()
        ? restNanos <= 0
        : back == 0 && (asked || (advancesByItself() && restNanos <= 0));
  }

  private void checkProgress(ConsoleState state, long nowNanos) {
    long passedNanos = nowNanos - lastNanos;
    lastNanos = nowNanos;
    if (isWaiting()) {
      long limitMs = at < 0 ? START_LIMIT_MS : current().lastStepMs() + current().atMostMs();
      seen =
          actions.isDone()
              && (awaited == null ? WaitCondition.isHealthy(state) : awaited.isMet(state));
      missed = !seen && passedMs(nowNanos) > limitMs;
      if (missed) {
        actions.abort();
      }
    } else if (current().inRealTime() || (advancesByItself() && back == 0)) {
      restNanos -= passedNanos;
    }
    earlierNanos += advancesByItself() && back > 0 ? passedNanos : 0;
    if (earlierNanos > EARLIER_NANOS) {
      skipToNext();
    }
  }

  private List<Command> startNextPart(ConsoleState state, long nowNanos) {
    if (at + 1 >= demo.parts().size()) {
      over = true;
      return List.of();
    }
    if (at >= 0 && (back > 0 || !(asked || advancesByItself()))) {
      back++; // A timed fault has ended, but the speaker is still talking about it.
    }
    asked = false;
    at++;
    sinceNanos = nowNanos;
    restNanos = current().restMs() * NANOS_PER_MS;
    missed = false;
    awaited = WaitCondition.from(state, current().until());
    actions.enqueue(at + 1, current().steps());
    List<Command> commands = actions.next(state, 0);
    seen = actions.isDone() && current().until() == Demo.Condition.NOTHING;
    return commands;
  }
}
