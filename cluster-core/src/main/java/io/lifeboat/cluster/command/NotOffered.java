package io.lifeboat.cluster.command;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.text.Phrase;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The commands that are unavailable with an engine, a node placement or this system. The cluster,
 * scenarios and the console all use this class.
 */
public final class NotOffered {

  private NotOffered() {}

  /** Why the command is not offered; empty when it is. */
  public static Optional<Explanation> by(EngineKind engine, Placement placement, Command command) {
    if (command instanceof ClockCommand && !hasOwnClock(engine, placement)) {
      return Optional.of(Explanation.CLOCK_OF_MACHINE);
    }
    return by(engine, command)
        .or(() -> CommandSupport.of(engine).refusalReason(placement, command));
  }

  /** Whether such a cluster can be paused, and does not count time that the machine withholds. */
  public static boolean hasOwnClock(EngineKind engine, Placement placement) {
    return placement == Placement.THREADS && !engine.isExternal();
  }

  /** Like {@link #by}, and also if this machine lacks a program or a permission for it. */
  public static Optional<Explanation> here(
      EngineKind engine, Placement placement, Command command) {
    return by(engine, placement, command)
        .or(() -> CommandSupport.of(engine).unavailableReason(command));
  }

  /** Why the engine does not offer the command, wherever the nodes run. */
  public static Optional<Explanation> by(EngineKind engine, Command command) {
    return CommandSupport.of(engine).refusalReason(command);
  }

  /** Why such a cluster cannot be started on this machine; empty when it can. It may block. */
  public static Optional<Phrase> cluster(
      EngineKind engine, ToleranceLevel level, Placement placement) {
    return CommandSupport.of(engine)
        .refusalReason(placement)
        .map(reason -> reason.of())
        .or(CommandSupport.of(engine)::unavailableReason);
  }

  /** Why such a cluster cannot run in its kind of time; empty when it can. */
  public static Optional<Phrase> time(
      TimeMode time, EngineKind engine, Placement placement, boolean isKept) {
    if (time == TimeMode.REAL) {
      return Optional.empty();
    }
    if (engine.isExternal()) {
      return Optional.of(Explanation.OWN_CLOCK_OF_ENGINE.of(engine.word()));
    }
    if (placement != Placement.THREADS) {
      return Optional.of(Explanation.OWN_CLOCK_OF_PROCESSES.of());
    }
    return isKept ? Optional.of(Explanation.SIMULATED_FILES.of()) : Optional.empty();
  }

  /** Whether the engine has this switch. */
  public static boolean offers(EngineKind engine, SwitchName name) {
    return by(engine, new SwitchCommand.SetSwitch(name, true)).isEmpty();
  }

  /** The switches that a tolerance level turns on with this engine. */
  public static Set<SwitchName> switchesOf(EngineKind engine, ToleranceLevel level) {
    return level.switches().stream()
        .filter(name -> offers(engine, name))
        .collect(Collectors.toSet());
  }

  /**
   * Why a cluster that has TLS cannot turn it off: it is fixed if it cannot be turned on either.
   */
  public static Optional<Explanation> endOfTls(EngineKind engine) {
    return by(engine, new SwitchCommand.SetTolerance(ToleranceLevel.HIGH));
  }
}
