package io.lifeboat.console;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.terminal.TerminalSocket;
import io.lifeboat.console.cli.LifeboatCommand;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.installation.LogProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The training run for the start cache of {@code launcher/client.sh}. It sends commands that change
 * nothing to a stub, so that the cache has their classes without a cluster having to start.
 */
final class ClientTraining {
  private static final List<String> COMMANDS =
      List.of(
          "get key", "do --dry-run kill n1", "env --plain", "member stop x", "status --lang zh");

  private ClientTraining() {}

  public static void main(String[] arguments) throws IOException {
    LogProvider.install();
    Path data = UserDirectories.ofCurrentUser().data();
    for (EngineKind engine : EngineKind.values()) {
      try (var _ = TerminalSocket.stub(data, engine)) {
        COMMANDS.forEach(line -> LifeboatCommand.execute(line.split(" "), _ -> ExitCode.USAGE));
      }
    }
    try (var _ = TerminalSocket.stub(data, EngineKind.ATOMIX)) {
      // Adds the classes of the entry point, and exits.
      Launcher.main(new String[] {"status"});
    }
  }
}
