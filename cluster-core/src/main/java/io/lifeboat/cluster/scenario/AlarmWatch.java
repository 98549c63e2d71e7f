package io.lifeboat.cluster.scenario;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the alarms that an operator would see during one run. Alarms belong to the console, so it
 * supplies this. Facts arrive on one thread, and the result is read on another.
 */
public interface AlarmWatch extends FactListener {
  /** Knows no alarms, so their check is not known. */
  AlarmWatch NONE =
      new AlarmWatch() {
        @Override
        public void onFact(FactRecord record) {}

        @Override
        public @Nullable Seen since(long atMicros) {
          return null;
        }
      };

  /**
   * The names of alarms.
   *
   * @param active those whose condition still holds
   */
  record Seen(Set<String> raised, Set<String> active) {
    public Seen {
      raised = ImmutableSet.copyOf(raised);
      active = ImmutableSet.copyOf(active);
    }
  }

  /** The alarms from this moment of the fact clock on; null if they are not known. */
  @Nullable Seen since(long atMicros);
}
