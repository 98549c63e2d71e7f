package io.lifeboat.cluster.degradation;

import io.lifeboat.cluster.model.SwitchPosition;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The position of a degrade switch that an operator set. Times are wall-clock times in milliseconds
 * since 1970, because positions outlive the process.
 *
 * @param by the name of the operator
 * @param reason may be empty
 * @param untilMillis when it expires and the policy decides again; null for never
 */
public record SwitchOverride(
    SwitchPosition position, String by, String reason, long sinceMillis, @Nullable Long untilMillis)
    implements OperatorOverride {

  public SwitchOverride {
    Objects.requireNonNull(position, "position");
    Objects.requireNonNull(by, "by");
    Objects.requireNonNull(reason, "reason");
    if (untilMillis != null && untilMillis <= sinceMillis) {
      throw new IllegalArgumentException("A position ends after it begins");
    }
  }
}
