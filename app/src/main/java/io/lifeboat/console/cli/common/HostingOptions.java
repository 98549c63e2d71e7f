package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.HostsFile;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads {@code --processes} and {@code --hosts}. */
public final class HostingOptions {
  @Option(names = "--processes", arity = "0", description = "${deployment.option-processes}")
  private boolean processes;

  @Option(names = "--hosts", paramLabel = "FILE", description = "${deployment.option-hosts}")
  private @Nullable String hostsArgument;

  public Hosting orElse(Hosting byDefault) throws UserErrorException, BadScenarioException {
    if (hostsArgument == null) {
      return processes ? Hosting.PROCESSES : byDefault;
    }
    try {
      return HostsFile.load(
          PathArgument.find(hostsArgument, List.of(".json"))
              .orElse(PathArgument.of(hostsArgument)));
    } catch (IOException e) {
      throw UserErrorException.unreadable(hostsArgument, e);
    }
  }
}
