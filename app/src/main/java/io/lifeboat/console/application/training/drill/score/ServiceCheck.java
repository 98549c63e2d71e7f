package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.headline.WriteRefusal;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.HarmMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.RequestGroup;
import io.lifeboat.console.application.training.drill.score.Checklist.Finding;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks that clients are served, and that the trainee caused them no needless outage. */
final class ServiceCheck {
  /** Leaves room for the few requests that an election costs. */
  static final int LEAST_SERVED_PERCENT = 90;

  private ServiceCheck() {}

  static Finding of(DrillProgress progress, ConsoleState state) {
    CausedOutage caused = progress.causedOutage();
    if (caused != null && caused.counts()) {
      return Harms.servedMoreThanGoodPlay(progress)
          ? findObstacle(progress, state).orElseGet(() -> Finding.met(HarmMsg.SERVED_MORE))
          : caused.toFinding();
    }
    Finding slowLeader = progress.response().missteps().slowLeader();
    return slowLeader == null ? ofCurrentState(progress, state) : slowLeader;
  }

  static Finding ofCurrentState(DrillProgress progress, ConsoleState state) {
    return findObstacle(progress, state)
        .map(open -> open.requiredIf(progress.causedOutage() != null || progress.asksForRecovery()))
        .orElseGet(() -> describeService(state));
  }

  /** The item holds during an overload although some requests are shed, so it names the others. */
  private static Finding describeService(ConsoleState state) {
    Requests recent = RecentService.of(state).aged();
    Map<Boolean, List<Text>> served =
        RequestGroup.occurringIn(recent).stream()
            .collect(
                Collectors.partitioningBy(
                    group -> group.of(recent).counts().answeredPercent() >= LEAST_SERVED_PERCENT,
                    Collectors.mapping(RequestGroup::label, Collectors.toList())));
    List<Text> yes = served.getOrDefault(true, List.of());
    List<Text> no = served.getOrDefault(false, List.of());
    if (yes.isEmpty() || (no.isEmpty() && recent.shop().isEmpty())) {
      return Finding.met(state.workload().enabled() ? ChecklistMsg.SERVED : ChecklistMsg.IDLE);
    }
    return no.isEmpty()
        ? Finding.met(ChecklistMsg.SERVED_ALL, yes)
        : Finding.met(ChecklistMsg.SERVED_SOME, yes, no);
  }

  /** A tick must not claim more than its detail, which a low window leaves out. */
  static Text titleOf(Finding finding) {
    boolean hasExceptions = finding.detail().key() == ChecklistMsg.SERVED_SOME;
    return Text.of(hasExceptions ? ChecklistMsg.SERVICE_WITH_EXCEPTIONS : ChecklistMsg.SERVICE);
  }

  static Optional<Finding> findObstacle(DrillProgress progress, ConsoleState state) {
    if ((state.service().marginKnown() && state.service().margin() < 0)
        || (isUnanswered(state) && !BusyMachine.isOnlySlow(state, progress))) {
      return Optional.of(Finding.open(ChecklistMsg.UNSERVED));
    }
    if (isLoadOff(progress, state)) {
      return Optional.of(Finding.open(ChecklistMsg.LOAD_OFF));
    }
    // A drill without goals ends so soon after a recovery that its last requests include the
    // outage.
    return WriteRefusal.of(state)
        .map(_ -> Finding.open(ChecklistMsg.WRITES_REFUSED))
        .or(() ->
            progress.drill().goals() == null ? Optional.empty() : findLosses(progress, state));
  }

  /** Unless the load fits the capacity, shedding the other requests is the cure. */
  private static Optional<Finding> findLosses(DrillProgress progress, ConsoleState state) {
    RecentService all = RecentService.of(state);
    RecentService needed =
        progress.left().isOverloaded() ? all.only(RequestPriority.CRITICAL) : all;
    // A request that still waits for a busy machine is late, and not lost.
    double percent =
        BusyMachine.excusesSlowAnswers(state, progress)
            ? needed.ended().counts().answeredPercent()
            : needed.servedPercent();
    return percent < LEAST_SERVED_PERCENT
        ? Optional.of(Finding.open(ChecklistMsg.PARTLY_SERVED, all.servedPercent()))
        : Optional.empty();
  }

  static boolean isUnanswered(ConsoleState state) {
    Long since = state.service().downSinceMicros();
    return since != null && state.nowMicros() - since >= RecentService.OVERDUE_MICROS;
  }

  /** The requests of an overload go on without the load. */
  static boolean isLoadOff(DrillProgress progress, ConsoleState state) {
    return progress.drill().initialCluster().workload().enabled()
        && !state.workload().enabled()
        && progress.left().state().ledger().overload().isEmpty();
  }
}
