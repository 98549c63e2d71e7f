package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.narration.NarrationContext;
import io.lifeboat.console.application.state.narration.Narrator;
import io.lifeboat.console.application.state.narration.Narrator.NarratedEvent;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Set;

/**
 * The console's reducer holds the current state and the data needed to compute the next one. Pure
 * and immutable, so the live view, a recording and a report get the same state from the same facts.
 *
 * <p>It applies these rules:
 *
 * <ul>
 *   <li>The <em>leader</em> is the leader of the highest term ever won, unless it is known to be
 *       lost: its process ended or is frozen, it stepped down, or it cannot reach a quorum. A node
 *       in the role of leader with a lower term than the highest won is a <em>stale leader</em>.
 *   <li>The service is <em>unknown</em> before the first leader is ready and after the end;
 *       <em>down</em> while clients are not served, while there is no leader, while the leader is
 *       not ready, or when the quorum is lost; <em>degraded</em> while requests fail or are
 *       restricted, or when members are missing and no further failure is tolerated; <em>up</em>
 *       otherwise. A healthy cluster of two tolerates no failure either, but that is its normal
 *       state.
 *   <li>A digest's verdict is that of the latest index that another replica also reported.
 * </ul>
 */
public final class ConsoleReducer {
  private static final ConsoleReducer BLANK =
      new ConsoleReducer(ConsoleState.BLANK, ReducerMemory.BLANK);
  private static final ConsoleReducer BLANK_OF_TRAINEE =
      new ConsoleReducer(ConsoleState.BLANK_OF_TRAINEE, ReducerMemory.BLANK_OF_TRAINEE);

  private final ConsoleState state;
  private final ReducerMemory memory;

  ConsoleReducer(ConsoleState state, ReducerMemory memory) {
    this.state = state;
    this.memory = memory;
  }

  /** The state before the first fact. */
  public static ConsoleReducer initial() {
    return BLANK;
  }

  /**
   * The trainee's state before the first fact. The facts do not show other actors' faults, so nodes
   * that do not respond count as lost.
   */
  public static ConsoleReducer ofTrainee() {
    return BLANK_OF_TRAINEE;
  }

  public ConsoleState state() {
    return state;
  }

  ReducerMemory memory() {
    return memory;
  }

  /**
   * The events for a single fact, without grouping.
   *
   * @param after the state after the fact; this is the one before it
   */
  public List<NarratedEvent> eventsOf(FactRecord record, ConsoleReducer after) {
    return Narrator.narrate(
        new NarrationContext(record, state, after.state, memory.narration().withoutGroups(), 0));
  }

  /** The state after another fact. */
  public ConsoleReducer next(FactRecord record) {
    AlarmsAndEvents step = new AlarmsAndEvents(this);
    ReducerStep core = new ReducerStep(this);
    core.add(record);
    step.add(record, core.result());
    return step.result();
  }

  /** The state at this time without further facts. Each alarm changes when it is due. */
  public ConsoleReducer until(long micros) {
    if (micros < nextDueMicros()) {
      return this;
    }
    AlarmsAndEvents step = new AlarmsAndEvents(this);
    step.advanceTo(micros);
    return step.result();
  }

  /**
   * The state after some time without a fact. Only alarms change.
   *
   * @param nowMicros on the fact clock
   */
  public ConsoleReducer next(long nowMicros) {
    AlarmsAndEvents step = new AlarmsAndEvents(this);
    step.jumpTo(nowMicros);
    return step.result();
  }

  /**
   * The state after an operator's response to alarms.
   *
   * @param nowMicros on the fact clock
   */
  public ConsoleReducer next(AlarmAction action, long nowMicros) {
    AlarmsAndEvents step = new AlarmsAndEvents(this);
    step.applyAction(action, nowMicros);
    return step.result();
  }

  /**
   * The next time at which {@link #next(long)} changes the state, unless further facts arrive;
   * {@link Long#MAX_VALUE} for never.
   */
  public long nextDueMicros() {
    return memory.alarms().nextDueMicros();
  }

  /** The state after a note of the recording. The event log shows what is missing from here on. */
  public ConsoleReducer next(HistoryNote note) {
    return switch (note.note()) {
      case FACTS_MISSING -> afterGap(note.count());
      case OPERATIONS_LEFT_OUT -> withLowSpaceEvent(FactsMsg.RECORDING_WITHOUT_OPERATIONS);
      case LEVELS_LEFT_OUT -> withLowSpaceEvent(FactsMsg.RECORDING_WITHOUT_LEVELS);
      case FULL -> withLowSpaceEvent(FactsMsg.RECORDING_FULL);
      case CLOSED -> this;
    };
  }

  private ConsoleReducer withLowSpaceEvent(FactsMsg title) {
    ReducerStep step = new ReducerStep(this);
    step.addEvent(createLossEvent(Text.of(title), FactsMsg.RECORDING_SHORT_WHY));
    return step.result();
  }

  /** The state after a gap of this many unprocessed facts. The state shows the gap. */
  public ConsoleReducer afterGap(long count) {
    ReducerStep step = new ReducerStep(this);
    step.addMark(TimelineMark.Kind.FACTS_MISSING, null);
    step.checkSafety(
        new FactRecord(
            state.lastSequence(),
            state.nowMicros(),
            FactRecord.CONDUCTOR,
            null,
            new Fact.FactsDropped(count)));
    step.addEvent(
        createLossEvent(Text.of(FactsMsg.FACTS_DROPPED, count), FactsMsg.FACTS_DROPPED_WHY));
    return step.result();
  }

  private ClusterEvent createLossEvent(Text title, FactsMsg why) {
    return new ClusterEvent(
        state.lastSequence(),
        state.nowMicros(),
        ClusterEvent.Category.STATE,
        ClusterEvent.Severity.ABNORMAL,
        title,
        Text.of(why),
        Set.of(),
        null);
  }
}
