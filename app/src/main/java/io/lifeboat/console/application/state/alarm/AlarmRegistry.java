package io.lifeboat.console.application.state.alarm;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * All alarms with their history. Immutable and pure, like the state machine of each alarm. A time
 * in the past is treated as the current time, because facts from different observers may arrive
 * slightly out of order.
 */
final class AlarmRegistry {
  /** How many transitions are kept. */
  static final int HISTORY = 500;

  static final long FLOOD_WINDOW_MICROS = 10L * 60 * 1_000_000;

  /** The maximum number of raises that are counted during a flood. */
  private static final int COUNTED_RAISES = 999;

  /**
   * Transitions with the same time are sorted, so that their order does not depend on the time of
   * the call.
   */
  private static final Comparator<AlarmTransition> IN_ORDER =
      Comparator.comparingLong(AlarmTransition::atMicros)
          .thenComparing(transition -> transition.alarm().id());

  static final AlarmRegistry EMPTY =
      new AlarmRegistry(
          Map.of(), Map.of(), new Flood(List.of(), false), Long.MIN_VALUE, AlarmSummary.NONE);

  private final Map<AlarmKey, AlarmInstance> alarms;
  private final Map<AlarmKey, Signal> signals;
  private final Flood flood;
  private final long nowMicros;
  private final long nextDueMicros;
  private final AlarmSummary summary;

  private AlarmRegistry(
      Map<AlarmKey, AlarmInstance> alarms,
      Map<AlarmKey, Signal> signals,
      Flood flood,
      long nowMicros,
      AlarmSummary summary) {
    this.alarms = alarms;
    this.signals = signals;
    this.flood = flood;
    this.nowMicros = nowMicros;
    this.nextDueMicros = dueMicros();
    this.summary = summary;
  }

  /** The book after a step, and the transitions, oldest first. */
  record Step(AlarmRegistry book, List<AlarmTransition> transitions) {}

  /** Returns the same object as before the step when nothing has changed. */
  AlarmSummary view() {
    return summary;
  }

  /** The time of the next change without further facts; {@link Long#MAX_VALUE} for never. */
  long nextDueMicros() {
    return nextDueMicros;
  }

  /** Advances the time without new facts. */
  Step next(long now) {
    if (now < nextDueMicros) {
      return new Step(this, List.of());
    }
    return step(alarms.keySet(), key -> new AlarmInput.TimePassed(), signals, now);
  }

  /**
   * Applies the conditions found in new facts.
   *
   * @param found all conditions that hold now, or will hold without further facts
   */
  Step next(Map<AlarmKey, Signal> found, long now) {
    if (now < nextDueMicros && found.equals(signals)) {
      return new Step(this, List.of());
    }
    boolean isDue = now >= nextDueMicros;
    List<AlarmKey> observed = new ArrayList<>();
    for (AlarmInstance known : alarms.values()) {
      if (isDue || !Objects.equals(known.signal(), found.get(known.key()))) {
        observed.add(known.key());
      }
    }
    for (AlarmKey key : found.keySet()) {
      if (!alarms.containsKey(key)) {
        observed.add(key);
      }
    }
    return step(
        observed, key -> new AlarmInput.Observed(found.get(key)), ImmutableMap.copyOf(found), now);
  }

  /** Applies an operator's response. */
  Step next(AlarmAction action, long now) {
    return switch (action) {
      case AlarmAction.Acknowledge(var alarm) ->
          applyInput(alarm, new AlarmInput.Acknowledged(), now);
      case AlarmAction.Dismiss(var alarm) -> applyInput(alarm, new AlarmInput.Dismissed(), now);
      case AlarmAction.AcknowledgeAll _ ->
          step(alarms.keySet(), key -> new AlarmInput.Acknowledged(), signals, now);
      case AlarmAction.Shelve(var alarm, var period) ->
          applyInput(alarm, new AlarmInput.Shelved(period), now);
      case AlarmAction.Unshelve(var alarm) -> applyInput(alarm, new AlarmInput.Unshelved(), now);
    };
  }

  private Step applyInput(AlarmKey alarm, AlarmInput input, long now) {
    Set<AlarmKey> all = new LinkedHashSet<>(alarms.keySet());
    all.add(alarm);
    return step(all, key -> key.equals(alarm) ? input : new AlarmInput.TimePassed(), signals, now);
  }

