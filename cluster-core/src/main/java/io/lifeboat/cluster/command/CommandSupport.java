package io.lifeboat.cluster.command;

import io.lifeboat.cluster.model.Algorithm;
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

  /** The first listed engine that runs this algorithm. */
  static CommandSupport of(Algorithm algorithm) {
    return ENGINES.stream()
        .filter(engine -> engine.algorithm() == algorithm)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("No engine is listed for " + algorithm));
  }

  Algorithm algorithm();

  /** Why the engine does not offer the command; empty when it does. */
  Optional<Explanation> refusalReason(Command command);
}
