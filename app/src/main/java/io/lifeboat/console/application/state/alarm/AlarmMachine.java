package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.state.alarm.AlarmInstance.Condition;
import io.lifeboat.console.application.state.alarm.AlarmTransition.Reason;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one alarm (ISA-18.2), as a pure function: state × input × now → state. Time
 * is an argument and never goes backwards. Transitions that fall due between two calls are applied
 * in order, so the result does not depend on the polling rate.
 *
 * <pre>
 * normal          raised        → unacknowledged
 * unacknowledged  acknowledged  → acknowledged      cleared → returned
 * acknowledged    cleared       → normal
 * returned        acknowledged  → normal            raised  → unacknowledged
 * any             shelved       → shelved
 * shelved         unshelved, or the shelving period expired:
 *                 condition holds → unacknowledged; it was raised and not acknowledged → returned;
 *                 else normal
 * </pre>
 *
 * So an alarm is latched until it is acknowledged <em>and</em> its condition has cleared. An
 * unacknowledged alarm is still unacknowledged when it is unshelved.
 */
final class AlarmMachine {
  private AlarmMachine() {}

  /** The alarm after a step, and its transitions, oldest first. */
  record Step(AlarmInstance alarm, List<AlarmTransition> transitions) {
    Step {
      transitions = List.copyOf(transitions);
    }
  }

  /**
   * Runs one step.
   *
   * @param nowMicros not before the {@code nowMicros} of the previous step
   */
  static Step next(AlarmInstance alarm, AlarmInput input, long nowMicros) {
    MutableAlarm work = new MutableAlarm(alarm);
    work.advance(nowMicros);
    work.notBefore = nowMicros;
    switch (input) {
      case AlarmInput.TimePassed _ -> {}
      case AlarmInput.Observed(var signal) -> {
        work.observe(signal, nowMicros);
        work.advance(nowMicros);
      }
      case AlarmInput.Acknowledged _ -> work.acknowledge(nowMicros, Reason.ACKNOWLEDGED);
      case AlarmInput.Dismissed _ -> work.acknowledge(nowMicros, Reason.DISMISSED);
      case AlarmInput.Shelved(var period) -> work.shelve(period, nowMicros);
      case AlarmInput.Unshelved _ -> {
        if (work.state == AlarmState.SHELVED) {
          work.unshelve(nowMicros, Reason.UNSHELVED);
        }
      }
    }
    return work.toStep();
  }

  /** The time of the next change without further input; {@link Long#MAX_VALUE} for never. */
  static long nextDueMicros(AlarmInstance alarm) {
    return dueMicros(
        alarm.key(),
        alarm.state(),
        alarm.shelvedUntilMicros(),
        alarm.condition(),
        alarm.conditionSinceMicros(),
        alarm.signal());
  }

  private static long dueMicros(
      AlarmKey key,
      AlarmState state,
      long shelvedUntil,
      Condition condition,
      long since,
      @Nullable Signal signal) {
    long shelf = state == AlarmState.SHELVED ? shelvedUntil : Long.MAX_VALUE;
    return Math.min(shelf, conditionDueMicros(key, condition, since, signal));
  }

  private static long conditionDueMicros(
      AlarmKey key, Condition condition, long since, @Nullable Signal now) {
    return switch (condition) {
      case CLEAR -> now == null || now.isEmpty() ? Long.MAX_VALUE : now.fromMicros();
      case RISING -> now == null ? since : Math.min(since + now.onDelayMicros(), now.untilMicros());
      case ACTIVE -> now == null ? since : now.untilMicros();
      case FALLING -> {
        long clear = since + key.kind().offDelayMicros();
        yield now == null || now.isEmpty() ? clear : Math.min(clear, now.fromMicros());
      }
    };
  }

  private static final class MutableAlarm {
    private final AlarmInstance before;
    private AlarmState state;
    private Condition condition;
    private long sinceMicros;
    private @Nullable Signal signal;
    private boolean unseen;
    private long shelvedUntil;
    private long raisedMicros;
    private @Nullable Long clearedMicros;
    private @Nullable Long acknowledgedMicros;
    private int raiseCount;
    private List<Long> lastRaises;
    private @Nullable Text title;
    private final List<AlarmTransition> transitions = new ArrayList<>();

    /** New information takes effect now, not in the past. */
    private long notBefore = Long.MIN_VALUE;

    MutableAlarm(AlarmInstance alarm) {
      before = alarm;
      state = alarm.state();
      condition = alarm.condition();
      sinceMicros = alarm.conditionSinceMicros();
      signal = alarm.signal();
      unseen = alarm.unseen();
      shelvedUntil = alarm.shelvedUntilMicros();
      raisedMicros = alarm.raisedMicros();
      clearedMicros = alarm.clearedMicros();
      acknowledgedMicros = alarm.acknowledgedMicros();
      raiseCount = alarm.raises();
      lastRaises = alarm.lastRaises();
      title = alarm.title();
    }

