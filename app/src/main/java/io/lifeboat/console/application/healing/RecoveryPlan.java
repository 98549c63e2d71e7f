package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.command.SwitchCommand.ActivatePolicy;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.headline.OutageReason;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Why clients suffer, and the steps back to health. It is a function of the state, so it follows
 * whatever the user or the cluster does next. Only its first step is certainly possible.
 *
 * @param reason null if clients get the full service
 * @param steps empty if the cluster is healthy, and for a trainee, who must find them
 */
public record RecoveryPlan(@Nullable Text reason, List<PlanStep> steps) {
  public static final RecoveryPlan NONE = new RecoveryPlan(null, List.of());

  /** A symptom that outlasts the last fault or change by this long has a separate cause. */
  private static final long LINGERING_MICROS = 15_000_000;

  public RecoveryPlan {
    steps = List.copyOf(steps);
  }

  public static RecoveryPlan of(ConsoleState state) {
    if (state.ledger().hidden()
        || state.phase() != ConsoleState.Phase.RUNNING
        || state.run().housekeeping()
        || state.members().voters().isEmpty()) {
      return NONE;
    }
    List<PlanStep> steps = Planner.stepsFor(state);
    if (steps.isEmpty() && Waits.atEnd(state).isEmpty()) {
      steps = forSymptoms(state).stream().toList();
    }
    return new RecoveryPlan(OutageReason.of(state).orElse(null), fromNow(steps, state));
  }

  /** Puts first what can be done now, or what ends by itself. */
  private static List<PlanStep> fromNow(List<PlanStep> planned, ConsoleState state) {
    if (planned.isEmpty()) {
      return Waits.atEnd(state).stream().toList();
    }
    List<PlanStep> steps = new ArrayList<>(planned);
    PlanStep first = steps.getFirst();
    Command command = first.command();
    if (command == null) {
      Waits.beforeManual(first, state).ifPresent(steps::addFirst);
      return List.copyOf(steps);
    }
    Optional<PlanStep> wait = Waits.before(command, state);
    Optional<Text> obstacle = Attempts.findObstacle(command, state);
    if (wait.isPresent()) {
      steps.addFirst(wait.get());
    } else if (obstacle.isPresent()) {
      steps = new ArrayList<>(Planner.stepsAroundObstacle(state));
      steps.add(first.blockedBy(obstacle.get()));
    } else {
      steps.set(0, Attempts.findFailure(command, state).map(first::afterFailure).orElse(first));
    }
    return List.copyOf(steps);
  }

  /** The step to take now; empty if there is none, or if it has no command. */
  public Optional<PlanStep> nextAction() {
    return steps.stream().findFirst().filter(step -> step.command() != null);
  }

  /** Nothing is left to revert, start or repair. */
  private static Optional<PlanStep> forSymptoms(ConsoleState state) {
    List<Text> symptoms = Symptoms.of(state);
    if (symptoms.isEmpty() || state.run().isStarting()) {
      return Optional.empty();
    }
    // A broken property is a finding about the past, so neither waiting nor a command ends it.
    List<AlarmLine> violations =
        Symptoms.activeAlarms(state)
            .filter(alarm -> alarm.key().kind() == AlarmKind.SAFETY_BROKEN)
            .toList();
    if (violations.size() == symptoms.size()) {
      Text sign = Text.of(HeadlineMsg.PROBLEM, violations.getFirst().title());
      return Optional.of(PlanStep.note(PlanMsg.NOTHING_LEFT, PlanMsg.FINDING_STAYS, sign));
    }
    Text evidence = Text.of(PlanMsg.SIGN_SYMPTOMS, symptoms);
    if (hasChangedRecently(state)) {
      return Optional.of(PlanStep.note(PlanMsg.WAIT_SETTLE, PlanMsg.MAY_CLEAR, evidence));
    }
    return Optional.ofNullable(Symptoms.remedy(state))
        .map(command -> PlanStep.of(command, Text.of(PlanMsg.BACK_TO_DEFAULT), evidence, state))
        .or(() ->
            Symptoms.activeAlarms(state)
                .filter(alarm -> !alarm.clearing())
                .filter(alarm ->
                    alarm.key().kind() != AlarmKind.LEADER_FLAPPING && !violations.contains(alarm))
                .findFirst()
                .map(alarm -> PlanStep.of(alarm, state)))
        .or(() -> Optional.of(withoutRemedy(evidence, state)));
  }

  /** The count of leader changes falls with time. Nothing is known to end any other symptom. */
  private static PlanStep withoutRemedy(Text evidence, ConsoleState state) {
    return Symptoms.activeAlarms(state)
            .anyMatch(alarm -> alarm.clearing() || alarm.key().kind() == AlarmKind.LEADER_FLAPPING)
        ? PlanStep.waitFor(Text.of(PlanMsg.WAIT_SETTLE), evidence)
        : PlanStep.note(PlanMsg.NO_STEP, PlanMsg.NO_STEP_WHY, evidence);
  }

  static boolean hasChangedRecently(ConsoleState state) {
    long since = state.nowMicros() - LINGERING_MICROS;
    return !state.timeline().faultsWithin(since, Long.MAX_VALUE).isEmpty()
        || state.commands().stream()
            .filter(asked -> asked.requestedAtMicros() > since)
            .map(LoggedCommand::command)
            .filter(
                command -> !(command instanceof ActivatePolicy || command instanceof SetWorkload))
            .anyMatch(LoggedCommand::isMutating);
  }
}
