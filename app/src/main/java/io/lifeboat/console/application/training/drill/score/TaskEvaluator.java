package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.RecordedValue;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates tasks according to the facts. */
final class TaskEvaluator {
  private static final long MICROS_PER_MS = 1_000;

  private TaskEvaluator() {}

  /** The task after another fact. */
  static TaskState next(TaskState task, DrillProgress progress, Transition transition) {
    if (task.task().standard() instanceof Standard.Standing standing) {
      boolean broken = !task.stage().isOver() && isViolated(standing, progress, transition.at());
      return broken ? task.markMissed(transition.at()) : task;
    }
    if (task.stage().isOver() || !(task.task().standard() instanceof Standard.Timed standard)) {
      return task;
    }
    if (standard instanceof Standard.Healthy && hasOutgrownQuota(progress, transition.after())) {
      return task.markMissed(transition.at());
    }
    // A trainee may restore the cluster before a task asks for it.
    TaskState now = task.withHeldSince(heldSince(task, standard, progress, transition));
    if (task.stage() == Stage.WAITING) {
      return now;
    }
    if (standard instanceof Standard.KeyNames asks && isWrongAnswer(asks, progress, transition)) {
      return now.markMissed(transition.at());
    }
    if (standard instanceof Standard.Mitigate
        && now.heldSinceMicros() == null
        && OtherTeam.hasMendedAll(progress)) {
      return now.markMissed(transition.at());
    }
    if (standard instanceof Standard.Answered asks
        && asks.duringFault()
        && hasFault(transition.before())
        && !hasFault(transition.after())) {
      return Feedback.explainMiss(now.markMissed(transition.at()), transition.before(), progress);
    }
    Long done = doneMicros(task, standard, progress, transition);
    Long since = standard instanceof Standard.ReplicasAgree ? null : now.heldSinceMicros();
    if (done == null && since != null) {
      long held = transition.at() - Math.max(since, assignedMicros(task));
      done = held >= standard.heldMs() * MICROS_PER_MS ? since : null;
    }
    if (done != null) {
      long met = Math.max(done, assignedMicros(task));
      return now.markMet(met, progress.time().holds().heldMicros(met, transition.at()));
    }
    return transition.at() > task.expiryMicros() && since == null
        ? Feedback.explainMiss(now.markMissed(transition.at()), transition.before(), progress)
        : now;
  }

  /** The task at the end of the drill. Ending early leaves a standing task undecided. */
  static TaskState finish(TaskState task, DrillProgress progress, long atMicros) {
    if (task.stage().isOver()) {
      return task;
    }
    if (task.task().standard() instanceof Standard.Changed
        && ChangeCheck.isRightlyPostponed(progress)) {
      return task.markPostponed(atMicros);
    }
    if (task.task().standard() instanceof Standard.Standing) {
      return progress.end() == DrillEnd.GIVEN_UP ? task : task.markMet(atMicros, 0);
    }
    return task.stage() == Stage.OPEN
        ? Feedback.explainMiss(task.markMissed(atMicros), progress.left().state(), progress)
        : task;
  }

  private static long assignedMicros(TaskState task) {
    Long given = task.givenMicros();
    return given == null ? 0 : given;
  }

  private static boolean isViolated(Standard.Standing standing, DrillProgress progress, long at) {
    return switch (standing) {
      case Standard.KeepServing(long most) ->
          progress.unservedMicros(at) - progress.excusedMicros(at) > most * MICROS_PER_MS;
      case Standard.KeepAnswering(Standard.Share share) ->
          progress.end() != null
              && Shares.findMissing(share, Shares.sinceFirstFault(share, progress)).isPresent();
      case Standard.KeepValues(int least) -> Shares.percentNeverWrong(progress) < least;
      case Standard.KeepLedger(long most) -> progress.harm().staleWrites() > most;
      case Standard.KeepWorking(long most) ->
          progress.harm().withoutWorkerMicros() > most * MICROS_PER_MS;
      case Standard.LeaderLast() -> progress.change().tookLeaderEarly();
      case Standard.BackupFirst() -> progress.change().beganWithoutBackup();
      // Until the end, a later restore can bring the writes back.
      case Standard.KeepData() ->
          progress.data().riskMicros() != null
              || (progress.end() != null && progress.data().values().isRolledBackNeedlessly());
    };
  }

