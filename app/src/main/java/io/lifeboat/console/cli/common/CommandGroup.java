package io.lifeboat.console.cli.common;

/** A command that has no action itself, and lists its subcommands if none is given. */
public abstract class CommandGroup extends BaseCommand {
  protected CommandGroup(CommandContext context) {
    super(context);
  }

  @Override
  protected boolean ignores(String option) {
    return true;
  }

  @Override
  protected int run() {
    return usage();
  }
}
