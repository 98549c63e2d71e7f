package io.lifeboat.console.application.check;

import io.lifeboat.cluster.scenario.Check;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioFormat;
import io.lifeboat.console.application.command.ScenarioCompatibility;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.Text;

/** Finds what a scenario's cluster would refuse, and what would have no effect. */
final class ScenarioCheck {
  private ScenarioCheck() {}

  static void check(Scenario scenario, FileCheck file, Diagnostics diagnostics) {
    new StepCheck(scenario.engine(), scenario.hosting().placement(), scenario.tolerance())
        .check(scenario.steps(), CheckMsg.STEP_CANNOT_RUN, diagnostics);
    boolean degrades = StepCheck.everDegrades(scenario.tolerance(), scenario.steps());
    if (scenario.policy() != null && !degrades && file.drill().isEmpty()) {
      file.warnOfIgnoredPolicy(scenario.tolerance(), diagnostics);
    }
    for (Check check : scenario.checks()) {
      ScenarioCompatibility.findUnknownAlarm(ScenarioFormat.alarmsOf(check))
          .ifPresent(problem -> diagnostics.error(check, problem));
      if (check instanceof Check.LeaderlessReads && !degrades) {
        diagnostics.warning(check, Text.of(CheckMsg.CHECK_NEEDS_POLICY, check.name()));
      }
    }
  }
}
