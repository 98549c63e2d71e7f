package io.lifeboat.console.application.check;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import java.util.EnumSet;
import java.util.Set;

/** Finds what would fail on the stage, or wait there in vain. */
final class DemoCheck {
  /** The conditions that a healthy cluster does not meet by itself. */
  private static final Set<Demo.Condition> NEED_A_CAUSE =
      EnumSet.of(
          Demo.Condition.LEADER_LOST,
          Demo.Condition.NEW_LEADER,
          Demo.Condition.SERVICE_DOWN,
          Demo.Condition.DIFFERENT,
          Demo.Condition.DEGRADED);

  private DemoCheck() {}

  static void check(Demo demo, Diagnostics diagnostics) {
    ClusterConfig cluster = demo.cluster().apply(0);
    StepCheck steps =
        new StepCheck(cluster.engine(), cluster.hosting().placement(), cluster.tolerance());
    boolean isUntouched = true;
    for (Demo.Part part : demo.parts()) {
      steps.check(part.steps(), CheckMsg.STEP_NOT_ON_STAGE, diagnostics);
      isUntouched &= part.steps().isEmpty() && diagnostics.isValid(part);
      if (isUntouched && NEED_A_CAUSE.contains(part.until())) {
        diagnostics.warning(
            part, Text.of(CheckMsg.WAITS_IN_VAIN, EnumNames.kebabCase(part.until())));
      } else if (isUntouched && part.again() != null) {
        diagnostics.warning(part, Text.of(CheckMsg.NOTHING_TO_REPLAY));
      }
    }
  }
}
