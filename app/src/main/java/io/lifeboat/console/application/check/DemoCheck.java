package io.lifeboat.console.application.check;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.Target;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what would fail on the stage, or wait there in vain. */
final class DemoCheck {
  /** The conditions that a healthy cluster does not meet by itself. */
  private static final Set<Demo.Condition> NEED_A_CAUSE =
      EnumSet.of(
          Demo.Condition.LEADER_LOST,
          Demo.Condition.NEW_LEADER,
          Demo.Condition.SERVICE_DOWN,
          Demo.Condition.DIFFERENT,
          Demo.Condition.CONGESTED,
          Demo.Condition.DEGRADED);

  private static final Set<String> TAKING = Set.of("kill", "stop", "freeze", "isolate");

  private DemoCheck() {}

  static void check(Demo demo, Diagnostics diagnostics) {
    ClusterConfig cluster = demo.cluster().apply(0);
    StepCheck onNewCluster =
        new StepCheck(cluster.engine(), cluster.hosting().placement(), cluster.tolerance());
    StepCheck steps = onNewCluster.copy();
    boolean isUntouched = true;
    for (Demo.Part part : demo.parts()) {
      Demo.Chapter chapter = part.chapter();
      if (chapter != null && chapter.setup() != null) {
        onNewCluster.copy().check(chapter.setup(), CheckMsg.STEP_NOT_ON_STAGE, diagnostics);
      }
      steps.check(part.steps(), CheckMsg.STEP_NOT_ON_STAGE, diagnostics);
      isUntouched &= part.steps().isEmpty() && diagnostics.isValid(part);
      findDoubt(part, isUntouched).ifPresent(text -> diagnostics.warning(part, text));
    }
  }

  /**
   * @param isUntouched whether no step has run up to the end of this part
   */
  private static Optional<Text> findDoubt(Demo.Part part, boolean isUntouched) {
    boolean awaitsElection = part.until() == Demo.Condition.NEW_LEADER;
    if ((isUntouched && NEED_A_CAUSE.contains(part.until()))
        || (awaitsElection && onlyTakesAFollower(part.steps()))) {
      return Optional.of(Text.of(CheckMsg.WAITS_IN_VAIN, EnumNames.kebabCase(part.until())));
    } else if (isUntouched && part.again() != null) {
      return Optional.of(Text.of(CheckMsg.NOTHING_TO_REPLAY));
    } else if (awaitsElection && part.says(Demo.LEADER)) {
      return Optional.of(Text.of(CheckMsg.LEADER_CHANGES, Demo.LEADER, Demo.LOST));
    }
    return Stream.of(Demo.LOST, Demo.DAMAGED)
        .filter(placeholder -> isUntouched && part.says(placeholder))
        .findFirst()
        .map(placeholder -> Text.of(CheckMsg.NO_VALUE_YET, placeholder));
  }

  private static boolean onlyTakesAFollower(List<Step> steps) {
    return steps.size() == 1
        && steps.getFirst().action() instanceof StepAction.OnNodes on
        && TAKING.contains(on.kind().word())
        && on.target().selectors().equals(List.of(Target.ByRole.FOLLOWER));
  }
}
