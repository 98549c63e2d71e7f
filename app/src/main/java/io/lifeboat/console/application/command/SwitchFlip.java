package io.lifeboat.console.application.command;

import static io.lifeboat.cluster.model.DegradeSwitch.PAUSE_SCANS;
import static io.lifeboat.cluster.model.DegradeSwitch.QUEUE_WRITES;
import static io.lifeboat.cluster.model.DegradeSwitch.READ_ONLY;
import static io.lifeboat.cluster.model.DegradeSwitch.SHED_BATCH;
import static io.lifeboat.cluster.model.DegradeSwitch.SHED_NORMAL;
import static io.lifeboat.cluster.model.DegradeSwitch.STALE_READS;
import static io.lifeboat.cluster.model.SwitchPosition.AUTO;
import static io.lifeboat.cluster.model.SwitchPosition.FORCED_OFF;
import static io.lifeboat.cluster.model.SwitchPosition.FORCED_ON;

import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.DegradationState.SwitchState;
import io.lifeboat.console.application.text.EnumNames;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a flip of a degrade switch means in the window, where one switch may take another along. The
 * reason of that one names the first, so that any window can give it back, also after a restart.
 */
public final class SwitchFlip {
  /** From the least harm to the most. The last one is an option of the one before. */
  public static final List<DegradeSwitch> BY_HARM =
      List.of(SHED_BATCH, PAUSE_SCANS, STALE_READS, SHED_NORMAL, READ_ONLY, QUEUE_WRITES);

  private static final String WAS_OFF = ", was off";

  private SwitchFlip() {}

  /** A policy may turn a switch on for requests that nobody sends, which does not count. */
  public static boolean isOn(DegradeSwitch name, ConsoleState state) {
    SwitchState now = state.degradation().switches().get(name);
    return now != null && (now.position() == FORCED_ON || (now.on() && !isIdle(name, state)));
  }

  private static boolean isIdle(DegradeSwitch name, ConsoleState state) {
    return switch (name) {
      case STALE_READS -> refusesPagesWithoutQuorum(state);
      case QUEUE_WRITES -> CustomerExperience.queuesNoCheckouts(state);
      default -> false;
    };
  }

  /** Flipping a switch back to what the policy wants hands it back to the policy. */
  public static SwitchPosition next(DegradeSwitch name, ConsoleState state) {
    SwitchState now = state.degradation().switches().get(name);
    if (now == null) {
      return FORCED_ON;
    }
    if (now.isForced()) {
      return AUTO;
    }
    // Without a quorum, only replicas keep reads up, so a click must never forbid them.
    boolean isNeeded = name == STALE_READS && lacksQuorum(state);
    return isOn(name, state) && !isNeeded ? FORCED_OFF : FORCED_ON;
  }

  /** The command for this gateway only, if it cannot be replicated. */
  public static ForceSwitch inReach(ForceSwitch wanted, ConsoleState state) {
    return like(
        wanted, wanted.name(), wanted.position(), wanted.reason(), wanted.durationMs(), state);
  }

  /** The wanted command and those that go with it, in an order that never inverts priorities. */
  public static List<ForceSwitch> commands(ForceSwitch wanted, ConsoleState state) {
    ForceSwitch own = inReach(wanted, state);
    DegradeSwitch name = wanted.name();
    if (name == SHED_BATCH
        && wanted.position() != FORCED_ON
        && positionOf(SHED_NORMAL, state) == FORCED_ON) {
      return List.of(like(own, SHED_NORMAL, AUTO, "", null, state), own);
    }
    if (name != SHED_NORMAL && name != STALE_READS) {
      return List.of(own);
    }
    DegradeSwitch other = name == SHED_NORMAL ? SHED_BATCH : SHED_NORMAL;
    SwitchState now = state.degradation().switches().get(other);
    if (wanted.position() != FORCED_ON) {
      if (now == null || !takenAlongBy(now).equals(Optional.of(name))) {
        return List.of(own);
      }
      SwitchPosition before = String.valueOf(now.reason()).endsWith(WAS_OFF) ? FORCED_OFF : AUTO;
      return List.of(own, like(own, other, before, "", null, state));
    }
    if (!takesAlong(name, state)) {
      return List.of(own);
    }
    String reason = reasonOf(name) + (now != null && now.position() == FORCED_OFF ? WAS_OFF : "");
    SwitchPosition position = name == SHED_NORMAL ? FORCED_ON : FORCED_OFF;
    return List.of(like(own, other, position, reason, own.durationMs(), state), own);
  }

  /** Whether turning this switch on now also sets another. */
  static boolean takesAlong(DegradeSwitch name, ConsoleState state) {
    return switch (name) {
      case SHED_NORMAL -> positionOf(SHED_BATCH, state) != FORCED_ON;
      // Refused reads never reach a replica, so the policy's refusal has to be lifted.
      case STALE_READS ->
          refusesPagesWithoutQuorum(state) && positionOf(SHED_NORMAL, state) == AUTO;
      default -> false;
    };
  }

  /** The switch whose flip has set this one. */
  public static Optional<DegradeSwitch> takenAlongBy(SwitchState now) {
    String reason = String.valueOf(now.reason()).replace(WAS_OFF, "");
    return BY_HARM.stream()
        .filter(each -> now.isForced() && reason.equals(reasonOf(each)))
        .findAny();
  }

  public static boolean shedsRecommendations(ConsoleState state) {
    return isHandled(ShopRequest.RECOMMENDATION, Treatment.SHED, state);
  }

  public static boolean lacksQuorum(ConsoleState state) {
    return !DegradationChecks.checkReplicable(false, state).isAllowed();
  }

  private static String reasonOf(DegradeSwitch name) {
    return "with " + EnumNames.kebabCase(name);
  }

  static SwitchPosition positionOf(DegradeSwitch name, ConsoleState state) {
    return state.degradation().switchOf(name).map(SwitchState::position).orElse(AUTO);
  }

  private static boolean refusesPagesWithoutQuorum(ConsoleState state) {
    return isHandled(ShopRequest.PRODUCT_PAGE, Treatment.SHED, state) && lacksQuorum(state);
  }

  private static boolean isHandled(ShopRequest request, Treatment treatment, ConsoleState state) {
    return state.degradation().treatmentOf(request.requestClass()) == treatment;
  }

  private static ForceSwitch like(
      ForceSwitch wanted,
      DegradeSwitch name,
      SwitchPosition position,
      String reason,
      @Nullable Long durationMs,
      ConsoleState state) {
    return new ForceSwitch(name, position, wanted.by(), reason, durationMs, lacksQuorum(state));
  }
}
