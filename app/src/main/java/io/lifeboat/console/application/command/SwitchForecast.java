package io.lifeboat.console.application.command;

import io.lifeboat.cluster.degradation.Decision;
import io.lifeboat.cluster.degradation.DecisionTable;
import io.lifeboat.cluster.degradation.DegradeSwitches;
import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.DegradationState;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** What a degrade switch does to requests, now and if it were flipped. */
public final class SwitchForecast {
  private SwitchForecast() {}

  /** Whether this switch, when it is on, is a reason to handle this class in this way. */
  public static boolean explains(
      DegradeSwitch degradeSwitch, RequestClass request, Treatment treatment) {
    return DegradeSwitches.causes(degradeSwitch, request, treatment);
  }

  /** The new handling of each class that would change; empty while the present one is not known. */
  public static Map<RequestClass, Treatment> afterToggle(
      DegradeSwitch degradeSwitch, DegradationState degradation) {
    Map<RequestClass, Decision> now = new HashMap<>();
    for (ClassTreatment each : degradation.treatments()) {
      now.put(
          new RequestClass(each.kind(), each.priority()),
          new Decision(each.treatment(), each.cause()));
    }
    if (!now.keySet().containsAll(RequestClass.values())) {
      return Map.of();
    }
    Map<DegradeSwitch, SwitchPosition> positions = new EnumMap<>(DegradeSwitch.class);
    degradation.switches().forEach((each, state) -> positions.put(each, state.position()));
    positions.put(
        degradeSwitch,
        degradation.isOn(degradeSwitch) ? SwitchPosition.FORCED_OFF : SwitchPosition.FORCED_ON);
    boolean hasQuorum =
        now.values().stream().noneMatch(each -> each.cause() == TreatmentCause.NO_QUORUM);
    DecisionTable after = DegradeSwitches.force(new DecisionTable(now), positions, hasQuorum);
    Map<RequestClass, Treatment> changes = new HashMap<>();
    now.forEach(
        (request, before) -> {
          Treatment next = after.treatment(request);
          if (next != before.treatment()) {
            changes.put(request, next);
          }
        });
    return changes;
  }
}
