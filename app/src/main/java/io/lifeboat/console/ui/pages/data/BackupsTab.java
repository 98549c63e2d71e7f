package io.lifeboat.console.ui.pages.data;

import io.lifeboat.cluster.command.OperatorCommand.BackUp;
import io.lifeboat.cluster.command.OperatorCommand.RestoreBackup;
import io.lifeboat.cluster.command.OperatorCommand.VerifyBackup;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionState.BackupState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.CommandButton;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Sheet;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The backups, newest first, each with a bar for how much of the log it covers. */
final class BackupsTab extends Sheet {
  private final Actions actions;
  private final I18n i18n;
  private final CommandButton backUp;
  private final AutomaticSwitch schedule;
  private final GridPane grid = new GridPane();
  private final Card picture;
  private final Label now = Labels.wrapping("muted");
  private final List<Row> rows = new ArrayList<>();
  private List<String> names = List.of();

  private record Row(Label facts, ProgressBar bar, CommandButton verify, CommandButton restore) {}

  BackupsTab(ViewContext context) {
    super("backups");
    this.actions = context.actions();
    this.i18n = context.i18n();
    backUp = new CommandButton("backups-back-up", actions, i18n, "kit-primary");
    schedule = new AutomaticSwitch(SwitchName.SCHEDULED_BACKUP, actions, i18n);
    grid.getStyleClass().add("backup-grid");
    addTools(backUp);
    picture = new Card(grid, Labels.bound(i18n.bind(DetectionPanelMsg.BACKUPS_CAPTION), "muted"));
    addPicture(schedule, picture);
    createRows();
  }

  private void createRows() {
    rows.clear();
    grid.getChildren().clear();
    addBar(Labels.bound(i18n.bind(DetectionPanelMsg.BACKUPS_NOW)), now).setProgress(1);
    if (names.isEmpty()) {
      addBar(
          Labels.bound(i18n.bind(DetectionPanelMsg.BACKUPS_NO_ROW)),
          Labels.bound(i18n.bind(DetectionPanelMsg.BACKUPS_HINT), "muted"));
    }
    for (String name : names) {
      Label facts = Labels.wrapping("muted");
      facts.setId("facts-" + name);
      Row row =
          new Row(
              facts,
              addBar(Labels.of(name), facts),
              new CommandButton("verify-" + name, actions, i18n),
              new CommandButton("restore-" + name, actions, i18n, "destructive"));
      rows.add(row);
      grid.addRow(rows.size(), row.verify, row.restore);
    }
  }

  private ProgressBar addBar(Label name, Label facts) {
    ProgressBar bar = new ProgressBar(0);
    name.getStyleClass().add("kit-sentence");
    name.setLabelFor(bar);
    GridPane.setHgrow(bar, Priority.ALWAYS);
    VBox words = Boxes.column("backup-words", name, facts);
    grid.addRow(grid.getRowCount(), words, bar);
    return bar;
  }

  void show(ConsoleState state) {
    List<BackupState> backups = state.detection().backups().reversed();
    List<String> present = backups.stream().map(view -> view.backup().name()).toList();
    if (!present.equals(names)) {
      names = present;
      createRows();
    }
    long end = state.nodes().stream().mapToLong(ObservedNode::commitIndex).max().orElse(0);
    now.setText(i18n.text(DetectionPanelMsg.BACKUPS_INDEX, end));
    for (int i = 0; i < rows.size(); i++) {
      show(rows.get(i), backups.get(i), end);
    }
    // Backups made with an engine's own tools are not known here.
    Optional<Text> elsewhere = Unavailable.reason(new BackUp(), state);
    Labels.setShown(picture, elsewhere.isEmpty());
    Labels.setShown(schedule, elsewhere.isEmpty());
    boolean damaged = !backups.isEmpty() && backups.getFirst().damage() != null;
    Text sentence =
        backups.isEmpty()
            ? elsewhere.orElse(Text.of(DetectionPanelMsg.BACKUPS_NONE))
            : describeNewest(backups.getFirst());
    showSentence(i18n.text(sentence), damaged);
    backUp.show(actions.item("back-up", new BackUp()));
    schedule.show(state);
  }

  private static Text describeNewest(BackupState newest) {
    if (newest.damage() != null) {
      return Text.of(DetectionPanelMsg.BACKUPS_DAMAGED);
    }
    return newest.isFromAbandonedLog()
        ? Text.of(DetectionPanelMsg.BACKUPS_ABANDONED)
        : Text.of(DetectionPanelMsg.BACKUPS_NEWEST, newest.backup().index());
  }

  private void show(Row row, BackupState view, long end) {
    BackupInfo backup = view.backup();
    String damage = view.damage();
    String size = FileSizeFormatter.format(backup.bytes(), i18n);
    String facts =
        damage == null
            ? i18n.text(DetectionPanelMsg.BACKUP_FACTS, backup.index(), backup.keys(), size)
            : i18n.text(DetectionPanelMsg.BACKUP_DAMAGED, damage);
    if (view.isFromAbandonedLog()) {
      facts = i18n.text(DetectionPanelMsg.BACKUP_ABANDONED, facts);
    }
    row.facts.setText(
        view.beforeRestore() ? i18n.text(DetectionPanelMsg.BACKUP_BEFORE_RESTORE, facts) : facts);
    row.bar.setProgress(Math.min(1, (double) view.sharedIndex() / Math.max(1, end)));
    Labels.setTroubled(row.bar, damage != null);
    row.verify.show(
        Text.of(DetectionPanelMsg.VERIFY), actions.item("verify", new VerifyBackup(backup.name())));
    row.restore.show(
        Text.of(DetectionPanelMsg.RESTORE),
        actions.item("restore", new RestoreBackup(backup.name(), true)));
  }
}
