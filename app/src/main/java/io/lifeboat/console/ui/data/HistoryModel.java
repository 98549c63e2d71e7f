package io.lifeboat.console.ui.data;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.CommandView;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionView.BackupView;
import io.lifeboat.console.application.state.DetectionView.RepairView;
import io.lifeboat.console.application.state.narration.RecoveryFormatter;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The history of findings, repairs and backups.
 *
 * @param backups the backups, newest first
 * @param told the related events, newest first
 */
record HistoryModel(List<Repair> repairs, List<BackupView> backups, List<ClusterEvent> told) {
  private static final int TOLD = 40;
  private static final double MICROS_PER_SECOND = 1e6;

  /**
   * The latest repair of a node.
   *
   * @param detectSeconds the time from the damaging command to detection, or null if no command
   *     caused the damage
   * @param repairSeconds the time from detection to repair, or null until it is repaired
   */
  record Repair(
      NodeId node,
      Text how,
      RepairPhase phase,
      @Nullable Double detectSeconds,
      @Nullable Double repairSeconds) {}

  static HistoryModel of(ConsoleState state) {
    List<Repair> repairs =
        state.detection().repairs().entrySet().stream()
            .sorted(Comparator.comparingLong(e -> -e.getValue().startedMicros()))
            .map(e -> repair(state, e.getKey(), e.getValue()))
            .toList();
    List<BackupView> backups = new ArrayList<>(state.detection().backups());
    Collections.reverse(backups);
    List<ClusterEvent> told = new ArrayList<>();
    for (ClusterEvent occurrence : state.events()) {
      if (occurrence.category() == Category.DETECTION) {
        told.add(occurrence);
      }
    }
    Collections.reverse(told);
    return new HistoryModel(
        repairs, List.copyOf(backups), List.copyOf(told.subList(0, Math.min(TOLD, told.size()))));
  }

  private static Repair repair(ConsoleState state, NodeId node, RepairView view) {
    Long found = view.foundMicros();
    Long ended = view.endedMicros();
    Long damaged = found == null ? null : lastDamageMicros(state, node, found);
    boolean done = view.last().phase() == RepairPhase.COMPLETED;
    return new Repair(
        node,
        RecoveryFormatter.of(view.last().repair()),
        view.last().phase(),
        damaged == null || found == null ? null : (found - damaged) / MICROS_PER_SECOND,
        !done || found == null || ended == null ? null : (ended - found) / MICROS_PER_SECOND);
  }

  /** When a command last damaged the node before the finding. */
  private static @Nullable Long lastDamageMicros(
      ConsoleState state, NodeId node, long foundMicros) {
    Long at = null;
    for (CommandView command : state.commands()) {
      if (command.requestedAtMicros() <= foundMicros && isDamageTo(command.command(), node)) {
        at = command.requestedAtMicros();
      }
    }
    return at;
  }

  private static boolean isDamageTo(Command command, NodeId node) {
    return switch (command) {
      case NemesisCommand.DamageFiles c -> c.node().equals(node);
      case NemesisCommand.ChangeState c -> c.node().equals(node);
      case NemesisCommand.SlowDisk c -> c.node().equals(node);
      case NemesisCommand.WipeDisk c -> c.node().equals(node);
      case NemesisCommand.ApplyWrongly c -> c.node().equals(node);
      default -> false;
    };
  }
}
