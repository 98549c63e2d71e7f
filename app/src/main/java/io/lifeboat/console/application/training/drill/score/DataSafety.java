package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What has become of the cluster's data during a drill.
 *
 * @param lostWrites the acknowledged writes that the last new cluster lacked; null if none has been
 *     compared
 * @param riskMicros when acknowledged data was put at risk, or null
 * @param riskedBy the trainee's action that did so, or null if none is known
 */
public record DataSafety(
    IntactReplicaTracker copies,
    StoredValues values,
    BadWrites badWrites,
    ObservedStore store,
    MaskedDamage masked,
    @Nullable Long lostWrites,
    @Nullable Long riskMicros,
    @Nullable TraineeAction riskedBy) {

  /** The write from a terminal that hides damage which is still there. */
  public Optional<ObservedStore.Change> maskingWrite() {
    return Optional.ofNullable(masked.outsideWrite()).filter(_ -> !masked.nodes(copies).isEmpty());
  }

  static DataSafety atStart(Drill drill, ConsoleState state) {
    return new DataSafety(
        IntactReplicaTracker.ALL_INTACT,
        StoredValues.atStart(drill, state),
        BadWrites.NONE,
        ObservedStore.of(state),
        MaskedDamage.NONE,
        null,
        null,
        null);
  }
}
