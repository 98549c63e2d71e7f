package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.Phrases;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Reads {@code --engine}, {@code --algorithm}, {@code --etcd} and {@code --new-etcd}. */
public final class EngineOptions {
  @Option(names = "--engine", paramLabel = "NAME", description = "${cli.option-engine}")
  private @Nullable EngineKind engine;

  @Option(names = "--algorithm", paramLabel = "NAME", description = "${cli.option-algorithm}")
  private @Nullable Algorithm algorithm;

  @Mixin private final Programs programs = new Programs();

  /** Reads the paths of external engines, which apply to all clusters of this process. */
  public static final class Programs {
    @Option(names = "--etcd", paramLabel = "PATH", description = "${etcd.option-etcd}")
    private @Nullable String path;

    @Option(names = "--new-etcd", paramLabel = "PATH", description = "${etcd.option-new-etcd}")
    private @Nullable String newPath;

    public void apply() throws UserErrorException {
      if (path != null) {
        System.setProperty(EngineKind.ETCD_PATH, PathArgument.of(path).toString());
      }
      if (newPath != null) {
        System.setProperty(EngineKind.NEW_ETCD_PATH, PathArgument.of(newPath).toString());
      }
    }
  }

  /** The engine that the user has asked for, or null. */
  public @Nullable EngineKind asked() throws UserErrorException {
    programs.apply();
    if (engine != null && algorithm != null && engine.algorithm() != algorithm) {
      throw new UserErrorException(
          DeploymentMsg.PLAIN,
          Phrases.toText(FileError.ENGINE_RUNS.of(engine.word(), engine.algorithm().word())));
    }
    return engine != null || algorithm == null ? engine : EngineKind.of(algorithm);
  }

  /** Refuses a cluster that cannot be started on this machine. */
  public static ClusterConfig requireAvailable(ClusterConfig config) throws UserErrorException {
    Optional<Phrase> reason =
        NotOffered.cluster(config.engine(), config.tolerance(), config.hosting().placement());
    if (reason.isPresent()) {
      throw new UserErrorException(DeploymentMsg.PLAIN, Phrases.toText(reason.get()));
    }
    return config;
  }
}