    Step toStep() {
      AlarmInstance after =
          new AlarmInstance(
              before.key(),
              state,
              condition,
              sinceMicros,
              signal,
              unseen,
              shelvedUntil,
              raisedMicros,
              clearedMicros,
              acknowledgedMicros,
              raiseCount,
              lastRaises,
              title);
      return new Step(after, transitions);
    }

    // Time

    /**
     * Applies all changes that are due, each at its own time: first the condition, then the shelf.
     */
    void advance(long now) {
      for (long due = dueMicros(); due <= now; due = dueMicros()) {
        long at = Math.max(due, notBefore);
        if (conditionDueMicros() <= due) {
          advanceCondition(due, at);
        } else {
          unshelve(at, Reason.SHELF_TIME_OVER);
        }
      }
    }

    long dueMicros() {
      return AlarmMachine.dueMicros(
          before.key(), state, shelvedUntil, condition, sinceMicros, signal);
    }

    private long conditionDueMicros() {
      return AlarmMachine.conditionDueMicros(before.key(), condition, sinceMicros, signal);
    }

    private void advanceCondition(long due, long at) {
      Signal now = signal;
      switch (condition) {
        case CLEAR -> enter(Condition.RISING, due);
        case RISING -> {
          if (now != null && sinceMicros + now.onDelayMicros() <= due) {
            enter(Condition.ACTIVE, due);
            raise(at);
          } else {
            endSignal();
          }
        }
        case ACTIVE -> {
          enter(Condition.FALLING, due);
          dropExpiredSignal(due);
        }
        case FALLING -> {
          if (now != null && !now.isEmpty() && now.fromMicros() <= due) {
            enter(Condition.ACTIVE, due);
          } else {
            enter(Condition.CLEAR, due);
            clear(at);
          }
        }
      }
    }

    private void enter(Condition next, long at) {
      condition = next;
      sinceMicros = at;
    }

    private void endSignal() {
      enter(Condition.CLEAR, sinceMicros);
      signal = null;
    }

    private void dropExpiredSignal(long due) {
      if (signal != null && signal.untilMicros() <= due) {
        signal = null;
      }
    }

    // The facts

    void observe(@Nullable Signal next, long now) {
      boolean holdsNow = next != null && next.fromMicros() <= now && now < next.untilMicros();
      signal = next;
      title = next == null ? title : next.title();
      switch (condition) {
        case RISING -> {
          if (!holdsNow) {
            enter(Condition.CLEAR, now);
          } else if (next != null) {
            sinceMicros = Math.min(sinceMicros, next.fromMicros());
          }
        }
        case ACTIVE -> {
          if (!holdsNow) {
            enter(Condition.FALLING, now);
          }
        }
        case CLEAR, FALLING -> {}
      }
      if (next != null && next.untilMicros() <= now) {
        signal = null;
      }
    }

    // The alarm

    private void raise(long at) {
      raiseCount++;
      lastRaises = appendRecent(lastRaises, at);
      raisedMicros = at;
      clearedMicros = null;
      acknowledgedMicros = null;
      if (state == AlarmState.SHELVED) {
        unseen = true;
      } else {
        transitionTo(AlarmState.UNACKNOWLEDGED, at, Reason.RAISED);
      }
    }

    private static List<Long> appendRecent(List<Long> times, long at) {
      List<Long> next = new ArrayList<>(times);
      next.add(at);
      return List.copyOf(
          next.subList(Math.max(0, next.size() - AlarmInstance.CHATTER_RAISES), next.size()));
    }

    private void clear(long at) {
      clearedMicros = at;
      switch (state) {
        case UNACKNOWLEDGED -> transitionTo(AlarmState.RETURNED, at, Reason.CLEARED);
        case ACKNOWLEDGED -> transitionTo(AlarmState.NORMAL, at, Reason.CLEARED);
        case NORMAL, RETURNED, SHELVED -> {}
      }
    }

    void acknowledge(long at, Reason reason) {
      if (state.needsAcknowledgement()) {
        acknowledgedMicros = at;
        transitionTo(
            state == AlarmState.RETURNED ? AlarmState.NORMAL : AlarmState.ACKNOWLEDGED, at, reason);
      }
    }

    void shelve(ShelvingPeriod period, long at) {
      shelvedUntil = at + period.micros();
      if (state != AlarmState.SHELVED) {
        unseen = state.needsAcknowledgement();
      }
      transitionTo(AlarmState.SHELVED, at, Reason.SHELVED);
    }

    void unshelve(long at, Reason reason) {
      boolean holds = condition == Condition.ACTIVE || condition == Condition.FALLING;
      AlarmState next =
          holds ? AlarmState.UNACKNOWLEDGED : unseen ? AlarmState.RETURNED : AlarmState.NORMAL;
      if (next == AlarmState.UNACKNOWLEDGED) {
        acknowledgedMicros = null;
      }
      shelvedUntil = 0;
      unseen = false;
      transitionTo(next, at, reason);
    }

    private void transitionTo(AlarmState next, long at, Reason reason) {
      transitions.add(
          new AlarmTransition(
              at, before.key(), state, next, reason, title == null ? before.key().title() : title));
      state = next;
    }
  }
}
