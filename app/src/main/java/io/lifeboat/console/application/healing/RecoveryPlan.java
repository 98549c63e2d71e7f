package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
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
    List<PlanStep> steps = new ArrayList<>(Planner.stepsFor(state));
    if (steps.isEmpty()) {
      Waits.atEnd(state).or(() -> forSymptoms(state)).ifPresent(steps::add);
    } else {
      Optional.ofNullable(steps.getFirst().command())
          .flatMap(command -> Waits.before(command, state))
          .ifPresent(steps::addFirst);
    }
    // No other step serves the clients while the store itself refuses them.
    if (state.faults().isEmpty() && steps.stream().noneMatch(RecoveryPlan::isRepair)) {
      findStoreRefusal(state).filter(step -> !steps.contains(step)).ifPresent(steps::addFirst);
    }
    return new RecoveryPlan(OutageReason.of(state).orElse(null), steps);
  }

  /** The step to take now; empty if there is none, or if it has no command. */
  public Optional<PlanStep> nextAction() {
    return steps.stream().findFirst().filter(step -> step.command() != null);
  }

  private static boolean isRepair(PlanStep step) {
    return step.command() instanceof RebuildNode;
  }

  private static Optional<PlanStep> findStoreRefusal(ConsoleState state) {
    return Symptoms.activeAlarms(state)
        .filter(alarm -> !alarm.clearing() && state.service().leaderReady())
        .filter(
            alarm ->
                alarm.key().kind().refusesWrites() || alarm.key().kind() == AlarmKind.STORE_FULL)
        .findFirst()
        .map(alarm -> PlanStep.of(alarm, state));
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
      return Optional.of(
          new PlanStep(
              Text.of(PlanMsg.NOTHING_LEFT),
              null,
              Text.of(PlanMsg.FINDING_STAYS),
              sign,
              List.of()));
    }
    Text evidence = Text.of(PlanMsg.SIGN_SYMPTOMS, symptoms);
    PlanStep wait = PlanStep.waitFor(Text.of(PlanMsg.WAIT_SETTLE), evidence);
    if (hasChangedRecently(state)) {
      return findStoreRefusal(state).or(() -> Optional.of(wait));
    }
    return Optional.ofNullable(Symptoms.remedy(state))
        .map(command -> PlanStep.of(command, Text.of(PlanMsg.BACK_TO_DEFAULT), evidence, state))
        .or(
            () ->
                Symptoms.activeAlarms(state)
                    .filter(alarm -> !alarm.clearing())
                    .filter(
                        alarm ->
                            alarm.key().kind() != AlarmKind.LEADER_FLAPPING
                                && !violations.contains(alarm))
                    .findFirst()
                    .map(alarm -> PlanStep.of(alarm, state)))
        .or(() -> Optional.of(wait));
  }

  private static boolean hasChangedRecently(ConsoleState state) {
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
