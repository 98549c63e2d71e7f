package io.lifeboat.console.cli.lab;

import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.CommandGroup;
import java.util.List;
import picocli.CommandLine.Command;

/** Defines {@code lab}. */
@Command(description = "${cli.lab-about}")
public final class LabCommands extends CommandGroup {
  public LabCommands(CommandContext context) {
    super(context);
  }

  @Override
  protected List<BaseCommand> subcommands() {
    return List.of(new LabCommand(context));
  }
}
