package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.InjectedDamage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The injected faults.
 *
 * @param active the active faults
 * @param damage unrepaired damage from faults, whether detected or not
 * @param blockedReason why faults are locked, or null when they are not
 * @param hidden whether this is a trainee's state, which omits other actors' faults; the absence of
 *     a fault then proves nothing
 * @param drill the name under which the trainee has learned of a drill; empty without one
 */
public record FaultsState(
    List<InjectedFault> active,
    List<InjectedDamage> damage,
    @Nullable String blockedReason,
    boolean hidden,
    String drill) {

  /** The name under which a trainee learns of a drill that shows only symptoms. */
  public static final String ON_CALL = "on-call";

  /** The name under which a trainee learns of a planned change. */
  public static final String PLANNED_CHANGE = "planned-change";

  public static final FaultsState NONE = new FaultsState(List.of(), List.of(), null, false, "");

  /** The trainee's state before the first fact. */
  static final FaultsState OF_TRAINEE = new FaultsState(List.of(), List.of(), null, true, "");

  public FaultsState {
    active = List.copyOf(active);
    damage = List.copyOf(damage);
  }

  public FaultsState withDrill(String name) {
    return new FaultsState(active, damage, blockedReason, hidden, name);
  }

  /** Whether the trainee is on call, so that no alarm or headline names a cause. */
  public boolean symptomsOnly() {
    return drill.equals(ON_CALL);
  }

  public boolean isInPlannedChange() {
    return drill.equals(PLANNED_CHANGE);
  }

  /** The visible overload, of which there is at most one. */
  public Optional<InjectedFault> overload() {
    return active.stream().filter(fault -> fault.kind() == FaultKind.OVERLOAD).findFirst();
  }

  /** Whether a visible fault of this kind has left damage on the node. */
  public boolean hasDamaged(NodeId node, FaultKind kind) {
    return damage.stream().anyMatch(left -> left.node().equals(node) && left.kind() == kind);
  }
}
