package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.Checklist.Finding;
import io.lifeboat.console.application.training.drill.DrillReducer.DrillProgress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Checks that what was stored and acknowledged is still there, on every member. */
final class DataCheck {
  /** A check expires by age. If a hidden fault ended it, the list would announce that fault. */
  private static final long VALID_MICROS = 30_000_000;

  private DataCheck() {}

  static Finding of(DrillProgress course) {
    return findLoss(course)
        .or(() -> findDamage(course, course.copies().damaged(), course.values().wrongKeys()))
        .orElseGet(
            () ->
                Finding.met(
                    course.drill().acceptsLoss()
                        ? ChecklistMsg.WHOLE_BUT_LOSS
                        : ChecklistMsg.WHOLE));
  }

  static Finding seenBy(ConsoleState trainee, DrillProgress course) {
    List<NodeId> damaged =
        trainee.members().all().stream().filter(trainee.detection()::isDamaged).sorted().toList();
    List<String> wrong =
        course.values().wrongKeys().stream()
            .filter(
                key ->
                    wasSpoiledByTrainee(key, course)
                        || wasRead(key, course.values().changedMicros(), course))
            .toList();
    return findLoss(course)
        .or(() -> findDamage(course, damaged, wrong))
        .orElseGet(() -> describeChecks(trainee, course));
  }

  /** What was destroyed, or else that data was at risk. */
  static Text describeHarm(DrillProgress course) {
    Text loss = course.values().loss();
    return loss == null ? Text.of(DrillMsg.FAILED_DATA_AT_RISK) : loss;
  }

  private static Optional<Finding> findLoss(DrillProgress course) {
    if (course.riskMicros() != null) {
      return Optional.of(new Finding(Checklist.State.FAILED, describeHarm(course)));
    }
    if (hasWrongRead(course)) {
      return Optional.of(Finding.failed(ChecklistMsg.WRONG_READ));
    }
    return course.values().isRolledBackNeedlessly()
        ? Optional.of(Finding.open(ChecklistMsg.ROLLED_BACK))
        : Optional.empty();
  }

  /**
   * A damaged replica, one that answers without a quorum, and an accepted loss do this without a
   * mistake. So does reading a key that the trainee has written in a terminal.
   */
  private static boolean hasWrongRead(DrillProgress course) {
    HistoryConflict conflict = course.left().state().safety().conflict();
    return course.left().goals() != null
        && conflict != null
        && DrillKeys.belongsToClients(conflict.culprit().key(), course.drill())
        && !course.drill().acceptsLoss()
        && course.malfunctions().stream().noneMatch(each -> each.kind().isDamage());
  }

  private static Optional<Finding> findDamage(
      DrillProgress course, List<NodeId> damaged, Collection<String> wrongKeys) {
    boolean isAsked = course.drill().asksForRepair();
    List<String> ownDamage =
        wrongKeys.stream().filter(key -> wasSpoiledByTrainee(key, course)).sorted().toList();
    if (!isAsked && !ownDamage.isEmpty()) {
      return Optional.of(Finding.open(ChecklistMsg.WRONG_VALUES, ownDamage));
    }
    if (!damaged.isEmpty()) {
      return Optional.of(Finding.open(ChecklistMsg.DAMAGED, damaged).askedIf(isAsked));
    }
    if (course.store().hasDifferentHashes()) {
      return Optional.of(Finding.open(ChecklistMsg.HASHES_DIFFER));
    }
    return wrongKeys.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.open(ChecklistMsg.WRONG_VALUES, wrongKeys.stream().sorted().toList())
                .askedIf(isAsked));
  }

  private static boolean wasSpoiledByTrainee(String key, DrillProgress course) {
    return !DrillKeys.mayBeWritten(key, course.drill())
        && (course.values().outsideKeys().contains(key)
            || course.actions().stream()
                .anyMatch(
                    each ->
                        each.outcome() instanceof Outcome.Ok
                            && each.command() instanceof OperatorCommand.ClientWrite write
                            && write.key().equals(key)));
  }

  /** Replicas that agree may all hold a wrong value, so the drill's keys must be read too. */
  private static Finding describeChecks(ConsoleState trainee, DrillProgress course) {
    if (course.drill().needsTerminal()) {
      return trainee.service().available() == trainee.service().voters()
              && course.store().haveEqualHashes(trainee.members().voters())
          ? Finding.met(ChecklistMsg.HASHES_AGREE)
          : Finding.notChecked(ChecklistMsg.HASHES_MISSING);
    }
    long validFrom = course.nowMicros() - VALID_MICROS;
    Long agreed = course.left().agreedMicros();
    if (agreed == null || agreed < validFrom) {
      return Finding.notChecked(ChecklistMsg.COMPARE);
    }
    List<String> unread =
        course.drill().preparedKeys().stream()
            .filter(key -> !wasRead(key, validFrom, course))
            .toList();
    return unread.isEmpty()
        ? Finding.met(ChecklistMsg.AGREED, (course.nowMicros() - agreed) / 1_000_000)
        : Finding.notChecked(ChecklistMsg.READ_BACK, unread);
  }

  /** The console reads an external store's keys itself. */
  private static boolean wasRead(String key, long sinceMicros, DrillProgress course) {
    return course.drill().needsTerminal()
        || course.actions().stream()
            .filter(each -> each.atMicros() >= sinceMicros && each.outcome() instanceof Outcome.Ok)
            .anyMatch(
                each ->
                    each.command() instanceof OperatorCommand.ClientRead read
                        && read.key().equals(key));
  }
}
