package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.training.drill.file.CommandNames;
import io.lifeboat.console.application.training.drill.score.Checklist.Finding;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.Set;

/** Checks how many more failures the cluster tolerates. */
final class MarginCheck {
  private MarginCheck() {}

  static Finding of(DrillProgress progress, ConsoleState state) {
    Finding unsafeStep = progress.change().unsafeStep();
    if (unsafeStep != null) {
      return unsafeStep;
    }
    List<NodeId> atOnce = progress.response().missteps().defragmentedAtOnce().stream().toList();
    if (!atOnce.isEmpty()) {
      return Finding.failed(ChecklistMsg.DEFRAGMENTED_AT_ONCE, atOnce);
    }
    // Until it has an outcome, the cluster may still refuse it.
    return progress.response().actions().stream()
        .filter(each -> each.spendsMargin() && each.isUnnecessary())
        .filter(each -> each.outcome() != null || progress.end() != null)
        .findFirst()
        .map(action ->
            Finding.failed(ChecklistMsg.MARGIN_SPENT, action.quoted()).causedBy(List.of(action)))
        .orElseGet(() -> ofCurrentState(progress, state));
  }

  static Finding ofCurrentState(DrillProgress progress, ConsoleState state) {
    ServiceState service = state.service();
    if (!service.marginKnown()) {
      return Finding.notChecked(ChecklistMsg.MARGIN_NOT_KNOWN);
    }
    int requiredMargin = progress.left().wantedMargin();
    if (service.margin() >= requiredMargin) {
      List<NodeId> lagging =
          progress.drill().goals() == null ? List.of() : findLaggingVoters(state);
      return service.margin() - lagging.size() >= requiredMargin
          ? Finding.met(ChecklistMsg.MEMBERS_WORKING, service.available(), service.voters())
          : Finding.open(ChecklistMsg.MEMBERS_BEHIND, lagging)
              .requiredIf(progress.asksForRecovery());
    }
    int marginAfterFaults = progress.left().struckMargin();
    return describeShortfall(state, requiredMargin)
        .causedBy(findActionsThatTookNodesOut(progress, state))
        .requiredIf(progress.asksForRecovery() || service.margin() < marginAfterFaults);
  }

  private static Finding describeShortfall(ConsoleState state, int requiredMargin) {
    ServiceState service = state.service();
    if (service.available() < service.voters()) {
      return Finding.open(ChecklistMsg.MEMBERS_MISSING, service.available(), service.voters());
    }
    if (service.voters() > 2 * requiredMargin) {
      return Finding.open(ChecklistMsg.MEMBERS_UNLINKED);
    }
    List<NodeId> learners = state.members().learners().stream().sorted().toList();
    return learners.isEmpty()
        ? Finding.open(ChecklistMsg.MEMBERS_TOO_FEW, service.voters(), 2 * requiredMargin + 1)
        : Finding.open(ChecklistMsg.MEMBERS_NOT_PROMOTED, learners);
  }

  /** The unnecessary actions whose nodes are still missing. */
  private static List<TraineeAction> findActionsThatTookNodesOut(
      DrillProgress progress, ConsoleState state) {
    Set<NodeId> working = state.topology().workingGroup(state.service().leader());
    return progress.response().actions().stream()
        .filter(each ->
            each.isUnnecessary() && !working.containsAll(CommandNames.targets(each.command())))
        .toList();
  }

  /** A voter that does not catch up cannot help to commit a write. */
  private static List<NodeId> findLaggingVoters(ConsoleState state) {
    return state
        .alarms()
        .standing()
        .filter(line -> line.key().kind() == AlarmKind.REPLICA_LAGGING && !line.clearing())
        .flatMap(line -> line.key().subject().nodes().stream())
        .filter(node -> state.topology().workingGroup(state.service().leader()).contains(node))
        .sorted()
        .toList();
  }
}
