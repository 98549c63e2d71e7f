package io.lifeboat.console.cli.drill;

import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import picocli.CommandLine.Command;

/** Lists the built-in drills by chapter. */
@Command(description = "${cli.drills-about}")
public final class DrillsCommand extends BaseCommand {
  private static final double MS_PER_SECOND = 1_000;

  public DrillsCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    for (BuiltInDrills.Chapter chapter : BuiltInDrills.Chapter.values()) {
      terminal.out().println(messages.format(chapter.heading()));
      chapter.drills().forEach(this::print);
      terminal.out().println();
    }
    terminal.out().println(messages.get(CliMsg.DRILLS_HINT, BuiltInDrills.NAMES.getFirst()));
    return ExitCode.HOLDS;
  }

  private void print(String name) {
    Drill drill = BuiltInDrills.load(name);
    String line =
        messages.get(
            CliMsg.DRILL_LINE,
            drill.grade().label(),
            drill.initialCluster().nodes(),
            drill.limits().timeMs() / MS_PER_SECOND / 60);
    terminal
        .out()
        .println(name + " · " + drill.title().in(messages.language()) + " (" + line + ")");
    terminal.out().println("    " + drill.story().in(messages.language()));
    DrillCluster.missingProgram(drill)
        .ifPresent(need -> terminal.out().println("    " + messages.format(need)));
  }
}
