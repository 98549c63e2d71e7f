package io.lifeboat.cluster.command;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * The commands that an engine supports. It is the part of an engine that scenarios and the console
 * need without a cluster, so the engines are listed under this name in {@code META-INF/services}.
 */
public interface CommandSupport {
  List<CommandSupport> ENGINES =
      ServiceLoader.load(CommandSupport.class, CommandSupport.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get)
          .toList();

  static CommandSupport of(EngineKind kind) {
    return ENGINES.stream()
        .filter(engine -> engine.kind() == kind)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("No engine is listed for " + kind));
  }

  EngineKind kind();

  /** Why the engine does not offer the command; empty when it does. */
  Optional<Explanation> refusalReason(Command command);

  /** Why the command is not offered where the nodes run; empty when it is. */
  default Optional<Explanation> refusalReason(Placement placement, Command command) {
    return Optional.empty();
  }

  /** Why its nodes cannot be placed like this; empty when they can. */
  default Optional<Explanation> refusalReason(Placement placement) {
    return Optional.empty();
  }

  /** Why it cannot run on this machine, and what to do; empty when it can. It may block. */
  default Optional<Phrase> unavailableReason() {
    return Optional.empty();
  }

  /**
   * Why its members cannot be upgraded to a second program here, and what is needed; empty when
   * they can. Only the first call may block.
   */
  default Optional<Phrase> upgradeObstacle() {
    return Optional.of(Explanation.NO_SECOND_PROGRAM.of());
  }

  /** Why this machine cannot carry out a command that the engine offers; empty when it can. */
  default Optional<Explanation> unavailableReason(Command command) {
    return Optional.empty();
  }
}
