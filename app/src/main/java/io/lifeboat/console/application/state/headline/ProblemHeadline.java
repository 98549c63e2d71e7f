package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmPriority;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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
            null,
            copies));
  }

  /** The most urgent cause of alarms. It is still wrong after it is acknowledged or shelved. */
  static Optional<Headline> ofAlarm(ConsoleState state, AlarmPriority least) {
    return state
        .visibleAlarms()
        .standing()
        .filter(line -> !line.clearing())
        .filter(
            line -> !line.key().kind().isAboutClients() && line.priority().compareTo(least) >= 0)
        .max(Comparator.comparing(AlarmLine::priority))
        .map(line ->
            new Headline(
                Text.of(HeadlineMsg.PROBLEM, line.title()), line.raisedMicros(), true, null));
  }
}