  /** When a one-off requirement was met, or null. */
  private static @Nullable Long doneMicros(
      TaskState task, Standard.Timed standard, DrillProgress progress, Transition transition) {
    return switch (standard) {
      case Standard.Acknowledge acknowledge ->
          countedAcknowledgements(progress)
              .filter(each -> acknowledge.matches(each.alarm().kind()))
              .map(DrillReducer.Acknowledgement::atMicros)
              .findFirst()
              .orElse(null);
      case Standard.Diagnose diagnose -> diagnosedMicros(diagnose.kind(), progress);
      case Standard.Act act ->
          actedMicros(progress, transition, each -> act.isMetBy(each.command()));
      case Standard.ReadValue read ->
          actedMicros(progress, transition, each -> hasRead(each, read));
      case Standard.ReplicasAgree() ->
          areReplicasConsistent(transition, assignedMicros(task)) ? (Long) transition.at() : null;
      default -> null;
    };
  }

  /**
   * An alarm from before the first malfunction counts only if a busy machine may have raised it.
   */
  static Stream<DrillReducer.Acknowledgement> countedAcknowledgements(DrillProgress progress) {
    long fault = firstMalfunctionMicros(progress);
    return progress.response().acknowledged().stream()
        .filter(each ->
            each.raisedMicros() >= fault
                || (!progress.malfunctions().isEmpty()
                    && progress.time().busy().excusesEarlyAlarm(each, fault)));
  }

  private static @Nullable Long actedMicros(
      DrillProgress progress, Transition transition, Predicate<TraineeAction> fits) {
    return progress.response().actions().stream()
        .filter(each -> each.outcome() instanceof Outcome.Ok && fits.test(each))
        .filter(each -> each.atMicros() >= firstMalfunctionMicros(progress))
        .map(each -> Math.max(each.atMicros(), transition.at()))
        .findFirst()
        .orElse(null);
  }

  private static boolean hasRead(TraineeAction action, Standard.ReadValue asked) {
    Outcome outcome = action.outcome();
    ReadAnswer answer = outcome == null ? null : ReadAnswer.of(outcome);
    return action.command() instanceof OperatorCommand.ClientRead read
        && read.key().equals(asked.key())
        && answer != null
        && RecordedValue.matches(asked.value(), answer.value());
  }

  static long firstMalfunctionMicros(DrillProgress progress) {
    return progress.malfunctions().isEmpty()
        ? progress.time().begunMicros()
        : progress.malfunctions().getFirst().atMicros();
  }

  private static @Nullable Long diagnosedMicros(
      @Nullable MalfunctionKind kind, DrillProgress progress) {
    long last = 0;
    int right = 0;
    for (StartedMalfunction each : progress.malfunctions()) {
      if (kind == null || each.kind() == kind) {
        Long at = each.settledMicros();
        if (at == null) {
          return null;
        }
        last = Math.max(last, at);
        right++;
      }
    }
    return right >= expectedMalfunctions(kind, progress) ? (Long) last : null;
  }

  /** Whether a task's question has its right answer, even if that came too late for points. */
  static boolean isAnswered(TaskState task, DrillProgress progress) {
    return task.isCompleted()
        || (task.task().standard() instanceof Standard.Diagnose asked
            && diagnosedMicros(asked.kind(), progress) != null);
  }

  private static int expectedMalfunctions(@Nullable MalfunctionKind kind, DrillProgress progress) {
    return kind == null ? progress.drill().selectMalfunctions(progress.seed()).size() : 1;
  }

  /** Whether a missed diagnosis was at least close for each malfunction that it asked for. */
  static boolean isNearMiss(TaskState task, DrillProgress progress) {
    Long ended = task.endedMicros();
    if (ended == null || !(task.task().standard() instanceof Standard.Diagnose asked)) {
      return false;
    }
    List<StartedMalfunction> meant =
        progress.malfunctions().stream()
            .filter(each -> asked.kind() == null || each.kind() == asked.kind())
            .toList();
    return meant.size() >= expectedMalfunctions(asked.kind(), progress)
        && meant.stream().allMatch(each -> each.wasApproachedBy(ended));
  }

