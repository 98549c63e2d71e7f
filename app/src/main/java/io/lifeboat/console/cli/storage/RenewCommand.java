package io.lifeboat.console.cli.storage;

import io.lifeboat.cluster.datadir.DataDirectory;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.security.IdentityFiles;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.SurroundingsMsg;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.GivenPath;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.Mistakes;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserMistakeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** The command {@code renew-certificates}. */
public record RenewCommand(Grammar grammar, Terminal terminal, Messages messages) {
  public CommandSpec command() {
    CommandSpec command =
        grammar.command(
            "renew-certificates",
            SurroundingsMsg.RENEW_ABOUT,
            parsed -> renew(parsed.matchedPositionalValue(0, "")));
    grammar.parameter(command, "DIR", SurroundingsMsg.PARAMETER_DATA);
    grammar.common(command);
    return command;
  }

  private int renew(String asked) throws UserMistakeException {
    Path root = GivenPath.of(asked);
    try {
      if (DataDirectory.isInUse(root)) {
        throw new UserMistakeException(SurroundingsMsg.RENEW_IN_USE, asked);
      }
      List<NodeId> owners = IdentityFiles.in(root).renewAll(Instant.now());
      if (owners.isEmpty()) {
        throw new UserMistakeException(SurroundingsMsg.RENEW_NONE, asked);
      }
      terminal.out().println(messages.get(SurroundingsMsg.RENEWED, owners));
      return ExitCode.HOLDS;
    } catch (IOException e) {
      UserMistakeException mistake =
          new UserMistakeException(SurroundingsMsg.RENEW_FAILED, asked, Mistakes.reason(e));
      mistake.initCause(e);
      throw mistake;
    }
  }
}
