package io.lifeboat.console.cli.storage;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.security.IdentityFiles;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.console.application.text.DeploymentMsg;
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
@Command(description = "${deployment.renew-about}")
public final class RenewCommand extends BaseCommand {
  @Parameters(paramLabel = "DIR", description = "${deployment.parameter-data}")
  private String directoryArgument = "";

  public RenewCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected boolean ignores(String option) {
    return true;
  }

  @Override
  protected int run() throws UserErrorException {
    Path root = PathArgument.of(directoryArgument);
    try {
      if (DataDirectory.isInUse(root)) {
        throw new UserErrorException(DeploymentMsg.RENEW_IN_USE, directoryArgument);
      }
      List<NodeId> owners = IdentityFiles.in(root).renewAll(Instant.now());
      if (owners.isEmpty()) {
        throw new UserErrorException(DeploymentMsg.RENEW_NONE, directoryArgument);
      }
      terminal.out().println(messages.get(DeploymentMsg.RENEWED, owners));
      return ExitCode.HOLDS;
    } catch (IOException e) {
      throw UserErrorException.ofFile(DeploymentMsg.RENEW_FAILED, directoryArgument, e);
    }
  }
}
