package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One alarm as a line of the list or in the banner. Times are in microseconds on the fact clock.
 *
 * @param raisedMicros when it was last raised; 0 when it was only shelved
 * @param clearedMicros when its condition ended; null while it holds
 * @param acknowledgedMicros when it was acknowledged; null if it has not been acknowledged since it
 *     was last raised
 * @param shelvedUntilMicros when it is unshelved automatically; null when it is not shelved
 * @param raises how often it was raised in this run
 * @param chattering whether it was raised three times or more within a minute
 * @param clearing whether its condition has ended, and its off-delay has not
 * @param evidence details about its condition that the title does not contain, or null
 * @param consequences alarms that follow from it and are not listed separately
 */
public record AlarmLine(
    AlarmKey key,
    AlarmState state,
    long raisedMicros,
    @Nullable Long clearedMicros,
    @Nullable Long acknowledgedMicros,
    @Nullable Long shelvedUntilMicros,
    int raises,
    boolean chattering,
    boolean clearing,
    @Nullable Text evidence,
    List<AlarmLine> consequences) {

  public AlarmLine {
    consequences = List.copyOf(consequences);
  }

  AlarmLine withConsequences(List<AlarmLine> others) {
    return others.equals(consequences)
        ? this
        : new AlarmLine(
            key,
            state,
            raisedMicros,
            clearedMicros,
            acknowledgedMicros,
            shelvedUntilMicros,
            raises,
            chattering,
            clearing,
            evidence,
            others);
  }

  /** The priority of its kind, or of a more urgent consequence that still holds. */
  public AlarmPriority priority() {
    AlarmPriority highest = key.kind().priority();
    for (AlarmLine line : consequences) {
      boolean counts = line.clearedMicros == null && line.priority().compareTo(highest) > 0;
      highest = counts ? line.priority() : highest;
    }
    return highest;
  }

  /** One sentence that names the problem and the affected nodes. */
  public Text title() {
    Text said = evidence;
    if (key.kind().hasDetailsInTitle() && said != null) {
      return said;
    }
    return key.title();
  }
}
