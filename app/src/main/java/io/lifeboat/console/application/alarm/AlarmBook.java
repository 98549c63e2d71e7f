package io.lifeboat.console.application.alarm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All alarms with their history. Immutable and pure, like the state machine of each alarm. A time
 * in the past is treated as the current time, because facts from different observers may arrive
 * slightly out of order.
 */
final class AlarmBook {
  /** How many transitions are kept. */
  static final int HISTORY = 500;

  static final long FLOOD_WINDOW_MICROS = 10L * 60 * 1_000_000;

  /** The maximum number of raises that are counted during a flood. */
  private static final int COUNTED_RAISES = 999;

  private static final Comparator<AlarmLine> URGENT_FIRST =
      Comparator.comparing(AlarmLine::priority)
          .thenComparingLong(AlarmLine::raisedMicros)
          .reversed()
          .thenComparing(line -> line.key().id());

  /**
   * Transitions with the same time are sorted, so that their order does not depend on the time of
   * the call.
   */
  private static final Comparator<AlarmTransition> IN_ORDER =
      Comparator.comparingLong(AlarmTransition::atMicros)
          .thenComparing(transition -> transition.alarm().id());

  static final AlarmBook EMPTY =
      new AlarmBook(
          Map.of(), Map.of(), List.of(), false, List.of(), Long.MIN_VALUE, AlarmsView.NONE);

  private final Map<AlarmKey, AlarmInstance> alarms;
  private final Map<AlarmKey, Signal> signals;
  private final List<Long> recentRaises;
  private final boolean flood;
  private final List<AlarmTransition> history;
  private final long nowMicros;
  private final long nextDueMicros;
  private final AlarmsView view;

  @SuppressWarnings("ReferenceEquality") // The history is replaced only when it grows.
  private AlarmBook(
      Map<AlarmKey, AlarmInstance> alarms,
      Map<AlarmKey, Signal> signals,
      List<Long> recentRaises,
      boolean flood,
      List<AlarmTransition> history,
      long nowMicros,
      AlarmsView before) {
    this.alarms = alarms;
    this.signals = signals;
    this.recentRaises = recentRaises;
    this.flood = flood;
    this.history = history;
    this.nowMicros = nowMicros;
    this.nextDueMicros = dueMicros();
    AlarmsView now = makeView();
    this.view = history == before.history() && now.equals(before) ? before : now;
  }

  /** The book after a step, and the transitions, oldest first. */
  record Step(AlarmBook book, List<AlarmTransition> transitions) {}

  /** Returns the same object as before the step when nothing has changed. */
  AlarmsView view() {
    return view;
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
    Set<AlarmKey> all = new LinkedHashSet<>(alarms.keySet());
    all.addAll(found.keySet());
    return step(
        all,
        key ->
            isDue || isNews(key, found.get(key)) ? new AlarmInput.Observed(found.get(key)) : null,
        Map.copyOf(found),
        now);
  }

  /** Whether this signal is new to an alarm. */
  private boolean isNews(AlarmKey key, @Nullable Signal found) {
    AlarmInstance known = alarms.get(key);
    return known == null || !Objects.equals(known.signal(), found);
  }

  /** Applies an operator's response. */
  Step next(AlarmAction action, long now) {
    return switch (action) {
      case AlarmAction.Acknowledge(var alarm) -> one(alarm, new AlarmInput.Acknowledged(), now);
      case AlarmAction.AcknowledgeAll _ ->
          step(alarms.keySet(), key -> new AlarmInput.Acknowledged(), signals, now);
      case AlarmAction.Shelve(var alarm, var time) -> one(alarm, new AlarmInput.Shelved(time), now);
      case AlarmAction.Unshelve(var alarm) -> one(alarm, new AlarmInput.Unshelved(), now);
    };
  }

  private Step one(AlarmKey alarm, AlarmInput input, long now) {
    Set<AlarmKey> all = new LinkedHashSet<>(alarms.keySet());
    all.add(alarm);
    return step(all, key -> key.equals(alarm) ? input : new AlarmInput.TimePassed(), signals, now);
  }