  /** Gives an input to each of these alarms. The others stay unchanged. */
  private Step step(
      Collection<AlarmKey> keys,
      Function<AlarmKey, AlarmInput> inputs,
      Map<AlarmKey, Signal> nextSignals,
      long asked) {
    long now = Math.max(asked, nowMicros);
    Map<AlarmKey, AlarmInstance> next = new LinkedHashMap<>(alarms);
    List<AlarmTransition> fallenDue = new ArrayList<>();
    List<AlarmTransition> caused = new ArrayList<>();
    // Most steps change only the condition of an alarm that is not shown.
    boolean mayShow = now >= nextDueMicros;
    for (AlarmKey key : keys) {
      AlarmInstance known = alarms.get(key);
      AlarmInstance before = known == null ? AlarmInstance.normal(key) : known;
      AlarmMachine.Step waited = AlarmMachine.next(before, new AlarmInput.TimePassed(), now);
      AlarmMachine.Step step = AlarmMachine.next(waited.alarm(), inputs.apply(key), now);
      fallenDue.addAll(waited.transitions());
      caused.addAll(step.transitions());
      mayShow |= before.state() != AlarmState.NORMAL || step.alarm().state() != AlarmState.NORMAL;
      if (step.alarm().isIdle()) {
        next.remove(key);
      } else {
        next.put(key, step.alarm());
      }
    }
    fallenDue.sort(IN_ORDER);
    caused.sort(IN_ORDER);
    List<AlarmTransition> transitions = new ArrayList<>(fallenDue);
    transitions.addAll(caused);
    Flood after = flood.next(transitions, now);
    AlarmSummary shown =
        mayShow || !transitions.isEmpty()
            ? viewOf(next.values(), after, transitions, now)
            : summary;
    return new Step(
        new AlarmRegistry(next, nextSignals, after, now, shown), List.copyOf(transitions));
  }

  private List<AlarmTransition> updatedHistory(List<AlarmTransition> transitions) {
    if (transitions.isEmpty()) {
      return summary.history();
    }
    List<AlarmTransition> all = new ArrayList<>(summary.history());
    all.addAll(transitions);
    return all.subList(Math.max(0, all.size() - HISTORY), all.size());
  }

  /**
   * Whether alarms arrive faster than an operator can read them. A flood ends at a lower threshold
   * than it starts at, to prevent flapping.
   */
  private record Flood(List<Long> raises, boolean on) {
    Flood next(List<AlarmTransition> transitions, long now) {
      if (transitions.isEmpty()
          && (raises.isEmpty() || raises.getFirst() + FLOOD_WINDOW_MICROS > now)) {
        return this;
      }
      List<Long> all = new ArrayList<>(raises);
      boolean flooding = on;
      for (AlarmTransition transition : transitions) {
        if (transition.reason() == AlarmTransition.Reason.RAISED) {
          removeExpired(all, transition.atMicros());
          all.add(transition.atMicros());
          flooding = isFlood(flooding, all.size());
        }
      }
      removeExpired(all, now);
      flooding = isFlood(flooding, all.size());
      return new Flood(
          List.copyOf(all.subList(Math.max(0, all.size() - COUNTED_RAISES), all.size())), flooding);
    }

    private static void removeExpired(List<Long> raises, long now) {
      raises.removeIf(raise -> raise + FLOOD_WINDOW_MICROS <= now);
    }

    private static boolean isFlood(boolean flooding, int count) {
      return flooding ? count >= AlarmSummary.FLOOD_ENDS : count > AlarmSummary.FLOOD_BEGINS;
    }
  }

  private long dueMicros() {
    List<Long> raises = flood.raises();
    long due = raises.isEmpty() ? Long.MAX_VALUE : raises.getFirst() + FLOOD_WINDOW_MICROS;
    for (AlarmInstance alarm : alarms.values()) {
      due = Math.min(due, AlarmMachine.nextDueMicros(alarm));
      if (alarm.isChattering(nowMicros)) {
        due = Math.min(due, alarm.chatteringUntilMicros());
      }
    }
    return due;
  }

  /** The view after a step; the same object if nothing in it has changed. */
  private AlarmSummary viewOf(
      Collection<AlarmInstance> all, Flood after, List<AlarmTransition> transitions, long now) {
    List<AlarmLine> active = new ArrayList<>();
    List<AlarmLine> shelved = new ArrayList<>();
    for (AlarmInstance alarm : all) {
      switch (alarm.state()) {
        case NORMAL -> {}
        case SHELVED -> shelved.add(alarm.toLine(now));
        case UNACKNOWLEDGED, ACKNOWLEDGED, RETURNED -> active.add(alarm.toLine(now));
      }
    }
    active.sort(AlarmRegistry::compareByUrgency);
    shelved.sort(AlarmRegistry::compareByUrgency);
    AlarmSummary next =
        new AlarmSummary(
            active, shelved, after.on(), after.raises().size(), updatedHistory(transitions));
    return transitions.isEmpty() && next.equals(summary) ? summary : next;
  }

  /** By priority, then the latest first. */
  private static int compareByUrgency(AlarmLine one, AlarmLine other) {
    int order = other.priority().compareTo(one.priority());
    order = order == 0 ? Long.compare(other.raisedMicros(), one.raisedMicros()) : order;
    return order == 0 ? one.key().id().compareTo(other.key().id()) : order;
  }
}
