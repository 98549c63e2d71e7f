package io.lifeboat.console.cli.audit;

import io.lifeboat.cluster.security.AuditCheck;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands {@code audit} and {@code audit verify}. */
@Command(description = "${deployment.audit-about}")
public final class AuditCommands extends BaseCommand {
  private static final int MAX_BYTES = 128 * 1024 * 1024;

  public AuditCommands(CommandContext context) {
    super(context);
  }

  @Override
  protected List<BaseCommand> subcommands() {
    return List.of(new Verify(context));
  }

  @Override
  protected boolean ignores(String option) {
    return true;
  }

  @Override
  protected int run() throws UserErrorException {
    Path folder = UserDirectories.ofCurrentUser().audit();
    try (Stream<Path> files = Files.notExists(folder) ? Stream.empty() : Files.list(folder)) {
      List<Path> logs = files.filter(file -> file.toString().endsWith(".jsonl")).sorted().toList();
      logs.forEach(terminal.out()::println);
      if (logs.isEmpty()) {
        terminal.out().println(messages.get(DeploymentMsg.AUDIT_NONE, folder.toString()));
      }
      return ExitCode.HOLDS;
    } catch (IOException e) {
      throw UserErrorException.unreadable(folder.toString(), e);
    }
  }

  @Command(
      name = "verify",
      description = "${deployment.verify-about}",
      exitCodeList = {
        "0:${deployment.exit-intact}",
        "1:${deployment.exit-broken}",
        "2:${cli.exit-usage}",
        "3:${deployment.exit-not-closed}"
      })
  private static final class Verify extends BaseCommand {
    @Parameters(paramLabel = "FILE", description = "${deployment.parameter-audit}")
    private String fileArgument = "";

    Verify(CommandContext context) {
      super(context);
    }

    @Override
    protected boolean ignores(String option) {
      return true;
    }

    @Override
    protected int run() throws UserErrorException {
      AuditCheck check;
      try {
        check = AuditCheck.of(TextFile.read(PathArgument.of(fileArgument), MAX_BYTES));
      } catch (IOException e) {
        throw UserErrorException.unreadable(fileArgument, e);
      }
      return switch (check.result()) {
        case INTACT -> print(DeploymentMsg.AUDIT_INTACT, fileArgument, check, ExitCode.HOLDS);
        case BROKEN -> print(DeploymentMsg.AUDIT_BROKEN, fileArgument, check, ExitCode.BROKEN);
        case NOT_CLOSED ->
            print(DeploymentMsg.AUDIT_NOT_CLOSED, fileArgument, check, ExitCode.NOT_KNOWN);
        case NOT_AN_AUDIT_LOG ->
            throw new UserErrorException(DeploymentMsg.AUDIT_OTHER_FILE, fileArgument);
      };
    }

    private int print(DeploymentMsg text, String file, AuditCheck check, int exitCode) {
      terminal.out().println(messages.get(text, file, check.line(), check.signer()));
      return exitCode;
    }
  }
}
