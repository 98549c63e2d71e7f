package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmSubject;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;

/** Says which replica holds wrong data, until its repair starts. */
final class DifferenceHeadline {
  /** A longer key would push the rest of the sentence out of the band. */
  private static final int KEY_CHARS = 24;

  private DifferenceHeadline() {}

  static Optional<Headline> of(ConsoleState state) {
    for (AlarmLine alarm : state.alarms().active()) {
      if (alarm.key().kind() == AlarmKind.REPLICA_DIFFERS
          && alarm.clearedMicros() == null
          && alarm.key().subject() instanceof AlarmSubject.Node(NodeId node)
          && !state.isUnderRepair(node)) {
        Text sentence = describe(node, state.detection());
        return Optional.of(new Headline(sentence, alarm.raisedMicros(), true, node, sentence));
      }
    }
    return Optional.empty();
  }

  /** Whether the event reports a difference that is gone, for instance through a later write. */
  static boolean hasEnded(ClusterEvent event, DetectionState detection) {
    MessageKey key = event.title().key();
    return detection.difference() == null
        && (key == DetectionMsg.REPLICAS_DIFFER
            || key == DetectionMsg.REPLICAS_DIFFER_CHANGED
            || key == DetectionMsg.REPLICAS_CANNOT_TELL
            || key == DetectionMsg.KEYS_DIFFER);
  }

  private static Text describe(NodeId node, DetectionState detection) {
    Fact.ReplicasDiffer difference = detection.difference();
    String changedKey = detection.stateOf(node).changedKey();
    if (difference == null || !difference.suspects().contains(node)) {
      return changedKey == null
          ? Text.of(HeadlineMsg.DIFFERS, node)
          : Text.of(HeadlineMsg.VALUE_FAILS_CHECKSUM, node, shorten(changedKey));
    }
    Text what =
        difference.suspects().size() > 1
            ? Text.of(HeadlineMsg.SEVERAL_DIFFER, Wording.of(difference.suspects()))
            : detection.keys().stream()
                .filter(keys -> keys.node().equals(node) && !keys.differences().isEmpty())
                .findFirst()
                .map(keys ->
                    keys.total() == 1
                        ? Text.of(
                            HeadlineMsg.DIFFERS_IN_KEY,
                            node,
                            shorten(keys.differences().getFirst().key()))
                        : Text.of(HeadlineMsg.DIFFERS_IN_KEYS, node, keys.total()))
                .orElseGet(() -> Text.of(HeadlineMsg.DIFFERS, node));
    List<NodeId> others =
        difference.groups().stream()
            .flatMap(group -> group.nodes().stream())
            .filter(each -> !difference.suspects().contains(each))
            .toList();
    return others.size() < 2
        ? what
        : Wording.joinSentences(what, Text.of(HeadlineMsg.OTHERS_AGREE, Wording.of(others)));
  }

  private static String shorten(String key) {
    return key.codePointCount(0, key.length()) <= KEY_CHARS
        ? key
        : key.substring(0, key.offsetByCodePoints(0, KEY_CHARS)) + "…";
  }
}
