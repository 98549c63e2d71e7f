package io.lifeboat.console.application.state.reducer;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionView;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.ServiceView;
import io.lifeboat.console.application.state.alarm.Situation;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Caches the alarm data, together with the state that it was taken from. Nine out of ten facts
 * change nothing that it depends on. The comparisons here must cover all that {@link
 * AlarmFolding#situation} reads.
 */
// Unchanged parts are shared between states, and comparing their contents would take time.
@SuppressWarnings("ReferenceEquality")
record LastSituation(Situation situation, ConsoleState state) {

  /**
   * The data for this state. It is the same object as before if it is equal, so that the alarms
   * need not examine it again.
   *
   * @param last the cached data, or null
   */
  static LastSituation of(ConsoleState state, @Nullable LastSituation last) {
    if (last == null) {
      return new LastSituation(AlarmFolding.situation(state), state);
    }
    if (last.state == state) {
      return last;
    }
    boolean sameDamage = last.hasDamageOf(state);
    boolean sameDegradation = last.state.degradation() == state.degradation();
    if (sameDamage && sameDegradation && last.hasRestOf(state)) {
      return new LastSituation(last.situation, state);
    }
    Situation now =
        AlarmFolding.situation(
            state,
            sameDamage ? last.situation.damage() : AlarmFolding.damage(state),
            sameDegradation
                ? last.situation.degradation()
                : DegradationAlarms.known(state.degradation()));
    return new LastSituation(last.situation.equals(now) ? last.situation : now, state);
  }

  private boolean hasDamageOf(ConsoleState other) {
    return state.switchesOn() == other.switchesOn()
        && knowsSameDamage(state.detection(), other.detection())
        && haveSameStatus(state.nodes(), other.nodes());
  }

  private boolean hasRestOf(ConsoleState other) {
    return state.run() == other.run()
        && state.cutLinks() == other.cutLinks()
        && state.logs().disks() == other.logs().disks()
        && state.members().current() == other.members().current()
        && isAsAvailable(state.service(), other.service())
        && (state.safety() == other.safety()
            || situation.broken().equals(AlarmFolding.broken(other.safety())));
  }

  /** Suspicions change twice a second, but no alarm depends on them. */
  private static boolean knowsSameDamage(DetectionView one, DetectionView other) {
    return one.files() == other.files()
        && one.states() == other.states()
        && one.difference() == other.difference()
        && one.repairs() == other.repairs();
  }

  private static boolean isAsAvailable(ServiceView one, ServiceView other) {
    return (one.leader() == null) == (other.leader() == null)
        && one.voters() == other.voters()
        && one.available() == other.available()
        && one.margin() == other.margin()
        && Objects.equals(one.downSinceMicros(), other.downSinceMicros());
  }

  private static boolean haveSameStatus(List<NodeView> some, List<NodeView> others) {
    boolean same = some.size() == others.size();
    for (int i = 0; same && some != others && i < some.size(); i++) {
      NodeView one = some.get(i);
      NodeView other = others.get(i);
      same =
          one.node().equals(other.node())
              && one.status() == other.status()
              && one.takesPart() == other.takesPart()
              && one.staleLeader() == other.staleLeader();
    }
    return same;
  }
}
