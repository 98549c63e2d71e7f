package io.lifeboat.console.ui.data;

import io.lifeboat.cluster.command.OperatorCommand.RestoreBackup;
import io.lifeboat.cluster.command.OperatorCommand.VerifyBackup;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionView.BackupView;
import io.lifeboat.console.application.state.DetectionView.Integrity;
import io.lifeboat.console.ui.action.ActionItem;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.control.ActionButton;
import io.lifeboat.console.ui.data.HistoryModel.Repair;
import io.lifeboat.console.ui.display.Clock;
import io.lifeboat.console.ui.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Lists repairs, backups with their actions, and related events. */
final class HistoryPage extends VBox {
  private final Actions actions;
  private final I18n i18n;
  private final LongConsumer onOpen;
  private final GridPane repairs = new GridPane();
  private final GridPane backups = new GridPane();
  private final VBox told = new VBox();
  private final Map<String, List<BackupButton>> backupButtons = new LinkedHashMap<>();
  private @Nullable HistoryModel last;

  /** A backup's button and its command. */
  private record BackupButton(ActionButton button, ActionItem item) {}

  HistoryPage(Actions actions, I18n i18n, LongConsumer onOpen) {
    this.actions = actions;
    this.i18n = i18n;
    this.onOpen = onOpen;
    getStyleClass().add("detection-page");
    repairs.setId("repairs");
    repairs.getStyleClass().add("history-grid");
    backups.setId("backups");
    backups.getStyleClass().add("history-grid");
    told.setId("detections-told");
    told.getStyleClass().add("detections-told");
    getChildren()
        .addAll(
            heading(DetectionPanelMsg.REPAIRS_HEADING),
            repairs,
            heading(DetectionPanelMsg.BACKUPS_HEADING),
            backups,
            heading(DetectionPanelMsg.TOLD_HEADING),
            told);
  }

  private Label heading(DetectionPanelMsg key) {
    Label label = new Label();
    label.textProperty().bind(i18n.bind(key));
    label.getStyleClass().add("panel-heading");
    return label;
  }

  void show(ConsoleState state) {
    HistoryModel model = HistoryModel.of(state);
    if (!model.equals(last)) {
      last = model;
      showRepairs(model.repairs());
      showBackups(model.backups());
      showEvents(model.told());
    }
    showBackupButtons();
  }

  private void showRepairs(List<Repair> all) {
    repairs.getChildren().clear();
    if (all.isEmpty()) {
      repairs.add(placeholder(DetectionPanelMsg.REPAIRS_NONE), 0, 0);
      return;
    }
    repairs.addRow(
        0,
        columnHeader(DetectionPanelMsg.COLUMN_NODE),
        columnHeader(DetectionPanelMsg.COLUMN_REPAIR),
        columnHeader(DetectionPanelMsg.COLUMN_PHASE),
        columnHeader(DetectionPanelMsg.COLUMN_DETECT),
        columnHeader(DetectionPanelMsg.COLUMN_TIME));
    int line = 1;
    for (Repair repair : all) {
      repairs.addRow(
          line++,
          new Label(repair.node().toString()),
          new Label(i18n.text(repair.how())),
          new Label(
              i18n.text(
                  switch (repair.phase()) {
                    case STARTED -> DetectionPanelMsg.PHASE_STARTED;
                    case COMPLETED -> DetectionPanelMsg.PHASE_COMPLETED;
                    case FAILED -> DetectionPanelMsg.PHASE_FAILED;
                  })),
          secondsLabel(repair.detectSeconds()),
          secondsLabel(repair.repairSeconds()));
    }
  }

  private Label secondsLabel(@Nullable Double value) {
    Label label = new Label(value == null ? "–" : i18n.number(value, 2) + " s");
    label.getStyleClass().add("figure");
    label.setMaxWidth(Double.MAX_VALUE);
    label.setAlignment(Pos.CENTER_RIGHT);
    return label;
  }

  private void showBackups(List<BackupView> all) {
    backups.getChildren().clear();
    backupButtons.clear();
    if (all.isEmpty()) {
      backups.add(placeholder(DetectionPanelMsg.BACKUPS_NONE), 0, 0);
      return;
    }

    int line = 0;
    for (BackupView view : all) {
      backups.addRow(line++, backupCells(view));
    }
    showBackupButtons();
  }

  private Node[] backupCells(BackupView view) {
    BackupInfo backup = view.backup();
    String damage = view.damage();
    IntegrityMark mark = new IntegrityMark();
    mark.show(damage == null ? Integrity.SOUND : Integrity.DAMAGED);
    Label facts =
        new Label(
            i18n.text(
                DetectionPanelMsg.BACKUP_FACTS,
                backup.index(),
                backup.keys(),
                FileSizeFormatter.format(backup.bytes(), i18n)));
    facts.getStyleClass().add("muted");
    List<BackupButton> pair = new ArrayList<>();
    for (ActionItem item :
        List.of(
            actions.item("verify", new VerifyBackup(backup.name())),
            actions.item("restore", new RestoreBackup(backup.name(), true)))) {
      ActionButton button =
          new ActionButton(item.id() + "-" + backup.name(), () -> actions.submit(item.command()));
      button.button().getStyleClass().add("small");
      pair.add(new BackupButton(button, item));
    }
    backupButtons.put(backup.name(), pair);
    Label name = new Label(backup.name());
    name.setMinWidth(Region.USE_PREF_SIZE);
    VBox words = new VBox(name, facts);
    if (damage != null) {
      Label why = new Label(damage);
      why.setWrapText(true);
      words.getChildren().add(why);
    }
    HBox buttons = new HBox(4);
    pair.forEach(backupButton -> buttons.getChildren().add(backupButton.button()));
    return new Node[] {mark, words, buttons};
  }

  /** The available backup actions depend on the cluster's state. */
  private void showBackupButtons() {
    for (List<BackupButton> pair : backupButtons.values()) {
      for (BackupButton backupButton : pair) {
        ActionItem now = actions.item(backupButton.item().id(), backupButton.item().command());
        DetectionPanelMsg name =
            backupButton.item().id().equals("verify")
                ? DetectionPanelMsg.VERIFY
                : DetectionPanelMsg.RESTORE;
        backupButton.button().show(i18n.text(name), i18n.text(now.statusText()), now.isPossible());
      }
    }
  }

  private void showEvents(List<ClusterEvent> all) {
    told.getChildren().clear();
    if (all.isEmpty()) {
      told.getChildren().add(placeholder(DetectionPanelMsg.TOLD_NONE));
    }
    for (ClusterEvent occurrence : all) {
      Label time = new Label(Clock.formatAbsolute(occurrence.atMicros()));
      time.getStyleClass().add("muted");
      time.setMinWidth(Region.USE_PREF_SIZE);
      Hyperlink title = new Hyperlink(i18n.text(occurrence.title()));
      title.setId("told-" + occurrence.sequence());
      title.setWrapText(true);
      title.setMinWidth(0);
      title.getStyleClass().add("told-title");
      title.setOnAction(e -> onOpen.accept(occurrence.sequence()));
      HBox row = new HBox(8, time, title);
      row.setAlignment(Pos.BASELINE_LEFT);
      told.getChildren().add(row);
    }
  }

  private Label columnHeader(DetectionPanelMsg key) {
    Label label = new Label(i18n.text(key));
    label.getStyleClass().add("column-head");
    return label;
  }

  private Label placeholder(DetectionPanelMsg key) {
    Label label = new Label(i18n.text(key));
    label.getStyleClass().add("empty-words");
    label.setWrapText(true);
    return label;
  }

  void refresh() {
    last = null;
  }
}
