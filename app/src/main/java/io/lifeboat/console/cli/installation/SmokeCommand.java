package io.lifeboat.console.cli.installation;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.diagnostics.smoke.SmokeProgress;
import io.lifeboat.console.application.diagnostics.smoke.SmokeStep;
import io.lifeboat.console.application.text.KeysByName;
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
  private static final KeysByName<SmokeStep> STEPS =
      KeysByName.of(SmokeStep.class, CliMsg.class, "smoke-*");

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
    String what = messages.get(STEPS.key(progress.step()));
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
