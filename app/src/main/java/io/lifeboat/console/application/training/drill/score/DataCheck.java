package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.DrillKeys;
import io.lifeboat.console.application.training.drill.score.Checklist.Finding;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that what was stored and acknowledged is still there, on every member. */
final class DataCheck {
  /** A check expires by age. If a hidden fault ended it, the list would announce that fault. */
  private static final long VALID_MICROS = 30_000_000;

  /** A drill may have hundreds of keys. */
  private static final int KEYS_NAMED = 5;

  private DataCheck() {}

  static Finding of(DrillProgress progress) {
    return findLoss(progress)
        .or(() ->
            findDamage(
                progress, progress.data().copies().damaged(), progress.data().values().wrongKeys()))
        .orElseGet(() ->
            Finding.met(
                progress.drill().acceptsLoss() ? ChecklistMsg.WHOLE_BUT_LOSS : ChecklistMsg.WHOLE));
  }

  static Finding seenBy(ConsoleState trainee, DrillProgress progress) {
    // The console compares an external store by itself, which would give a blind case away.
    if (progress.drill().isOnCall()
        && progress.drill().needsTerminal()
        && !new TaskConditions(trainee, progress).isCauseKnown()) {
      return findLoss(progress).orElseGet(() -> Finding.notChecked(ChecklistMsg.AFTER_DIAGNOSIS));
    }
    List<NodeId> damaged =
        trainee.members().all().stream().filter(trainee.detection()::isDamaged).sorted().toList();
    List<String> wrong =
        progress.data().values().wrongKeys().stream()
            .filter(key ->
                wasSpoiledByTrainee(key, progress)
                    || wasRead(key, progress.data().values().changedMicros(), progress))
            .toList();
    return findLoss(progress)
        .or(() -> findDamage(progress, damaged, wrong))
        .orElseGet(() -> describeChecks(trainee, progress));
  }

  /** What was destroyed, or else that data was at risk. */
  static Text describeHarm(DrillProgress progress) {
    Text loss = progress.data().values().loss();
    if (loss != null) {
      return loss;
    }
    TraineeAction action = progress.data().riskedBy();
    List<NodeId> damaged = progress.data().copies().damaged();
    if (action == null) {
      return Text.of(DrillMsg.FAILED_DATA_AT_RISK);
    }
    return damaged.isEmpty()
        ? Text.of(ChecklistMsg.RISKED_BY, action.quoted())
        : Text.of(ChecklistMsg.RISKED_NEXT_TO_DAMAGE, action.quoted(), damaged);
  }

  private static Optional<Finding> findLoss(DrillProgress progress) {
    if (progress.data().riskMicros() != null) {
      return Optional.of(
          new Finding(Checklist.State.FAILED, describeHarm(progress))
              .causedBy(Stream.ofNullable(progress.data().riskedBy()).toList()));
    }
    return Gambles.findUnfencedRecovery(progress)
        .or(() -> IrreversibleSteps.findNeedless(progress))
        .or(() -> findOtherLoss(progress));
  }

  private static Optional<Finding> findOtherLoss(DrillProgress progress) {
    if (hasWrongRead(progress)) {
      return Optional.of(Finding.failed(ChecklistMsg.WRONG_READ));
    }
    return progress.data().values().isRolledBackNeedlessly()
        ? Optional.of(Finding.open(ChecklistMsg.ROLLED_BACK))
        : Gambles.find(progress).or(() -> findSetBack(progress.left().state()));
  }

  /** Only a restore can raise the revision, and another one can still do that. */
  static Optional<Finding> findSetBack(ConsoleState state) {
    ExternalState store = state.run().deployment().external();
    return Optional.ofNullable(store.setBack())
        .filter(_ -> store.origin() == HistoryOrigin.SNAPSHOT)
        .filter(_ -> EngineAdapters.of(state).canBumpRevision(state))
        .map(back ->
            Finding.open(
                ChecklistMsg.REVISION_SET_BACK,
                String.valueOf(back.from()),
                String.valueOf(back.to())));
  }

