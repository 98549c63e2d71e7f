package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillKeys;
import io.lifeboat.console.application.training.drill.score.IntactReplicaTracker.Defect;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Wrong states that may have stopped showing although nobody replaced them. Writing a key again
 * makes the replicas agree on it, and says nothing about the rest of a damaged state.
 *
 * @param restartable nodes whose state a restart replaces, or shows to be sound
 * @param overwritten nodes that need a new copy, because a restart would find nothing wrong
 * @param struckKeys the keys that faults were aimed at
 * @param writes the trainee's commands that wrote such keys
 * @param outsideWrite the first such write that came from a terminal, or null
 */
record MaskedDamage(
    NodeSet restartable,
    NodeSet overwritten,
    Set<String> struckKeys,
    List<TraineeAction> writes,
    ObservedStore.@Nullable Change outsideWrite) {
  static final MaskedDamage NONE =
      new MaskedDamage(NodeSet.NONE, NodeSet.NONE, Set.of(), List.of(), null);

  MaskedDamage next(Fact fact) {
    return switch (fact) {
      case Fact.CommandRequested f when f.command() instanceof NemesisCommand.ChangeState c ->
          withStruckKey(c.key());
      case Fact.CommandRequested f when f.command() instanceof NemesisCommand.ApplyWrongly c ->
          withStruckKey(Objects.requireNonNullElse(c.key(), ""));
      case Fact.NodeStarting f ->
          new MaskedDamage(
              restartable.minus(f.node()), overwritten, struckKeys, writes, outsideWrite);
      case Fact.StateReceived f -> replaced(f.node());
      case Fact.StoreDiscarded f -> replaced(f.node());
      case Fact.NodeRemoved f -> replaced(f.node());
      case Fact.RepairChanged f when f.phase() == RepairPhase.COMPLETED -> replaced(f.node());
      case Fact.BackupRestored _, Fact.HistoryRestarted _ ->
          new MaskedDamage(NodeSet.NONE, NodeSet.NONE, struckKeys, writes, outsideWrite);
      default -> this;
    };
  }

  /** A compaction alone can hide the damage of a database, so it counts from the start. */
  MaskedDamage withDamagedStore(NodeId node) {
    return new MaskedDamage(restartable.plus(node), overwritten, struckKeys, writes, outsideWrite);
  }

  /** After somebody other than the drill and its load has written this key. */
  MaskedDamage withWrite(
      String key,
      long atMicros,
      @Nullable TraineeAction action,
      Drill drill,
      IntactReplicaTracker copies) {
    NodeSet inMemory = copies.nodesWith(Defect.MEMORY);
    NodeSet inStore = copies.nodesWith(Defect.STORE);
    if ((inMemory.isEmpty() && inStore.isEmpty())
        || !(struckKeys.contains(key) || DrillKeys.holdsData(key, drill))) {
      return this;
    }
    return new MaskedDamage(
        restartable.or(inMemory),
        overwritten.or(inStore),
        struckKeys,
        Stream.concat(writes.stream(), Stream.ofNullable(action)).toList(),
        outsideWrite == null && action == null
            ? new ObservedStore.Change(atMicros, Text.of(DrillMsg.OBSERVED_REWRITTEN, key))
            : outsideWrite);
  }

  /** The nodes that look intact by now. */
  List<NodeId> nodes(IntactReplicaTracker copies) {
    return restartable.or(overwritten).stream()
        .filter(node -> !copies.lacking().containsKey(node))
        .toList();
  }

  private MaskedDamage withStruckKey(String key) {
    return new MaskedDamage(
        restartable,
        overwritten,
        ImmutableSet.copyOf(Sets.union(struckKeys, Set.of(key))),
        writes,
        outsideWrite);
  }

  private MaskedDamage replaced(NodeId node) {
    return new MaskedDamage(
        restartable.minus(node), overwritten.minus(node), struckKeys, writes, outsideWrite);
  }
}
