package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo.Part;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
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

  /** How long a part that is only prepared stays, so that its faults can take effect. */
  private static final long PREPARED_NANOS = 1_000 * NANOS_PER_MS;

  private final Demo demo;

  /** The number of the first part that runs on this cluster. */
  private final int first;

  private final DemoActions actions;
  private int at = -1;
  private boolean isPreparing;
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
   * Creates a run that is positioned before the first part. If the talk starts later, the run goes
   * through the parts before that quickly, from the last chapter that has a setup.
   *
   * @param seed determines which nodes roles such as "one follower" resolve to
   */
  public DemoRun(Demo demo, long seed) {
    this.demo = demo;
    this.actions = new DemoActions(seed);
    int wanted = demo.start().part();
    isPreparing = wanted > 1;
    first =
        demo.chapters().headMap(wanted, true).descendingMap().entrySet().stream()
            .filter(chapter -> chapter.getValue().setup() != null)
            .map(Map.Entry::getKey)
            .findFirst()
            .orElse(1);
  }

  /** Whether it is still on its way to the situation of the part at which it starts or goes on. */
  public boolean isPreparing() {
    return isPreparing;
  }

  /** Whether the part before the displayed one has run on this cluster. */
  boolean hasEarlierPart() {
    return number() > first;
  }

  /** How long the running part still takes if no click ends it; empty if it waits for one. */
  OptionalLong remainingMs() {
    return at >= 0 && !isPreparing && (current().inRealTime() || advancesByItself())
        ? OptionalLong.of(
            Math.max(0, current().lastStepMs() - passedMs(lastNanos))
                + Math.max(0, restNanos) / NANOS_PER_MS)
        : OptionalLong.empty();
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

  /** Whether a killed follower can simply be started again, and the captions stay true. */
  boolean canInterrupt(ConsoleState state) {
    return !isWaiting()
        && !isShowingEarlierPart()
        && part().again() == null
        && !isPreparing
        && !current().inRealTime()
        && state.faults().isEmpty()
        && state.detection().difference() == null
        && WaitCondition.isHealthy(state);
  }

  /** Whether a timed fault is running, which does not wait for the speaker. */
  boolean isTimed() {
    return current().inRealTime();
  }

  /** Goes on after a time without calls of {@link #next}, which does not count. */
  void resumeAt(long nowNanos) {
    sinceNanos += nowNanos - lastNanos;
    lastNanos = nowNanos;
    asked = false;
  }

  /** After an interruption, waits until all nodes run again before it goes on. */
  void awaitRecovery() {
    isPreparing = true;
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
    back = Math.clamp(back + 1, 0, Math.max(0, at + 1 - first));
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
    isPreparing &= isWaiting() || at + 1 < demo.start().part();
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
    if (current().inRealTime() || isPreparing) {
      return restNanos <= 0;
    }
    return back == 0 && (asked || (advancesByItself() && restNanos <= 0));
  }

  private void checkProgress(ConsoleState state, long nowNanos) {
    long passedNanos = nowNanos - lastNanos;
    lastNanos = nowNanos;
    if (isWaiting()) {
      long limitMs = at < 0 ? START_LIMIT_MS : current().lastStepMs() + current().atMostMs();
      seen = actions.isDone() && (awaited == null ? isReady(state) : awaited.isMet(state));
      missed = !seen && passedMs(nowNanos) > limitMs;
      if (missed) {
        actions.abort();
      }
    } else if (current().inRealTime() || isPreparing || (advancesByItself() && back == 0)) {
      restNanos -= passedNanos;
    }
    earlierNanos += advancesByItself() && back > 0 ? passedNanos : 0;
    if (earlierNanos > EARLIER_NANOS) {
      skipToNext();
    }
  }

  /** Without a title card, steps come at once, and a service that was never up cannot go down. */
  private boolean isReady(ConsoleState state) {
    return WaitCondition.isHealthy(state)
        && (demo.start().part() == 0 || state.service().status() != ServiceStatus.UNKNOWN);
  }

  private long restNanosOf(Part part) {
    if (at + 1 >= demo.start().part() || part.inRealTime()) {
      return part.restMs() * NANOS_PER_MS;
    }
    return part.steps().isEmpty() ? 0 : PREPARED_NANOS;
  }

  private static List<Step> withSetup(Part part) {
    List<Step> setup = Objects.requireNonNull(Objects.requireNonNull(part.chapter()).setup());
    return Stream.concat(setup.stream(), part.steps().stream()).toList();
  }

  private List<Command> startNextPart(ConsoleState state, long nowNanos) {
    if (at + 1 >= demo.parts().size()) {
      over = true;
      return List.of();
    }
    if (at >= 0 && !isPreparing && (back > 0 || !(asked || advancesByItself()))) {
      back++; // A timed fault has ended, but the speaker is still talking about it.
    }
    asked = false;
    boolean isFirst = at < 0;
    at = isFirst ? first - 1 : at + 1;
    sinceNanos = nowNanos;
    restNanos = restNanosOf(current());
    missed = false;
    awaited = WaitCondition.from(state, current().until());
    actions.enqueue(at + 1, isFirst && first > 1 ? withSetup(current()) : current().steps());
    List<Command> commands = actions.next(state, 0);
    seen = actions.isDone() && current().until() == Demo.Condition.NOTHING;
    return commands;
  }
}
