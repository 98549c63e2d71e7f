package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The alarms at one moment. Immutable.
 *
 * @param active all unacknowledged, acknowledged and returned alarms, by priority and then latest
 *     first
 * @param shelved the shelved alarms, in the same order
 * @param flood whether more alarms arrive than an operator can read: a flood starts above {@value
 *     #FLOOD_BEGINS} alarms in ten minutes, and ends below {@value #FLOOD_ENDS}
 * @param recent how many were raised in the last ten minutes
 * @param history the latest transitions, oldest first
 */
public record AlarmSummary(
    List<AlarmLine> active,
    List<AlarmLine> shelved,
    boolean flood,
    int recent,
    List<AlarmTransition> history) {

  public static final int FLOOD_BEGINS = 10;
  public static final int FLOOD_ENDS = 5;

  /** How many alarms are listed separately during a flood. */
  public static final int LISTED_IN_FLOOD = 10;

  public static final AlarmSummary NONE =
      new AlarmSummary(List.of(), List.of(), false, 0, List.of());

  public AlarmSummary {
    active = List.copyOf(active);
    shelved = List.copyOf(shelved);
    history = List.copyOf(history);
  }

  /**
   * The alarms as an operator sees them: one for each cause, with its consequences. Alarms that
   * cleared within seconds are only in the history.
   *
   * @param keepsBrief whether such brief alarms are also listed until they are acknowledged
   */
  public AlarmSummary groupedByCause(boolean keepsBrief) {
    return AlarmGrouper.of(this, keepsBrief);
  }

  /**
   * A response to an alarm, together with the same response to its consequences where it applies.
   */
  public List<AlarmAction> withConsequences(AlarmAction action) {
    return switch (action) {
      case AlarmAction.AcknowledgeAll _, AlarmAction.Dismiss _ -> List.of(action);
      case AlarmAction.Acknowledge(var key) ->
          with(
              action,
              key,
              line ->
                  line.state().needsAcknowledgement()
                      ? new AlarmAction.Acknowledge(line.key())
                      : null);
      case AlarmAction.Shelve(var key, var period) ->
          with(action, key, line -> new AlarmAction.Shelve(line.key(), period));
      case AlarmAction.Unshelve(var key) ->
          with(action, key, line -> new AlarmAction.Unshelve(line.key()));
    };
  }

  private List<AlarmAction> with(
      AlarmAction action, AlarmKey key, Function<AlarmLine, @Nullable AlarmAction> same) {
    List<AlarmAction> actions = new ArrayList<>(List.of(action));
    activeAndShelved()
        .filter(line -> line.key().equals(key))
        .flatMap(line -> line.consequences().stream())
        .map(same)
        .filter(Objects::nonNull)
        .forEach(actions::add);
    return List.copyOf(actions);
  }

  public Stream<AlarmLine> activeAndShelved() {
    return Stream.concat(active.stream(), shelved.stream());
  }

  /** The alarms that were raised and have not cleared, even if they are shelved. */
  public Stream<AlarmLine> standing() {
    return activeAndShelved().filter(line -> line.raises() > 0 && line.clearedMicros() == null);
  }

  /** How many alarms are about the present. */
  public int unclearedCount() {
    return (int) active.stream().filter(line -> line.clearedMicros() == null).count();
  }

  /** How many alarms need an acknowledgement. */
  public int unacknowledgedCount() {
    return (int) active.stream().filter(line -> line.state().needsAcknowledgement()).count();
  }

  /** The alarm to show first: the first in the list that needs an acknowledgement. */
  public Optional<AlarmLine> banner() {
    return active.stream().filter(line -> line.state().needsAcknowledgement()).findFirst();
  }

  /** The alarm with this stable name, such as "replica-lagging/n3", if it was ever raised. */
  public Optional<AlarmKey> find(String id) {
    return Stream.concat(
            activeAndShelved().map(AlarmLine::key), history.stream().map(AlarmTransition::alarm))
        .filter(key -> key.id().equals(id))
        .findFirst();
  }

  /** The alarms to list separately: all, or the first ten during a flood. */
  public List<AlarmLine> listedAlarms() {
    return flood && active.size() > LISTED_IN_FLOOD ? active.subList(0, LISTED_IN_FLOOD) : active;
  }

  /** The alarms that are summarised during a flood. They can still be opened. */
  public List<AlarmLine> summarizedAlarms() {
    return active.subList(listedAlarms().size(), active.size());
  }

  /** "7 more alarms, 3 of them unacknowledged"; null when there is no summary. */
  public @Nullable Text summary() {
    List<AlarmLine> rest = summarizedAlarms();
    if (rest.isEmpty()) {
      return null;
    }
    long waiting = rest.stream().filter(line -> line.state().needsAcknowledgement()).count();
    return waiting == 0
        ? Text.of(AlarmMsg.MORE_ALARMS, rest.size())
        : Text.of(AlarmMsg.MORE_ALARMS_UNACKNOWLEDGED, rest.size(), waiting);
  }
}