  /** Whether this fact reports a comparison of all members and no damage is known. */
  private static boolean areReplicasConsistent(Transition transition, long givenMicros) {
    ConsoleState now = transition.after();
    Set<NodeId> voters = now.members().voters();
    return transition.record().fact() instanceof Fact.ReplicasAgree f
        && transition.at() >= givenMicros
        && new HashSet<>(f.nodes()).containsAll(voters)
        && voters.stream().noneMatch(node -> now.detection().isDamaged(node));
  }

  /** When a sustained requirement started to hold, or null. */
  private static @Nullable Long heldSince(
      TaskState task, Standard.Timed standard, DrillProgress progress, Transition transition) {
    if (!holdsInSecret(task, standard, progress, transition)
        || new TaskConditions(transition.after(), progress).findMissing(standard).isPresent()) {
      return null;
    }
    Long since = task.heldSinceMicros();
    return since == null ? (Long) transition.at() : since;
  }

  /** The part of a requirement that depends on what the trainee must find out. */
  private static boolean holdsInSecret(
      TaskState task, Standard.Timed standard, DrillProgress progress, Transition transition) {
    ConsoleState now = transition.after();
    return switch (standard) {
      case Standard.QueueShort _ ->
          now.ledger().active().stream().anyMatch(fault -> fault.kind() == FaultKind.OVERLOAD);
      case Standard.Mitigate _ ->
          !progress.malfunctions().isEmpty()
              && (task.heldSinceMicros() != null || !OtherTeam.hasMendedAll(progress));
      case Standard.Answered asks -> !asks.duringFault() || hasFault(now);
      case Standard.NothingBroken _ ->
          now.ledger().active().isEmpty() && progress.data().copies().lacking().isEmpty();

      case Standard.ValuesRight _ -> progress.data().values().wrongKeys().isEmpty();
      case Standard.KeyNames asks -> namesNode(asks, now, progress);
      case Standard.ReplicasAgree _ ->
          progress.data().copies().lacking().isEmpty()
              && (task.heldSinceMicros() != null
                  || areReplicasConsistent(transition, firstMalfunctionMicros(progress)));
      case Standard.Acknowledge _, Standard.Diagnose _, Standard.Act _, Standard.ReadValue _ ->
          false;
      default -> true;
    };
  }

  private static boolean hasFault(ConsoleState state) {
    return !state.ledger().active().isEmpty();
  }

  private static boolean hasOutgrownQuota(DrillProgress progress, ConsoleState now) {
    return external(now).isOutOfSpace()
        && progress.malfunctions().stream()
            .anyMatch(each -> each.kind() == MalfunctionKind.STORE_GROWTH);
  }

  private static ExternalState external(ConsoleState now) {
    return now.run().deployment().external();
  }

  private static boolean namesNode(
      Standard.KeyNames asks, ConsoleState now, DrillProgress progress) {
    String given = external(now).keys().getOrDefault(asks.key(), "").strip();
    Stream<NodeId> right =
        switch (asks.node()) {
          case LEADER -> Stream.ofNullable(now.service().leader());
          case FAULTY -> progress.malfunctions().stream().flatMap(each -> each.nodes().stream());
        };
    return right.anyMatch(node -> node.value().equalsIgnoreCase(given));
  }

  /** A node that led when the trainee looked is no wrong answer. */
  private static boolean isWrongAnswer(
      Standard.KeyNames asks, DrillProgress progress, Transition transition) {
    ConsoleState now = transition.after();
    String given = external(now).keys().getOrDefault(asks.key(), "").strip();
    return asks.once()
        && given.matches("[nN][1-9]")
        && !namesNode(asks, now, progress)
        && (asks.node() != Standard.KeyNames.Answer.LEADER
            || now
                .timeline()
                .leadership()
                .within(progress.time().begunMicros(), transition.at())
                .stream()
                .noneMatch(span -> given.equalsIgnoreCase(String.valueOf(span.value().leader()))));
  }
}
