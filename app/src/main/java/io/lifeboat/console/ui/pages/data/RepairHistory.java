package io.lifeboat.console.ui.pages.data;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionState.RepairState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.narration.RecoveryFormatter;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.ui.kit.control.DurationFormatter;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.TextTable;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Comparator;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The latest repair of each node, with the time to find the damage and the time to repair it. */
final class RepairHistory extends VBox {
  private static final KeysByName<RepairPhase> PHASES =
      KeysByName.of(RepairPhase.class, DetectionPanelMsg.class, "phase-*");

  private final I18n i18n;
  private final Label heading = Labels.wrapping("kit-title");
  private final TextTable table;

  RepairHistory(I18n i18n) {
    this.i18n = i18n;
    table =
        new TextTable(
            "repairs",
            i18n,
            DetectionPanelMsg.COLUMN_NODE,
            DetectionPanelMsg.COLUMN_REPAIR,
            DetectionPanelMsg.COLUMN_PHASE,
            DetectionPanelMsg.COLUMN_DETECT,
            DetectionPanelMsg.COLUMN_TIME);
    getChildren().addAll(heading, table);
  }

  void show(ConsoleState state) {
    List<List<String>> rows = rows(state, i18n);
    heading.setText(
        i18n.text(
            rows.isEmpty() ? DetectionPanelMsg.REPAIRS_NONE : DetectionPanelMsg.REPAIRS_HEADING));
    table.show(rows);
  }

  static List<List<String>> rows(ConsoleState state, I18n i18n) {
    return state.detection().repairs().values().stream()
        .sorted(Comparator.comparingLong(RepairState::startedMicros).reversed())
        .map(repair -> row(state, repair, i18n))
        .toList();
  }

  private static List<String> row(ConsoleState state, RepairState view, I18n i18n) {
    Fact.RepairChanged last = view.last();
    Long found = view.foundMicros();
    return List.of(
        i18n.nameOf(last.node()),
        i18n.text(RecoveryFormatter.of(last.repair())),
        i18n.text(PHASES.key(last.phase())),
        between(found == null ? null : lastDamageMicros(state, last.node(), found), found, i18n),
        between(found, last.phase() == RepairPhase.COMPLETED ? view.endedMicros() : null, i18n));
  }

  private static String between(@Nullable Long from, @Nullable Long to, I18n i18n) {
    return from == null || to == null ? "–" : DurationFormatter.of(to - from, i18n);
  }

  /** When a command last damaged the node before the finding. */
  private static @Nullable Long lastDamageMicros(
      ConsoleState state, NodeId node, long foundMicros) {
    Long at = null;
    for (LoggedCommand command : state.commands()) {
      if (command.requestedAtMicros() <= foundMicros && isDamageTo(command.command(), node)) {
        at = command.requestedAtMicros();
      }
    }
    return at;
  }

  private static boolean isDamageTo(Command command, NodeId node) {
    return CommandType.of(command).causes(FaultKind::isDamage)
        && Arguments.of(command).node().equals(node);
  }
}
