package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.policy.PolicyCheckCommand;
import io.lifeboat.console.cli.policy.PolicyCheckTable;
import io.lifeboat.console.cli.policy.ToleranceOptions;
import java.util.List;

/** Validates a scenario and the policy it names, without starting anything. */
final class ScenarioCheck {
  private final Terminal terminal;
  private final Messages messages;

  ScenarioCheck(Terminal terminal, Messages messages) {
    this.terminal = terminal;
    this.messages = messages;
  }

  int run(String asked, Scenario scenario) throws UserErrorException {
    PolicySource policy = ToleranceOptions.config(scenario, 1).policy();
    List<PolicyFault> faults = policy == null ? List.of() : PolicyCheckCommand.faults(policy);
    if (policy != null && !faults.isEmpty()) {
      PolicyCheckTable table = new PolicyCheckTable(terminal.err(), messages);
      faults.forEach(fault -> table.print(policy.fileName(), fault));
      return ExitCode.USAGE;
    }
    terminal
        .out()
        .println(
            messages.get(
                CliMsg.SCENARIO_SOUND,
                asked,
                scenario.name(),
                scenario.steps().size(),
                scenario.checks().size()));
    return ExitCode.HOLDS;
  }
}
