package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.scenario.BuiltInScenarios;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import picocli.CommandLine.Command;

/** Lists the built-in scenarios. */
@Command(description = "${cli.scenarios-about}")
public final class ScenariosCommand extends BaseCommand {
  private static final double MS_PER_SECOND = 1_000;

  public ScenariosCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    for (String name : BuiltInScenarios.NAMES) {
      Scenario scenario = BuiltInScenarios.load(name);
      String line =
          messages.get(
              CliMsg.SCENARIO_LINE, scenario.nodes(), scenario.durationMs() / MS_PER_SECOND);
      terminal.out().println(name + BuiltInScenarios.SUFFIX + " (" + line + ")");
      terminal.out().println("    " + describe(scenario, messages));
    }
    terminal.out().println();
    terminal
        .out()
        .println(
            messages.get(
                CliMsg.SCENARIOS_HINT,
                BuiltInScenarios.NAMES.getFirst() + BuiltInScenarios.SUFFIX));
    return ExitCode.HOLDS;
  }

  /** The scenario's description, if any. */
  static String describe(Scenario scenario, Messages messages) {
    String sentence = scenario.description(messages.locale().getLanguage());
    return sentence == null ? "" : PlainLine.of(sentence);
  }
}