  /**
   * A damaged replica, one that answers without a quorum, and an accepted loss do this without a
   * mistake. So does reading a key that the trainee has written in a terminal.
   */
  private static boolean hasWrongRead(DrillProgress progress) {
    HistoryConflict conflict = progress.left().state().safety().conflict();
    return progress.left().goals() != null
        && conflict != null
        && DrillKeys.belongsToClients(conflict.culprit().key(), progress.drill())
        && !progress.drill().acceptsLoss()
        && progress.malfunctions().stream().noneMatch(each -> each.kind().isDamage());
  }

  private static Optional<Finding> findDamage(
      DrillProgress progress, List<NodeId> damaged, Collection<String> wrongKeys) {
    boolean isAsked = progress.asksForRepair();
    List<String> ownDamage =
        wrongKeys.stream().filter(key -> wasSpoiledByTrainee(key, progress)).sorted().toList();
    if (!isAsked && !ownDamage.isEmpty()) {
      return Optional.of(Finding.open(ChecklistMsg.WRONG_VALUES, ownDamage));
    }
    if (!damaged.isEmpty()) {
      return Optional.of(Finding.open(ChecklistMsg.DAMAGED, damaged).requiredIf(isAsked));
    }
    if (progress.data().store().hasDifferentHashes()) {
      return Optional.of(
          Finding.open(ChecklistMsg.HASHES_DIFFER)
              .requiredIf(!ChangeCheck.isRightlyPostponed(progress)));
    }
    List<NodeId> masked = progress.data().masked().nodes(progress.data().copies());
    if (!masked.isEmpty()) {
      return Optional.of(
          Finding.open(ChecklistMsg.MASKED, masked)
              .causedBy(progress.data().masked().writes())
              .requiredIf(isAsked));
    }
    return wrongKeys.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.open(
                    ChecklistMsg.WRONG_VALUES,
                    wrongKeys.stream().sorted().limit(KEYS_NAMED).toList())
                .requiredIf(isAsked));
  }

  private static boolean wasSpoiledByTrainee(String key, DrillProgress progress) {
    return !DrillKeys.mayBeWritten(key, progress.drill())
        && (progress.data().values().outsideKeys().contains(key)
            || progress.response().actions().stream()
                .anyMatch(each ->
                    each.outcome() instanceof Outcome.Ok
                        && each.command() instanceof OperatorCommand.ClientWrite write
                        && write.key().equals(key)));
  }

  /** Replicas that agree may all hold a wrong value, so the drill's keys must be read too. */
  private static Finding describeChecks(ConsoleState trainee, DrillProgress progress) {
    if (progress.drill().needsTerminal()) {
      return trainee.service().available() == trainee.service().voters()
              && progress.data().store().haveEqualHashes(trainee.members().voters())
          ? Finding.met(ChecklistMsg.HASHES_AGREE)
          : Finding.notChecked(ChecklistMsg.HASHES_MISSING);
    }
    long validFrom = progress.time().nowMicros() - VALID_MICROS;
    Long agreed = progress.left().agreedMicros();
    if (agreed == null || agreed < validFrom) {
      return Finding.notChecked(ChecklistMsg.COMPARE);
    }
    List<String> unread =
        progress.drill().preparedKeys().stream()
            .limit(KEYS_NAMED)
            .filter(key -> !wasRead(key, validFrom, progress))
            .toList();
    return unread.isEmpty()
        ? Finding.met(ChecklistMsg.AGREED, (progress.time().nowMicros() - agreed) / 1_000_000)
        : Finding.notChecked(ChecklistMsg.READ_BACK, unread);
  }

  /** The console reads an external store's keys itself. */
  private static boolean wasRead(String key, long sinceMicros, DrillProgress progress) {
    return progress.drill().needsTerminal()
        || progress.response().actions().stream()
            .filter(each -> each.atMicros() >= sinceMicros && each.outcome() instanceof Outcome.Ok)
            .anyMatch(each ->
                each.command() instanceof OperatorCommand.ClientRead read
                    && read.key().equals(key));
  }
}
