package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo.Part;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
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

  /** How long a figure stays after its event, although the next part has been asked for. */
  private static final long FIGURE_NANOS = 1_000 * NANOS_PER_MS;

  private Demo demo;

  /** The number of the first part that runs on this cluster. */
  private final int firstNumber;

  private final DemoActions actions;
  private int partIndex = -1;
  private boolean isPreparing;
  private int partsBack;
  private boolean begun;
  private long sinceNanos;
  private long restNanos;
  private long earlierNanos;
  private long lastNanos;
  private long waitedUntilNanos;

  /** Null while the cluster starts, and after an interruption. */
  private @Nullable WaitCondition awaited;

  private boolean hasEventHappened;
  private boolean hasTimedOut;
  private boolean paused;
  private boolean asked;
  private boolean isOver;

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
    firstNumber =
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
    return number() > firstNumber;
  }

  /** How long the running part still takes if no click ends it; empty if it waits for one. */
  OptionalLong remainingMs() {
    return partIndex >= 0 && !isPreparing && (current().inRealTime() || advancesByItself())
        ? OptionalLong.of(
            Math.max(0, current().lastStepMs() - passedMs(lastNanos))
                + Math.max(0, restNanos) / NANOS_PER_MS)
        : OptionalLong.empty();
  }

  public Demo demo() {
    return demo;
  }

  /** Goes on with a changed talk, unless it does something else up to the running part. */
  boolean replaceDemo(Demo changed) {
    boolean fits =
        changed.cluster().apply(0).equals(demo.cluster().apply(0))
            && changed.parts().size() >= Math.max(partIndex + 1, demo.start().part())
            && IntStream.rangeClosed(1, partIndex + 1)
                .allMatch(number ->
                    changed.part(number).actions().equals(demo.part(number).actions())
                        && changed.part(number).again() == demo.part(number).again());
    if (fits) {
      demo = changed.at(demo.start());
    }
    return fits;
  }

  /** The displayed part, or the first while the cluster starts. */
  public Part part() {
    return demo.parts().get(Math.max(0, partIndex - partsBack));
  }

  /** The displayed part's number, from 1; 0 while the cluster starts. */
  public int number() {
    return partIndex + 1 - partsBack;
  }

  /** Whether an earlier part is displayed. */
  public boolean isShowingEarlierPart() {
    return partsBack > 0;
  }

  /** The running part. */
  private Part current() {
    return demo.parts().get(Math.max(0, partIndex));
  }

  /** Whether an action or the condition is still pending. */
  public boolean isWaiting() {
    return !hasEventHappened && !hasTimedOut;
  }

  /** Whether the condition timed out. */
  public boolean hasTimedOut() {
    return hasTimedOut;
  }

  /** Why a step of the running part has failed or cannot go on; null if all is well. */
  public @Nullable Text problem() {
    boolean isOverdue =
        asked
            && isWaiting()
            && actions.isDone()
            && passedMs(lastNanos) > current().lastStepMs() + PATIENCE_MS;
    return actions.problem() == null && isOverdue
        ? Text.of(CheckMsg.DEMO_STILL_WAITING)
        : actions.problem();
  }

  public boolean isPaused() {
    return paused;
  }

  public boolean isOver() {
    return isOver;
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
    hasEventHappened = false;
    hasTimedOut = false;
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
    return current().inRealTime() && restNanos < ENDING_NANOS ? 0 : partIndex + 1;
  }

  /**
   * Goes on as soon as this part has had its effect, because the next caption depends on it. From
   * an earlier part, moves forward by one.
   */
  public void skipToNext() {
    earlierNanos = 0;
    if (partsBack > 0) {
      partsBack--;
    } else {
      boolean hasReadWhy = isWaiting() && problem() != null;
      asked = partIndex >= 0;
      if (hasReadWhy) {
        hasTimedOut = true; // What the part waits for may never happen.
        actions.abort();
      }
    }
  }

  /** Returns from the end to the part that was shown last. */
  void reopen(long nowNanos) {
    isOver = false;
    resumeAt(nowNanos);
  }

  /** Shows the previous part without repeating its steps. */
  public void goBack() {
    partsBack = Math.clamp(partsBack + 1, 0, Math.max(0, partIndex + 1 - firstNumber));
    earlierNanos = 0;
    asked = false;
  }

  /** The commands that are due, in order. Usually empty. */
  public List<Command> next(ConsoleState state, long nowNanos) {
    if (isOver) {
      return List.of();
    }
    if (!begun) {
      begun = true;
      sinceNanos = nowNanos;
      lastNanos = nowNanos;
    }
    List<Command> commands = actions.next(state, passedMs(nowNanos));
    checkProgress(state, nowNanos);
    isPreparing &= isWaiting() || partIndex + 1 < demo.start().part();
    return commands.isEmpty() && canAdvance() ? startNextPart(state, nowNanos) : commands;
  }

  private long passedMs(long nowNanos) {
    return (nowNanos - sinceNanos) / NANOS_PER_MS;
  }

  private boolean advancesByItself() {
    return demo.isAuto() && !paused;
  }

  private boolean canAdvance() {
    if (isWaiting() || partIndex < 0) {
      return !isWaiting();
    }
    if (current().inRealTime() || isPreparing) {
      return restNanos <= 0;
    }
    boolean isSeen =
        current().figure() == null || hasTimedOut || lastNanos - waitedUntilNanos >= FIGURE_NANOS;
    return isSeen && partsBack == 0 && (asked || (advancesByItself() && restNanos <= 0));
  }

  private void checkProgress(ConsoleState state, long nowNanos) {
    long passedNanos = nowNanos - lastNanos;
    lastNanos = nowNanos;
    if (isWaiting()) {
      waitedUntilNanos = nowNanos;
      long limitMs = partIndex < 0 ? START_LIMIT_MS : current().lastStepMs() + current().atMostMs();
      hasEventHappened =
          actions.isDone() && (awaited == null ? isReady(state) : awaited.isMet(state));
      hasTimedOut = !hasEventHappened && passedMs(nowNanos) > limitMs;
      if (hasTimedOut) {
        actions.abort();
      }
    } else if (current().inRealTime() || isPreparing || (advancesByItself() && partsBack == 0)) {
      restNanos -= passedNanos;
    }
    earlierNanos += advancesByItself() && partsBack > 0 ? passedNanos : 0;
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
    if (partIndex + 1 >= demo.start().part() || part.inRealTime()) {
      return part.restMs() * NANOS_PER_MS;
    }
    return part.acts() ? PREPARED_NANOS : 0;
  }

  private List<Command> startNextPart(ConsoleState state, long nowNanos) {
    if (partIndex + 1 >= demo.parts().size()) {
      isOver = true;
      return List.of();
    }
    if (partIndex >= 0 && !isPreparing && (partsBack > 0 || !(asked || advancesByItself()))) {
      partsBack++; // A timed fault has ended, but the speaker is still talking about it.
    }
    asked = false;
    boolean isFirst = partIndex < 0;
    partIndex = isFirst ? firstNumber - 1 : partIndex + 1;
    sinceNanos = nowNanos;
    restNanos = restNanosOf(current());
    hasTimedOut = false;
    awaited = WaitCondition.from(state, current().until());
    actions.enqueue(
        partIndex + 1, isFirst && firstNumber > 1 ? current().withSetup() : current(), state);
    List<Command> commands = actions.next(state, 0);
    hasEventHappened = actions.isDone() && current().until() == Demo.Condition.NOTHING;
    return commands;
  }
}
