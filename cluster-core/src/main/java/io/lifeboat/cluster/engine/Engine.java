package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import java.util.Collection;
import java.util.Optional;

/**
 * A consensus engine. Each one is a package below this one, which nothing else imports, and a line
 * in {@code META-INF/services}.
 */
public sealed interface Engine extends CommandSupport permits EmbeddedEngine, ExternalEngine {
  /** An optional ability of an engine's nodes. */
  enum Capability {
    /**
     * They are {@link ReconfigurableNodeProcess}s. A node is rebuilt by removing it and adding it
     * again.
     */
    MEMBERSHIP,
    /** They are {@link JournaledNodeProcess}s. Single records can be inspected and repaired. */
    JOURNAL,
    /**
     * They are {@link StateCopyingNodeProcess}s. A node is rebuilt from a copy of another node's
     * state.
     */
    STATE_COPY
  }

  static Engine of(EngineKind kind) {
    return (Engine) CommandSupport.of(kind);
  }

  /** The engine whose nodes wrote the files with these paths; the first one if none claims them. */
  static Engine thatWrote(Collection<String> files) {
    return ENGINES.stream()
        .map(Engine.class::cast)
        .filter(engine -> files.stream().anyMatch(engine.files()::isOwnFile))
        .findFirst()
        .orElse((Engine) ENGINES.getFirst());
  }

  @Override
  default Optional<Explanation> refusalReason(Placement placement, Command command) {
    return switch (command) {
      case OperatorCommand.ScrubNode _,
          OperatorCommand.InspectRecords _,
          OperatorCommand.RepairRecords _,
          OperatorCommand.RecoverQuorum _ ->
          Optional.of(Explanation.FILES_ELSEWHERE).filter(_ -> placement == Placement.HOSTS);
      default -> Faults.findMissing(command, needed -> needed.lackedBy(placement));
    };
  }

  boolean has(Capability capability);

  EngineFiles files();

  /** The largest key and value of one write together, in bytes. */
  default int maxWriteBytes(ClusterConfig config) {
    return Integer.MAX_VALUE;
  }

  /** What a cluster of this engine accepts from its users. */
  default KeyLimits limits(ClusterConfig config) {
    return new KeyLimits(maxWriteBytes(config));
  }

  /** The number of election rounds that a term stands for. */
  default long roundOf(long term) {
    return term;
  }
}
