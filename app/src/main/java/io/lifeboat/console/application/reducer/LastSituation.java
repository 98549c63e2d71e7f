package io.lifeboat.console.application.reducer;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.alarm.Situation;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationView;
import io.lifeboat.console.application.state.DetectionView;
import io.lifeboat.console.application.state.RunView;
import io.lifeboat.console.application.state.SafetyView;
import io.lifeboat.console.application.state.ServiceView;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Caches the alarm data, together with the parts of the state that it depends on. Nine out of ten
 * facts change none of them.
 */
record LastSituation(
    Situation situation,
    long structure,
    int nodes,
    RunView run,
    ServiceView service,
    Set<Link> cut,
    SafetyView safety,
    DetectionView detection,
    DegradationView degradation,
    Set<SwitchName> switchesOn) {

  /**
   * The data for this state.
   *
   * @param structure a counter for changes of nodes and links
   * @param last the cached data, or null
   */
  static LastSituation of(ConsoleState state, long structure, @Nullable LastSituation last) {
    return last != null && last.structure == structure && last.isOf(state)
        ? last
        : new LastSituation(
            situation(state, last),
            structure,
            state.nodes().size(),
            state.run(),
            state.service(),
            state.cutLinks(),
            state.safety(),
            state.detection(),
            state.degradation(),
            state.switchesOn());
  }

  @SuppressWarnings("ReferenceEquality") // Unchanged parts are shared between states.
  private boolean isOf(ConsoleState state) {
    return nodes == state.nodes().size()
        && run == state.run()
        && service == state.service()
        && cut == state.cutLinks()
        && knowsSameDamage(detection, state.detection())
        && degradation == state.degradation()
        && switchesOn == state.switchesOn()
        && (safety == state.safety()
            || situation.broken().equals(AlarmFolding.broken(state.safety())));
  }

  /** Suspicions change twice a second, but no alarm depends on them. */
  @SuppressWarnings("ReferenceEquality") // Unchanged parts are shared between states.
  private static boolean knowsSameDamage(DetectionView one, DetectionView other) {
    return one.files() == other.files()
        && one.states() == other.states()
        && one.difference() == other.difference()
        && one.repairs() == other.repairs();
  }

  /** Keeps the last object if it is equal, so that the alarms need not examine it again. */
  private static Situation situation(ConsoleState state, @Nullable LastSituation last) {
    Situation now = AlarmFolding.situation(state);
    return last != null && last.situation.equals(now) ? last.situation : now;
  }
}
