package io.lifeboat.console.application.check;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.ClusterFields;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.rehearsal.CureStep;
import java.util.ArrayList;
import java.util.List;

/** Finds what would keep a drill from starting or from being passed, whatever is drawn. */
final class DrillCheck {
  private final Drill drill;
  private final Drill.InitialCluster cluster;
  private final FileCheck file;
  private final Diagnostics diagnostics;

  DrillCheck(Drill drill, FileCheck file, Diagnostics diagnostics) {
    this.drill = drill;
    this.cluster = drill.initialCluster();
    this.file = file;
    this.diagnostics = diagnostics;
  }

  void check(List<CureStep> cure) {
    List<Malfunction> malfunctions =
        drill.malfunctions().stream().flatMap(pool -> pool.of().stream()).toList();
    List<Step> steps = new ArrayList<>(drill.preparation());
    malfunctions.forEach(each -> steps.addAll(each.steps()));

    checkPolicy(steps);
    // The option --processes may still supply the processes, and a trainee the certificates.
    StepCheck prepared = new StepCheck(cluster.engine(), Placement.PROCESSES, highestLevel(steps));
    prepared.check(drill.preparation(), CheckMsg.STEP_CANNOT_RUN, diagnostics);
    for (Malfunction malfunction : malfunctions) {
      prepared.copy().check(malfunction.steps(), CheckMsg.STEP_CANNOT_RUN, diagnostics);
      checkKind(malfunction);
      checkRepair(malfunction, cure);
    }
    new StepCheck(cluster.engine(), Placement.PROCESSES, ToleranceLevel.HIGH)
        .check(cure.stream().map(CureStep::step).toList(), CheckMsg.STEP_CANNOT_RUN, diagnostics);
    steps.forEach(this::checkStep);
    drill.tasks().forEach(this::checkTask);
    checkDiagnoses();
  }

  /** High if the drill lets the trainee change the level, or if any of its steps sets that. */
  private ToleranceLevel highestLevel(List<Step> steps) {
    boolean maySecure =
        drill.actions().stream()
                .anyMatch(each -> each.command().equals(CommandKind.SET_TOLERANCE.word()))
            || steps.stream()
                .flatMap(step -> step.action().sampleCommand().stream())
                .anyMatch(new SwitchCommand.SetTolerance(ToleranceLevel.HIGH)::equals);
    return maySecure ? ToleranceLevel.HIGH : cluster.tolerance();
  }

  /** A low level that the file states is meant, because the trainee may raise it. */
  private void checkPolicy(List<Step> steps) {
    String policy = cluster.policy();
    if (policy == null) {
      return;
    }
    if (BuiltInPolicies.find(policy).isEmpty()) {
      Text text = Text.of(CheckMsg.POLICY_NOT_SHIPPED, policy);
      diagnostics.add(new Diagnostic(file.positionOf(ClusterFields.POLICY), true, text));
    } else if (!file.has(ClusterFields.TOLERANCE)
        && !StepCheck.everDegrades(cluster.tolerance(), steps)) {
      file.warnOfIgnoredPolicy(cluster.tolerance(), diagnostics);
    }
  }

  private void checkStep(Step step) {
    if (step.notOfferedBy(cluster.engine(), cluster.hosting().placement()).isPresent()) {
      diagnostics.warning(step, Text.of(CheckMsg.NEEDS_PROCESSES, step.word()));
    } else if (step.action() instanceof StepAction.Revert) {
      diagnostics.warning(step, Text.of(CheckMsg.REVERT_IN_DRILL));
    }
  }

  private void checkKind(Malfunction malfunction) {
    List<Command> commands =
        malfunction.steps().stream()
            .flatMap(step -> step.action().sampleCommand().stream())
            .toList();
    if (commands.stream().noneMatch(malfunction::isNamedAfter)) {
      commands.stream()
          .flatMap(command -> MalfunctionKind.of(command, null).stream())
          .findFirst()
          .map(caused -> Text.of(CheckMsg.OTHER_KIND, malfunction.kind().word(), caused.word()))
          .ifPresent(text -> diagnostics.warning(malfunction, text));
    }
  }

  /** A trainee has no command that mends a link. */
  private void checkRepair(Malfunction malfunction, List<CureStep> cure) {
    boolean stays =
        malfunction.kind().family() == MalfunctionKind.Family.NETWORK
            && malfunction.repairedAfterMs() == 0
            && malfunction.steps().stream()
                .flatMap(step -> step.action().sampleCommand().stream())
                .allMatch(each -> each instanceof NemesisCommand.Inject it && it.durationMs() == 0);
    boolean mustEnd =
        drill.goals() != null
            || drill.tasks().stream()
                .map(DrillTask::standard)
                .anyMatch(
                    it -> it instanceof Standard.Margin || it instanceof Standard.NothingBroken);
    if (stays && mustEnd && cure.isEmpty() && drill.actions().isEmpty()) {
      diagnostics.warning(malfunction, Text.of(CheckMsg.NEVER_REPAIRED));
    }
  }

  /** One answer would decide all tasks that ask for every malfunction. */
  private void checkDiagnoses() {
    List<DrillTask> askingForAll =
        drill.tasks().stream()
            .filter(task -> task.standard().equals(new Standard.Diagnose(null)))
            .toList();
    if (askingForAll.size() > 1 && drill.malfunctions().size() > 1) {
      askingForAll.forEach(task -> diagnostics.warning(task, Text.of(CheckMsg.DIAGNOSES_ALL)));
    }
  }

  private void checkTask(DrillTask task) {
    Standard standard = task.standard();
    boolean needsExternalStore =
        standard instanceof Standard.KeyHas
            || standard instanceof Standard.KeyNames
            || standard instanceof Standard.HasSpace
            || standard instanceof Standard.Healthy
            || (standard instanceof Standard.Changed asks && asks.change().needsExternalEngine());
    if (needsExternalStore && !cluster.engine().isExternal()) {
      diagnostics.warning(task, Text.of(CheckMsg.STANDARD_NEEDS_ENGINE, cluster.engine().word()));
    }
  }
}