  /** The input for one alarm; null leaves it unchanged. */
  private interface Inputs {
    @Nullable AlarmInput of(AlarmKey key);
  }

  private Step step(
      Collection<AlarmKey> keys, Inputs inputs, Map<AlarmKey, Signal> nextSignals, long asked) {
    long now = Math.max(asked, nowMicros);
    Map<AlarmKey, AlarmInstance> next = new LinkedHashMap<>();
    List<AlarmTransition> fallenDue = new ArrayList<>();
    List<AlarmTransition> caused = new ArrayList<>();
    for (AlarmKey key : keys) {
      AlarmInput input = inputs.of(key);
      AlarmInstance known = alarms.get(key);
      if (input == null && known != null) {
        next.put(key, known);
        continue;
      }
      AlarmInstance before = known == null ? AlarmInstance.normal(key) : known;
      AlarmMachine.Step waited = AlarmMachine.next(before, new AlarmInput.TimePassed(), now);
      AlarmMachine.Step step =
          AlarmMachine.next(
              waited.alarm(), input == null ? new AlarmInput.TimePassed() : input, now);
      fallenDue.addAll(waited.transitions());
      caused.addAll(step.transitions());
      if (!step.alarm().isAtRest()) {
        next.put(key, step.alarm());
      }
    }
    fallenDue.sort(IN_ORDER);
    caused.sort(IN_ORDER);
    List<AlarmTransition> transitions = new ArrayList<>(fallenDue);
    transitions.addAll(caused);
    Flood after = new Flood(recentRaises, flood).next(transitions, now);
    AlarmBook book =
        new AlarmBook(
            next, nextSignals, after.raises(), after.on(), remembered(transitions), now, view);
    return new Step(book, List.copyOf(transitions));
  }

  private List<AlarmTransition> remembered(List<AlarmTransition> transitions) {
    if (transitions.isEmpty()) {
      return history;
    }
    List<AlarmTransition> all = new ArrayList<>(history);
    all.addAll(transitions);
    return List.copyOf(all.subList(Math.max(0, all.size() - HISTORY), all.size()));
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
          forget(all, transition.atMicros());
          all.add(transition.atMicros());
          flooding = judge(flooding, all.size());
        }
      }
      forget(all, now);
      flooding = judge(flooding, all.size());
      return new Flood(
          List.copyOf(all.subList(Math.max(0, all.size() - COUNTED_RAISES), all.size())), flooding);
    }

    private static void forget(List<Long> raises, long now) {
      raises.removeIf(raise -> raise + FLOOD_WINDOW_MICROS <= now);
    }

    private static boolean judge(boolean flooding, int count) {
      return flooding ? count >= AlarmsView.FLOOD_ENDS : count > AlarmsView.FLOOD_BEGINS;
    }
  }

  private long dueMicros() {
    long due =
        recentRaises.isEmpty() ? Long.MAX_VALUE : recentRaises.getFirst() + FLOOD_WINDOW_MICROS;
    for (AlarmInstance alarm : alarms.values()) {
      due = Math.min(due, AlarmMachine.nextDueMicros(alarm));
      if (alarm.isChattering(nowMicros)) {
        due = Math.min(due, alarm.chattersUntilMicros());
      }
    }
    return due;
  }

  private AlarmsView makeView() {
    List<AlarmLine> active = new ArrayList<>();
    List<AlarmLine> shelved = new ArrayList<>();
    for (AlarmInstance alarm : alarms.values()) {
      switch (alarm.state()) {
        case NORMAL -> {}
        case SHELVED -> shelved.add(alarm.line(nowMicros));
        case UNACKNOWLEDGED, ACKNOWLEDGED, RETURNED -> active.add(alarm.line(nowMicros));
      }
    }
    active.sort(URGENT_FIRST);
    shelved.sort(URGENT_FIRST);
    return new AlarmsView(active, shelved, flood, recentRaises.size(), history);
  }
}
