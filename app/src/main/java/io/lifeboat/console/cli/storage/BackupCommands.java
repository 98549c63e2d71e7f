package io.lifeboat.console.cli.storage;

import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.CommandGroup;
import java.util.List;
import picocli.CommandLine.Command;

/** Defines {@code backup} and its subcommands. */
@Command(description = "${cli.backup-about}")
public final class BackupCommands extends CommandGroup {
  public BackupCommands(CommandContext context) {
    super(context);
  }

  @Override
  protected List<BaseCommand> subcommands() {
    return List.of(new Listing(context), new Verify(context));
  }

  @Command(name = "list", description = "${cli.backup-list-about}")
  private static final class Listing extends BackupCommand {
    Listing(CommandContext context) {
      super(context, false);
    }
  }

  @Command(name = "verify", description = "${cli.backup-verify-about}")
  private static final class Verify extends BackupCommand {
    Verify(CommandContext context) {
      super(context, true);
    }
  }
}
