package io.lifeboat.console.ui.shell.status;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.environment.ClockControl;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.healing.HealingProcedure;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.headline.WriteRefusal;
import io.lifeboat.console.application.text.HealingMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.display.Display;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs <em>Heal all</em> step by step and reports the result. */
public final class HealingController {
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
  private final Consumer<Text> say;
  private final Set<AlarmAction> acknowledged = new HashSet<>();
  private @Nullable HealingProcedure healing;
  private @Nullable HealingProcedure finished;
  private @Nullable Headline report;

  /** The progress that a repeated click has shown as a message. It must not outlast its truth. */
  private @Nullable Text echoed;

  /** The report names a low tolerance level, so it ends with that level. */
  private @Nullable ToleranceLevel reportedTolerance;

  /** The machine's time without that which the cluster's clock has left out. Limits go by it. */
  private long pacedNanos;

  private long frameNanos;
  private long lookedNanos;
  private long clearsUntilNanos;

  /**
   * Creates an idle controller.
   *
   * @param alarms receives the acknowledgements of cleared alarms
   * @param mayLock whether faults can be locked in this window
   * @param say shows a line
   */
  public HealingController(
      Display display,
      Actions actions,
      Consumer<AlarmAction> alarms,
      BooleanSupplier mayLock,
      Consumer<Text> say) {
    this.say = say;
    this.display = display;
    this.actions = actions;
    this.alarms = alarms;
    this.mayLock = mayLock;
  }

  /** Starts healing, unless it is in progress and no fault has come since. */
  public void start(String reason) {
    start(reason, canLock() && display.latest().areFaultsLocked());
  }

  /** Heals, and leaves the faults locked. */
  public void startAndLock(String reason) {
    healing = null;
    // Healing locks faults only when it has some to revert.
    if (display.latest().faults().isEmpty()) {
      actions.submit(new HealAll(reason));
    }
    start(reason, true);
  }

  public boolean isHealing() {
    return healing != null;
  }

  public boolean canLock() {
    return mayLock.getAsBoolean();
  }

  private void start(String reason, boolean keepsLock) {
    ActionItem all = actions.healAll();
    if (!all.isPossible()) {
      actions.refuse(new HealAll(reason), Objects.requireNonNull(all.refusal()));
      return;
    }
    boolean isNew = healing == null || healing.isOvertaken(display.latest());
    if (isNew) {
      long now = System.nanoTime();
      acknowledged.clear();
      restoreClock();
      pacedNanos = now;
      frameNanos = now;
      healing = new HealingProcedure(display.latest(), reason, keepsLock, actions::isPossible, now);
      lookedNanos = now - PERIOD_NANOS;
      advance(now);
    }
    // The status bar may not change, and the click would seem lost.
    boolean hasActed = isNew && healing != null && healing.hasGivenCommands();
    if (report != null && (!hasActed || isAfter(report, display.shown()))) {
      say.accept(report.sentence());
      echoed = healing == null ? null : report.sentence();
    }
  }

  /** Healing takes time, so it ends a pause and slow motion. */
  private void restoreClock() {
    ClockState clock = display.latest().clock();
    if (clock.isSlowed()) {
      actions.submit(new ClockCommand.SetSpeed(ClockControl.FULL_SPEED));
    }
    if (clock.isPaused()) {
      actions.submit(new ClockCommand.Resume());
    }
  }

  /** Runs the next step when due. Called every frame, even while the window is hidden. */
  public void advance(long now) {
    if (now - lookedNanos < PERIOD_NANOS) {
      return;
    }
    lookedNanos = now;
    ConsoleState state = display.latest();
    pacedNanos += (long) ((now - frameNanos) * state.clock().pace());
    frameNanos = now;
    HealingProcedure last = healing == null ? finished : healing;
    if (last != null && last.isSuperseded(state)) {
      if (healing != null) {
        say.accept(Text.of(HealingMsg.SUPERSEDED));
      }
      healing = null;
      finished = null;
      report = null;
      echoed = null;
      clearsUntilNanos = 0;
    }
    HealingProcedure current = healing;
    if (current != null) {
      current.nextCommands(state, pacedNanos).forEach(actions::submit);
      report = current.headline(state, state.nowMicros());
      reportedTolerance = state.degradation().tolerance();
      if (echoed != null && !echoed.equals(report.sentence())) {
        echoed = report.sentence();
        say.accept(echoed);
      }
      if (current.isFinished()) {
        echoed = null;
        healing = null;
        finished = current;
        clearsUntilNanos = now + CLEARING_NANOS;
        if (report.abnormal() || isAfter(report, display.shown())) {
          say.accept(report.sentence());
        }
      }
      return;
    }
    if (finished != null && report != null && report.abnormal()) {
      // What remains may end by itself, or through the offered command.
      if (finished.isNormal(state)) {
        report = finished.headline(state, state.nowMicros());
        reportedTolerance = state.degradation().tolerance();
        clearsUntilNanos = now + CLEARING_NANOS;
        say.accept(report.sentence());
      } else {
        report = finished.headline(state, Objects.requireNonNull(report.atMicros()));
      }
    }
    if (finished != null && clearsUntilNanos != 0) {
      acknowledge(finished.acknowledgements(state), now);
    }
  }

  private void acknowledge(List<AlarmAction> due, long now) {
    for (AlarmAction each : due) {
      if (acknowledged.add(each)) {
        alarms.accept(each);
      }
    }
    if (now > clearsUntilNanos) {
      clearsUntilNanos = 0;
    }
  }

  /** A frozen display shows a moment of which a later report is not true. */
  private static boolean isAfter(Headline report, ConsoleState shown) {
    return report.atMicros() != null && report.atMicros() > shown.nowMicros();
  }

  /** The healing report, until a newer event replaces it or it no longer holds. */
  public Headline headline(ConsoleState shown) {
    Headline latest = Headline.of(shown);
    Headline mine = report;
    if (mine == null || isAfter(mine, shown)) {
      return latest;
    }
    Long reported = mine.atMicros();
    Long happened = latest.atMicros();
    boolean replaced = reported != null && happened != null && happened > reported;
    boolean outdated =
        finished != null
            && reported != null
            && !mine.abnormal()
            && (!finished.isNormal(shown) || shown.degradation().tolerance() != reportedTolerance);
    if (healing == null && (replaced || outdated)) {
      report = null;
      return latest;
    }
    // The report itself says why clients cannot write.
    return healing != null || WriteRefusal.of(shown).isPresent() ? mine : mine.withClients(shown);
  }

  /** Whether this command is a step of the healing that is under way. */
  public boolean isStep(Command command) {
    return healing != null && healing.hasGiven(command);
  }
}
