package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Text;
import org.jspecify.annotations.Nullable;

/** Describes what commands for degradation would do. */
final class DegradationPreview {
  private DegradationPreview() {}

  static Text of(SwitchCommand command, ConsoleState state) {
    return switch (command) {
      case ForceSwitch c ->
          withDurationAndScope(describeSwitch(c, state), c.durationMs(), c.local());
      case SwitchCommand.ChooseLevel c ->
          withDurationAndScope(describeLevel(c.level()), c.durationMs(), c.local());
      case SwitchCommand.ActivatePolicy c ->
          Text.of(CommandMsg.PREVIEW_ACTIVATE_POLICY, DegradationFormatter.of(c.policy()));
      case SwitchCommand.SetTolerance c -> describeTolerance(c.level(), state);
      case SwitchCommand.SetSwitch _ ->
          throw new IllegalArgumentException(command + " is previewed elsewhere");
    };
  }

  private static Text describeTolerance(ToleranceLevel level, ConsoleState state) {
    Text enabled = Text.of(CommandMsg.PREVIEW_SET_TOLERANCE, DegradationFormatter.explain(level));
    return QuorumChange.endsEncryption(level, state)
        ? Wording.joinSentences(Text.of(CommandMsg.PREVIEW_ENDS_ENCRYPTION), enabled)
        : enabled;
  }

  private static Text describeSwitch(ForceSwitch command, ConsoleState state) {
    if (command.position() != SwitchPosition.AUTO) {
      return DegradationFormatter.explain(
          command.name(), command.position() == SwitchPosition.FORCED_ON);
    }
    Text name = DegradationFormatter.of(command.name());
    return state
        .degradation()
        .switchOf(command.name())
        .map(now ->
            Text.of(CommandMsg.PREVIEW_AUTO, name, DegradationFormatter.onOrOff(now.computedOn())))
        .orElseGet(() -> Text.of(CommandMsg.PREVIEW_AUTO_UNKNOWN, name));
  }

  private static Text describeLevel(@Nullable ServiceLevel level) {
    return level == null
        ? Text.of(CommandMsg.PREVIEW_RELEASE_LEVEL)
        : DegradationFormatter.explain(level);
  }

  private static Text withDurationAndScope(Text what, @Nullable Long durationMs, boolean local) {
    Text said =
        durationMs == null
            ? what
            : joinSentences(
                what,
                Text.of(CommandMsg.PREVIEW_FOR, DegradationFormatter.formatDuration(durationMs)));
    return joinSentences(
        said, Text.of(local ? CommandMsg.PREVIEW_LOCAL : CommandMsg.PREVIEW_REPLICATED));
  }
}
