package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.RequestClass;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of two policies for the same measurement.
 *
 * @param other null when there is no second policy
 */
public record PolicyComparison(Health health, PolicyResults mine, @Nullable PolicyResults other) {
  /** The classes with different results. */
  public List<RequestClass> differences() {
    return other == null ? List.of() : mine.differences(other);
  }

  public boolean hasDifferences() {
    return other != null && mine.differsFrom(other);
  }
}
