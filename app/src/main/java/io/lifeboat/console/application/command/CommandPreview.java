package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * Describes in one line what commands would do: "Stops n2, the leader. 4 of 5 left (5 before), 3
 * needed: quorum holds, may lose 1 more."
 */
final class CommandPreview {
  private static final double MS_PER_SECOND = 1_000.0;

  private CommandPreview() {}

  static Text preview(Command command, ConsoleState state) {
    return preview(List.of(command), state);
  }

  /**
   * Previews several commands together, with one sentence for commands of the same kind and one for
   * the quorum.
   */
  static Text preview(List<? extends Command> commands, ConsoleState state) {
    Text effect = describeEffect(commands, state);
    List<String> lines =
        commands.stream()
            .flatMap(command -> EngineAdapters.of(state).terminalLines(command, state).stream())
            .toList();
    return lines.isEmpty()
        ? effect
        : joinSentences(effect, Text.of(CommandMsg.IN_A_TERMINAL, String.join("; ", lines)));
  }

  /** The preview without the commands for a terminal. */
  static Text describeEffect(List<? extends Command> commands, ConsoleState state) {
    if (commands.isEmpty()) {
      return Text.of(CommandMsg.PREVIEW_NOTHING);
    }
    List<Command> all = List.copyOf(commands);
    Text effect =
        groupSimilar(all).stream()
            .map(alike -> PreviewFormatter.describe(alike, state))
            .reduce((first, next) -> joinSentences(first, next))
            .orElseThrow();
    return all.getFirst() instanceof ClockCommand
        ? effect
        : withRevert(joinSentences(effect, describeQuorum(all, state)), all);
  }

  /** Groups of successive commands that do the same to different nodes. */
  private static List<List<Command>> groupSimilar(List<Command> commands) {
    List<List<Command>> groups = new ArrayList<>();
    for (Command command : commands) {
      if (!groups.isEmpty() && isSimilar(groups.getLast().getFirst(), command)) {
        groups.getLast().add(command);
      } else {
        groups.add(new ArrayList<>(List.of(command)));
      }
    }
    return groups;
  }

  /** The sentence for a restart fits only one node. */
  private static boolean isSimilar(Command one, Command other) {
    CommandType kind = CommandType.of(one);
    return kind.equals(CommandType.of(other))
        && kind != CommandKind.RESTART
        && kind.description().targets() == Targets.NODES;
  }

  private static Text describeQuorum(List<Command> commands, ConsoleState state) {
    if (commands.stream()
        .anyMatch(command ->
            command instanceof OperatorCommand.StartWithFlags c && !c.flags().isEmpty())) {
      return Text.of(CommandMsg.PREVIEW_FLAGS_DECIDE);
    }
    if (commands.stream().anyMatch(each -> QuorumChange.dependsOnHiddenFault(each, state))) {
      return Text.of(FactsMsg.QUORUM_DEPENDS_ON_CAUSE);
    }
    QuorumForecast forecast = QuorumForecast.of(commands, state);
    if (!forecast.isKnown() && forecast.hasQuorum()) {
      return Text.of(FactsMsg.QUORUM_NOT_KNOWN);
    }
    QuorumChange.Effect strongest =
        commands.stream()
            .map(command -> QuorumChange.of(command, state.topology(), state).effect())
            .max(Enum::compareTo)
            .orElse(QuorumChange.Effect.NONE);
    return switch (strongest) {
      case NONE ->
          QuorumFormatter.describeUnchanged(
              forecast, commands.stream().anyMatch(CommandPreview::disturbs));
      case PAUSE -> Text.of(CommandMsg.PREVIEW_MEANWHILE, QuorumFormatter.describeLoss(forecast));
      // Without a leader, a node that has stopped responding stays marked even if it could vote.
      case BACK ->
          !forecast.isKnown() && state.nodes().stream().anyMatch(ObservedNode::unreachable)
              ? Text.of(FactsMsg.QUORUM_NOT_KNOWN)
              : QuorumFormatter.describeRecovery(forecast);
      case LOSS -> QuorumFormatter.describeLoss(forecast);
      case SIDES ->
          forecast.isContested()
              ? joinSentences(
                  QuorumFormatter.describePartition(forecast), Text.of(CommandMsg.PREVIEW_WANDERS))
              : QuorumFormatter.describePartition(forecast);
      case MEMBERS -> QuorumFormatter.describeVoters(forecast);
    };
  }

  private static boolean disturbs(Command command) {
    return Faults.of(command)
        .map(fault -> fault.described().harm())
        .filter(harm -> harm == Harm.DISTURBS_NODES || harm == Harm.DISTURBS_LINKS)
        .isPresent();
  }

  private static Text withRevert(Text what, List<Command> commands) {
    LongSummaryStatistics durations =
        commands.stream()
            .mapToLong(each -> each instanceof NemesisCommand.Inject it ? it.durationMs() : 0)
            .summaryStatistics();
    if (durations.getMin() <= 0) {
      return what;
    }
    boolean same = durations.getMin() == durations.getMax();
    CommandMsg several =
        same ? CommandMsg.PREVIEW_WITH_REVERTS : CommandMsg.PREVIEW_WITH_REVERTS_UNTIL;
    return Text.of(
        commands.size() == 1 ? CommandMsg.PREVIEW_WITH_REVERT : several,
        what,
        durations.getMax() / MS_PER_SECOND);
  }
}
