package io.lifeboat.console.ui.status;

import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.console.application.command.healing.Healing;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.ui.action.ActionItem;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.display.Display;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs <em>Heal all</em> step by step and reports the result. */
public final class HealingDesk {
  private static final long PERIOD_NANOS = 100_000_000L;

  /**
   * Alarms clear a few seconds after their cause, so healing keeps acknowledging them for this
   * long.
   */
  private static final long CLEARING_NANOS = 20_000_000_000L;

  private final Display display;
  private final Actions actions;
  private final Consumer<AlarmAction> alarms;
  private final BooleanSupplier mayLock;
  private final Set<AlarmAction> acknowledged = new HashSet<>();
  private @Nullable Healing healing;
  private @Nullable Healing finished;
  private @Nullable Headline report;
  private long lookedNanos;
  private long clearsUntilNanos;

  /**
   * Creates an idle desk.
   *
   * @param alarms receives the acknowledgements of cleared alarms
   * @param mayLock whether locked faults stay locked
   */
  public HealingDesk(
      Display display, Actions actions, Consumer<AlarmAction> alarms, BooleanSupplier mayLock) {
    this.display = display;
    this.actions = actions;
    this.alarms = alarms;
    this.mayLock = mayLock;
  }

  /** Starts healing, unless it is already in progress. */
  public void begin(String reason) {
    ActionItem all = actions.healAll();
    if (!all.isPossible()) {
      actions.refuse(new HealAll(reason), Objects.requireNonNull(all.refusal()));
    } else if (healing == null) {
      long now = System.nanoTime();
      acknowledged.clear();
      healing =
          new Healing(display.latest(), reason, mayLock.getAsBoolean(), actions::isPossible, now);
      lookedNanos = now - PERIOD_NANOS;
      lead(now);
    }
  }

  /** Runs the next step when due. Called every frame, even while the window is hidden. */
  public void lead(long now) {
    if (now - lookedNanos < PERIOD_NANOS) {
      return;
    }
    lookedNanos = now;
    ConsoleState state = display.latest();
    Healing current = healing;
    if (current != null) {
      current.next(state, now).forEach(actions::submit);
      report =
          new Headline(
              current.isOver() ? current.report(state) : current.progress(state),
              state.nowMicros(),
              current.isOver() && !current.isNormal(state),
              current.isOver() ? current.offer(state) : null);
      if (current.isOver()) {
        healing = null;
        finished = current;
        clearsUntilNanos = now + CLEARING_NANOS;
      }
    } else if (clearsUntilNanos != 0) {
      acknowledge(state, now);
    }
  }

  private void acknowledge(ConsoleState state, long now) {
    for (AlarmAction each : Healing.acknowledgements(state)) {
      if (acknowledged.add(each)) {
        alarms.accept(each);
      }
    }
    if (now > clearsUntilNanos) {
      clearsUntilNanos = 0;
    }
  }

  /** The healing report, until a newer event replaces it or it no longer holds. */
  public Headline headline(ConsoleState shown) {
    Headline latest = Headline.of(shown);
    Headline mine = report;
    if (mine == null) {
      return latest;
    }
    Long reported = mine.atMicros();
    Long happened = latest.atMicros();
    boolean replaced = reported != null && happened != null && happened > reported;
    boolean outdated =
        finished != null
            && reported != null
            && shown.nowMicros() >= reported
            && finished.isNormal(shown) == mine.abnormal();
    if (healing == null && (replaced || outdated)) {
      report = null;
      return latest;
    }
    return mine;
  }
}
