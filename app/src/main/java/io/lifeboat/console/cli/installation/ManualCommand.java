package io.lifeboat.console.cli.installation;

import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import picocli.CommandLine.Command;

/** Used by the package build. Users have {@code --help}. */
@Command(description = "${cli.manual-about}", hidden = true)
public final class ManualCommand extends BaseCommand {
  public ManualCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    terminal.out().print(new ManualPage(messages).render(spec.root()));
    terminal.out().flush();
    return ExitCode.HOLDS;
  }
}
