package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.storage.datadir.StoredCluster;
import io.lifeboat.console.application.text.DeploymentMsg;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The option {@code --data}, and what the directory says about its cluster. That takes the place of
 * defaults, and an option that contradicts it is refused.
 *
 * @param directory null without the option
 * @param stored null if no cluster has used the directory
 */
public record DataOption(@Nullable Path directory, @Nullable StoredCluster stored) {

  public static DataOption of(@Nullable String requested, Hosting hosting)
      throws UserErrorException {
    if (requested == null) {
      return new DataOption(null, null);
    }
    Path path = PathArgument.of(requested);
    if (Files.exists(path) && !Files.isDirectory(path)) {
      throw new UserErrorException(CliMsg.MISTAKE_DATA_NOT_A_DIRECTORY, requested);
    }
    if (hosting.placement() == Placement.HOSTS) {
      throw new UserErrorException(DeploymentMsg.HOSTS_KEEP_NO_DATA);
    }
    try {
      return new DataOption(path, StoredCluster.read(path).orElse(null));
    } catch (IOException e) {
      throw UserErrorException.unreadable(requested, e);
    }
  }

  /**
   * The number of nodes.
   *
   * @param explicit whether the user asked for this number
   */
  public int nodes(int wanted, boolean explicit) throws UserErrorException {
    if (stored != null && explicit && stored.nodes() != wanted) {
      throw new UserErrorException(
          CliMsg.MISTAKE_DATA_NODES, String.valueOf(directory), stored.nodes(), wanted);
    }
    return stored == null ? wanted : stored.nodes();
  }

  /**
   * The engine.
   *
   * @param explicit whether the user asked for this one
   */
  public EngineKind engine(EngineKind wanted, boolean explicit) throws UserErrorException {
    if (stored != null && explicit && stored.engine() != wanted) {
      throw new UserErrorException(
          CliMsg.MISTAKE_DATA_ALGORITHM,
          String.valueOf(directory),
          stored.engine().title(),
          wanted.title());
    }
    return stored == null ? wanted : stored.engine();
  }

  public ToleranceLevel toleranceOr(ToleranceLevel byDefault) {
    return stored == null ? byDefault : stored.tolerance();
  }

  public SystemDescription system() {
    return stored == null ? SystemDescription.NONE : stored.system();
  }
}
