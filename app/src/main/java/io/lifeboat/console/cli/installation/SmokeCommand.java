package io.lifeboat.console.cli.installation;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.diagnostics.smoke.SmokeProgress;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.Range;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the console's smoke test and reports each step. */
@Command(
    description = "${cli.smoke-about}",
    exitCodeList = {"0:${cli.exit-smoke-passed}", "3:${cli.exit-smoke-failed}"},
    footer = "${cli.smoke-footer}")
public final class SmokeCommand extends BaseCommand {
  private static final int DEFAULT_LIMIT_S = 120;
  private static final int MAX_LIMIT_S = 3_600;

  @Option(names = "--limit", paramLabel = "SECONDS", description = "${cli.option-smoke-limit}")
  @Range(min = 1, max = MAX_LIMIT_S)
  private int limitS = DEFAULT_LIMIT_S;

  public SmokeCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected List<Text> helpArguments() {
    return List.of(Text.of(CliMsg.OPTION_SMOKE_LIMIT, MAX_LIMIT_S, DEFAULT_LIMIT_S));
  }

  @Override
  protected int run() {
    var smoke = new ConsoleOptions.Smoke(this::printProgress, Duration.ofSeconds(limitS));
    return open(new ConsoleOptions(smoke, ClusterConfig.defaults(anySeed()), language, null));
  }

  private void printProgress(SmokeProgress progress) {
    CliMsg step =
        switch (progress.step()) {
          case FIRST_FRAME -> CliMsg.SMOKE_FIRST_FRAME;
          case FIRST_LEADER -> CliMsg.SMOKE_FIRST_LEADER;
          case LEADER_KILLED -> CliMsg.SMOKE_LEADER_KILLED;
          case NEXT_LEADER -> CliMsg.SMOKE_NEXT_LEADER;
          case CLOSED -> CliMsg.SMOKE_CLOSED;
        };
    String what = messages.get(step);
    if (progress.reached()) {
      terminal
          .out()
          .println(
              messages.get(
                  CliMsg.SMOKE_REACHED,
                  String.valueOf(progress.sinceStartMs()),
                  what,
                  progress.detail()));
    } else {
      terminal.err().println(messages.get(CliMsg.SMOKE_NOT_REACHED, what, progress.detail()));
    }
  }
}
