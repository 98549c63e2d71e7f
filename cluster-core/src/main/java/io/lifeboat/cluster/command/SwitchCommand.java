package io.lifeboat.cluster.command;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import org.jspecify.annotations.Nullable;

/** Commands for the switches: those that protect the cluster, and those that reduce the service. */
public sealed interface SwitchCommand extends Command {
  @Override
  default AccessRole requiredRole() {
    return AccessRole.OPERATOR;
  }

  @JsonTypeName("switch")
  record SetSwitch(SwitchName name, boolean on) implements SwitchCommand {}

  /**
   * Sets the position of a degrade switch through Raft, so that it applies to every gateway. This
   * needs a quorum.
   *
   * @param by the name of the operator
   * @param reason may be empty
   * @param durationMs the time after which the policy decides again; 0 keeps the position until it
   *     is changed
   * @param local whether this gateway applies it at once and replicates it as soon as possible
   */
  @JsonTypeName("force-switch")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ForceSwitch(
      DegradeSwitch name,
      SwitchPosition position,
      String by,
      String reason,
      @Nullable Long durationMs,
      boolean local)
      implements SwitchCommand {}

  /**
   * Sets the service level in place of the policy. The parameters are those of {@link ForceSwitch}.
   *
   * @param level null to let the policy decide again
   */
  @JsonTypeName("choose-level")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ChooseLevel(
      @Nullable ServiceLevel level,
      String by,
      String reason,
      @Nullable Long durationMs,
      boolean local)
      implements SwitchCommand {}

  /** Activates a policy through Raft. A policy with a fault is refused. */
  @JsonTypeName("activate-policy")
  record ActivatePolicy(PolicySource policy, String by) implements SwitchCommand {}

  /**
   * Turns on the switches and strategies of a tolerance level, and turns off all others. The number
   * of nodes does not change.
   */
  @JsonTypeName("set-tolerance")
  record SetTolerance(ToleranceLevel level) implements SwitchCommand {}
}
