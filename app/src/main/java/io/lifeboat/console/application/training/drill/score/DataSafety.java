package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.training.drill.file.Drill;
import org.jspecify.annotations.Nullable;

/**
 * What has become of the cluster's data during a drill.
 *
 * @param riskMicros when acknowledged data was put at risk, or null
 */
public record DataSafety(
    IntactReplicaTracker copies,
    StoredValues values,
    ObservedStore store,
    @Nullable Long riskMicros) {

  static DataSafety atStart(Drill drill, ConsoleState state) {
    return new DataSafety(
        IntactReplicaTracker.ALL_INTACT,
        StoredValues.atStart(drill, state),
        ObservedStore.of(state),
        null);
  }
}
