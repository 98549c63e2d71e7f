package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.refusal.Refusals;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmPriority;
import io.lifeboat.console.application.state.alarm.AlarmSubject;
import io.lifeboat.console.application.state.alarm.AlarmSummary;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says what is still wrong, however long ago it started. */
final class ProblemHeadline {
  private ProblemHeadline() {}

  /** Damage has left intact data on less than a quorum. No news is more important. */
  static Optional<Headline> ofFewCopies(ConsoleState state, Headline news) {
    List<ObservedNode> running =
        state.nodes().stream()
            .filter(node -> node.canParticipate() && state.members().isMember(node.node()))
            .toList();
    List<NodeId> damaged =
        running.stream().filter(state::isDamaged).map(ObservedNode::node).toList();
    int intact = running.size() - damaged.size();
    if (damaged.isEmpty() || intact >= state.service().quorum()) {
      return Optional.empty();
    }
    Text copies = Text.of(HeadlineMsg.INTACT_COPIES, intact);
    return Optional.of(
        new Headline(
            Wording.joinSentences(copies, Text.of(HeadlineMsg.DAMAGED_NODES, Wording.of(damaged))),
            news.atMicros(),
            true,
            DifferenceHeadline.of(state).orElse(news).offer(),
            copies));
  }

  /** The most urgent cause of alarms. It is still wrong after it is acknowledged or shelved. */
  static Optional<Headline> ofAlarm(ConsoleState state, AlarmPriority least) {
    AlarmSummary alarms = state.visibleAlarms();
    return Stream.concat(alarms.active().stream(), alarms.shelved().stream())
        .filter(line -> line.raises() > 0 && line.clearedMicros() == null && !line.clearing())
        .filter(
            line -> !line.key().kind().isAboutClients() && line.priority().compareTo(least) >= 0)
        .max(Comparator.comparing(AlarmLine::priority))
        .map(
            line ->
                new Headline(
                    Text.of(HeadlineMsg.PROBLEM, line.title()),
                    line.raisedMicros(),
                    true,
                    repair(line, state)));
  }

  private static @Nullable Command repair(AlarmLine alarm, ConsoleState state) {
    return alarm.key().subject() instanceof AlarmSubject.Node(NodeId node)
            && state.detection().isDamaged(node)
            && !state.isUnderRepair(node)
        ? new OperatorCommand.RebuildNode(node)
        : null;
  }

  /** A repair that the cluster refuses needs the members that are down, so those start first. */
  static @Nullable Command firstStep(@Nullable Command offer, ConsoleState state) {
    if (!(offer instanceof OperatorCommand.RebuildNode)
        || Refusals.of(offer, state.cluster()).isEmpty()) {
      return offer;
    }
    return state.topology().intactCopies().stream()
        .<Command>map(OperatorCommand.StartNode::new)
        .filter(start -> Refusals.of(start, state.cluster()).isEmpty())
        .findFirst()
        .orElse(offer);
  }
}
