package io.lifeboat.cluster.degradation;

import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.TreatmentCause;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Combines the rules of the policy with the chosen level, the forced switches and the floor. */
public final class Decisions {
  private Decisions() {}

  /** The result without a policy: only what operators chose and forced. */
  public static DecisionTable decideWithoutPolicy(
      @Nullable ServiceLevel level, Map<DegradeSwitch, SwitchPosition> positions) {
    return DegradeSwitches.force(
        applyChosenLevel(DecisionTable.of(BuiltInPolicy.fullServiceTable()), level),
        positions,
        /* hasQuorum= */ true);
  }

  private static DecisionTable applyChosenLevel(DecisionTable table, @Nullable ServiceLevel level) {
    return level == null
        ? table
        : table.withTreatments(
            TreatmentCause.LEVEL, (request, treatment) -> ServiceLevels.treatment(level, request));
  }

  /**
   * How each class of requests is handled in this measurement.
   *
   * @param level the level that an operator chose in place of the policy, or null
   */
  public static DecisionTable decide(
      PolicyTable policy,
      @Nullable ServiceLevel level,
      Map<DegradeSwitch, SwitchPosition> positions,
      Health health) {
    DecisionTable table = applyChosenLevel(DecisionTable.of(policy), level);
    return SafetyFloor.applyTo(DegradeSwitches.force(table, positions, health.hasQuorum()), health);
  }
}
