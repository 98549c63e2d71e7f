package io.lifeboat.console.cli.storage;

import io.lifeboat.cluster.datadir.DataDirectory;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.security.IdentityFiles;
import io.lifeboat.console.application.text.SurroundingsMsg;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code renew-certificates}. */
@Command(description = "${surroundings.renew-about}")
public final class RenewCommand extends BaseCommand {
  @Parameters(paramLabel = "DIR", description = "${surroundings.parameter-data}")
  private String asked = "";

  public RenewCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected boolean ignores(String option) {
    return true;
  }

  @Override
  protected int run() throws UserErrorException {
    Path root = PathArgument.of(asked);
    try {
      if (DataDirectory.isInUse(root)) {
        throw new UserErrorException(SurroundingsMsg.RENEW_IN_USE, asked);
      }
      List<NodeId> owners = IdentityFiles.in(root).renewAll(Instant.now());
      if (owners.isEmpty()) {
        throw new UserErrorException(SurroundingsMsg.RENEW_NONE, asked);
      }
      terminal.out().println(messages.get(SurroundingsMsg.RENEWED, owners));
      return ExitCode.HOLDS;
    } catch (IOException e) {
      throw UserErrorException.ofFile(SurroundingsMsg.RENEW_FAILED, asked, e);
    }
  }
}
