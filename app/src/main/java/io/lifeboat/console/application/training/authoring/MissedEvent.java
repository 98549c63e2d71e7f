package io.lifeboat.console.application.training.authoring;

import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.healing.HealingProcedure;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoRun;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Says why a part has not gone as it was written. */
final class MissedEvent {
  private MissedEvent() {}

  static Text explain(DemoRun run, ConsoleState state) {
    Text problem = run.problem();
    if (problem != null) {
      return problem;
    }
    Demo.Part part = run.part();
    if (part.until() == Demo.Condition.NOTHING) {
      return Text.of(
          TalkMsg.STEPS_UNFINISHED,
          Duration.ofMillis(part.atMostMs()),
          Headline.of(state).sentence());
    }
    return Wording.joinSentences(
        Text.of(
            TalkMsg.NEVER_CAME,
            EnumNames.kebabCase(part.until()),
            Duration.ofMillis(part.atMostMs())),
        likelyReason(part.until(), state)
            .orElseGet(() -> Text.of(TalkMsg.STAGE_SAYS, Headline.of(state).sentence())));
  }

  private static Optional<Text> likelyReason(Demo.Condition awaited, ConsoleState state) {
    ToleranceLevel tolerance =
        Objects.requireNonNullElse(state.degradation().tolerance(), ToleranceLevel.MEDIUM);
    boolean isOverloaded =
        state.faults().stream().anyMatch(fault -> fault.kind() == FaultKind.OVERLOAD);
    TalkMsg reason =
        state.clock().isPaused()
            ? TalkMsg.WHY_PAUSED
            : switch (awaited) {
              case CONGESTED ->
                  tolerance.degrades()
                      ? TalkMsg.WHY_POLICY_SHEDS
                      : isOverloaded ? null : TalkMsg.WHY_NO_OVERLOAD;
              case DEGRADED, COPING ->
                  !tolerance.degrades()
                      ? TalkMsg.WHY_NO_POLICY
                      : isOverloaded ? null : TalkMsg.WHY_NO_OVERLOAD;
              case NEW_LEADER, LEADER_LOST ->
                  state.topology().hasQuorum() ? TalkMsg.WHY_LEADER_STAYS : TalkMsg.WHY_NO_QUORUM;
              case LEADER_READY, ONE_LEADER, SERVICE_UP, ALL_SERVED ->
                  state.topology().hasQuorum() ? null : TalkMsg.WHY_NO_QUORUM;
              case SERVICE_DOWN -> state.topology().hasQuorum() ? TalkMsg.WHY_QUORUM : null;
              case ONE_WORKER, TAKEOVER, LATE_WRITE ->
                  state.work().workers().isEmpty() ? TalkMsg.WHY_NO_WORKERS : null;
              case NOTHING,
                  ALL_RUNNING,
                  CAUGHT_UP,
                  DIFFERENT,
                  REPAIRED,
                  AGREE,
                  LINKS_CLEAR,
                  NORMAL ->
                  null;
            };
    List<Text> left = HealingProcedure.describeDeviations(state);
    return Optional.ofNullable(reason)
        .map(it -> Text.of(it, DegradationFormatter.of(tolerance)))
        .or(() -> left.isEmpty() ? Optional.empty() : Optional.of(Text.of(TalkMsg.WHY_LEFT, left)));
  }
}
