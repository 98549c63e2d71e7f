package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.Health;
import io.lifeboat.console.application.state.DegradationState.HealthSnapshot;
import java.util.List;
import java.util.Optional;

/** Real measurements for trying out a policy. For the window's thread only. */
public interface Measurements {
  /** The maximum number of measurements evaluated together. */
  int MOST_RECORDED = 600;

  /** The latest measurement; empty when there is none. */
  Optional<Health> current();

  /** Earlier measurements, newest last. */
  List<HealthSnapshot> recorded();
}
