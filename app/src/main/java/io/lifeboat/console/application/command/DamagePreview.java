package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.CommandKey;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;

/** Describes what damage to a node's data would do. */
final class DamagePreview {
  private DamagePreview() {}

  static Text describeDamage(DamageFiles command, ConsoleState state) {
    NodeId node = command.node();
    Text record = describeRecord(command.index());
    Text what = Text.of(CommandKey.PREVIEW.of(command.damage()), node, command.bits(), record);
    boolean runs =
        state.node(node).filter(observed -> observed.status() == NodeStatus.RUNNING).isPresent();
    return runs ? joinSentences(what, Text.of(CommandMsg.PREVIEW_ENGINE_BLIND)) : what;
  }

  private static Text describeRecord(long index) {
    if (index == DamageFiles.NEWEST) {
      return Text.of(CommandMsg.PREVIEW_NEWEST_RECORD);
    }
    return index == 0
        ? Text.of(CommandMsg.PREVIEW_RANDOM_RECORD)
        : Text.of(CommandMsg.PREVIEW_RECORD, index);
  }

  static Text describeIntactCopies(List<NodeId> damaged, ConsoleState state) {
    Topology left = state.topology().withSuspects(damaged);
    return Text.of(
        left.hasIntactMajority() ? CommandMsg.PREVIEW_SOUND_LEFT : CommandMsg.PREVIEW_NOT_SOUND,
        left.intactCopies().size(),
        left.voters().size());
  }
}
