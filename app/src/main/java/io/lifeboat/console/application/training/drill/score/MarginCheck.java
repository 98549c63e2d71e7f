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
import java.util.stream.Stream;

/** Checks how many more failures the cluster tolerates. */
final class MarginCheck {
  private MarginCheck() {}

  static Finding of(DrillProgress progress, ConsoleState state) {
    Finding unsafeStep = progress.change().unsafeStep();
    if (unsafeStep != null) {
      return unsafeStep;
    }
    // Until it has an outcome, the cluster may still refuse it.
    return progress.response().actions().stream()
        .filter(each -> each.spendsMargin() && each.worth() == TraineeAction.Rating.UNNECESSARY)
        .filter(each -> each.outcome() != null || progress.end() != null)
        .findFirst()
        .map(
            action ->
                Finding.failed(ChecklistMsg.MARGIN_SPENT, action.quoted())
                    .causedBy(List.of(action)))
        .orElseGet(() -> ofPresent(progress, state));
  }

  static Finding ofPresent(DrillProgress progress, ConsoleState state) {
    ServiceState service = state.service();
    if (!service.marginKnown()) {
      return Finding.notChecked(ChecklistMsg.MARGIN_NOT_KNOWN);
    }
    int wanted = progress.left().wantedMargin();
    if (service.margin() >= wanted) {
      List<NodeId> behind = progress.drill().goals() == null ? List.of() : findLagging(state);
      return service.margin() - behind.size() >= wanted
          ? Finding.met(ChecklistMsg.MEMBERS_WORKING, service.available(), service.voters())
          : Finding.open(ChecklistMsg.MEMBERS_BEHIND, behind).askedIf(progress.asksForRecovery());
    }
    return describeShortfall(service, wanted)
        .causedBy(findTakers(progress, state))
        .askedIf(progress.asksForRecovery() || service.margin() < progress.left().struckMargin());
  }

  private static Finding describeShortfall(ServiceState service, int wanted) {
    if (service.available() < service.voters()) {
      return Finding.open(ChecklistMsg.MEMBERS_MISSING, service.available(), service.voters());
    }
    return service.voters() <= 2 * wanted
        ? Finding.open(ChecklistMsg.MEMBERS_TOO_FEW, service.voters(), 2 * wanted + 1)
        : Finding.open(ChecklistMsg.MEMBERS_UNLINKED);
  }

  /** The needless actions whose nodes are still missing. */
  private static List<TraineeAction> findTakers(DrillProgress progress, ConsoleState state) {
    Set<NodeId> working = state.topology().workingGroup(state.service().leader());
    return progress.response().actions().stream()
        .filter(
            each ->
                each.worth() == TraineeAction.Rating.UNNECESSARY
                    && !working.containsAll(CommandNames.targets(each.command())))
        .toList();
  }

  /** A voter that does not catch up cannot help to commit a write. */
  private static List<NodeId> findLagging(ConsoleState state) {
    return Stream.concat(state.alarms().active().stream(), state.alarms().shelved().stream())
        .filter(line -> line.key().kind() == AlarmKind.REPLICA_LAGGING)
        .filter(line -> line.raises() > 0 && line.clearedMicros() == null && !line.clearing())
        .flatMap(line -> line.key().subject().nodes().stream())
        .filter(node -> state.topology().workingGroup(state.service().leader()).contains(node))
        .sorted()
        .toList();
  }
}
