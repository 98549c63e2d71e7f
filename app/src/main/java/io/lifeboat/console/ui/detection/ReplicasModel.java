package io.lifeboat.console.ui.detection;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionView;
import io.lifeboat.console.application.state.DetectionView.Integrity;
import io.lifeboat.console.application.state.DetectionView.StateVerdict;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.i18n.DetectionPanelMsg;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The result of the last replica comparison.
 *
 * @param groups the replicas grouped by digest; empty unless states differ
 * @param keys the keys whose values differ
 */
record ReplicasModel(Text verdict, List<Group> groups, List<Fact.KeysDiffer> keys) {

  /** Replicas with the same digest, and their verdict. */
  record Group(String digest, List<NodeId> nodes, Integrity soundness) {}

  static ReplicasModel of(ConsoleState state) {
    DetectionView view = state.detection();
    Fact.ReplicasDiffer difference = view.difference();
    if (difference != null) {
      return new ReplicasModel(verdict(difference), groups(difference), view.keys());
    }
    List<NodeId> equal = new ArrayList<>();
    long index = 0;
    long at = 0;
    for (var entry : view.states().entrySet()) {
      StateVerdict each = entry.getValue();
      if (each.soundness() == Integrity.SOUND && each.index() >= index) {
        if (each.index() > index) {
          equal.clear();
        }
        index = each.index();
        at = each.atMicros();
        equal.add(entry.getKey());
      }
    }
    Text verdict =
        equal.isEmpty()
            ? Text.of(DetectionPanelMsg.REPLICAS_NOT_COMPARED)
            : Text.of(
                DetectionPanelMsg.REPLICAS_EQUAL,
                index,
                Actions.formatNodes(equal),
                AgeFormatter.format(at, state.nowMicros()));
    return new ReplicasModel(verdict, List.of(), List.of());
  }

  private static Text verdict(Fact.ReplicasDiffer difference) {
    return difference.suspects().isEmpty()
        ? Text.of(DetectionPanelMsg.REPLICAS_CANNOT_TELL, difference.index())
        : Text.of(
            DetectionPanelMsg.REPLICAS_DIFFER,
            difference.index(),
            Actions.formatNodes(difference.suspects()));
  }

  private static List<Group> groups(Fact.ReplicasDiffer difference) {
    return difference.groups().stream()
        .map(
            group ->
                new Group(
                    group.digest(),
                    group.nodes().stream().sorted().toList(),
                    difference.suspects().isEmpty()
                        ? Integrity.NOT_KNOWN
                        : difference.suspects().containsAll(group.nodes())
                            ? Integrity.DAMAGED
                            : Integrity.SOUND))
        .sorted(Comparator.comparingInt((Group group) -> -group.nodes().size()))
        .toList();
  }
}
