package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.cluster.checker.linearizability.StartingValue;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.timeline.TimelineState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operations and faults in a file.
 *
 * @param start the values of the keys at the start
 * @param timed whether times are in microseconds; if not, they only number calls and responses
 * @param faults the faults during the same period, when the file contains them
 * @param isMissing whether later operations are missing
 * @param isCutShort whether it is a recording that stops before the end of its run
 */
public record ClientHistory(
    List<ClientOperation> operations,
    StartingValue start,
    boolean timed,
    List<FaultBand> faults,
    boolean isMissing,
    boolean isCutShort) {
  public ClientHistory {
    operations = List.copyOf(operations);
    faults = List.copyOf(faults);
  }

  /**
   * A fault that is drawn behind the operations.
   *
   * @param name a text of the console, or a plain name from the file
   * @param toMicros null when it lasted to the end
   */
  public record FaultBand(Object name, long fromMicros, @Nullable Long toMicros) {}

  /** The faults of a run, for the diagram. */
  public static List<FaultBand> faults(TimelineState timeline) {
    return timeline.faultsWithin(0, Long.MAX_VALUE).stream()
        .map(fault ->
            new FaultBand(
                FaultKindNames.noun(fault.kind(), fault.targets()),
                fault.fromMicros(),
                fault.toMicros()))
        .toList();
  }
}
