package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ReplicaChecksum;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.RoleMark;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/**
 * One replica: its checksum, its files and its values. The rows have fixed heights, so columns line
 * up.
 */
final class ReplicaColumn extends Card {
  static final PseudoClass TROUBLE = PseudoClass.getPseudoClass("trouble");
  static final PseudoClass FAINT = PseudoClass.getPseudoClass("faint");
  private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");
  private static final PseudoClass BRIEF = PseudoClass.getPseudoClass("brief");

  /** A wrong value of this length fits its column in the largest type. */
  private static final int MAX_BRIEF_VALUE = 5;

  /** A longer value is set in two lines of smaller type, and has a tooltip. */
  private static final int MAX_SHORT_VALUE = 12;

  private final NodeId node;
  private final Actions actions;
  private static final double NAME_INSETS = 12;

  private final I18n i18n;
  private final FontIcon crown = new FontIcon(MaterialDesignC.CROWN);
  private final Label name = Labels.plain("replica-name");
  private final Label verdict = Labels.plain("replica-verdict");
  private final ChecksumPattern pattern = new ChecksumPattern();
  private final Label checksum = Labels.plain("replica-checksum");
  private final Label files = Labels.plain("replica-files");
  private final ActionButton repairButton;
  private final List<ValueCell> cells = new ArrayList<>();
  private Supplier<ActionItem> action;

  ReplicaColumn(NodeId node, int rows, Actions actions, I18n i18n) {
    this.node = node;
    this.actions = actions;
    this.i18n = i18n;
    action = () -> actions.repair(node);
    setId("replica-" + node);
    getStyleClass().add("replica");
    HBox.setHgrow(this, Priority.ALWAYS);
    name.setText(i18n.nameOf(node));
    name.setMinWidth(USE_PREF_SIZE);
    // A long name gets smaller type, and then loses its middle, because names differ at the end.
    if (!RoleMark.hasRoomFor(name.getText())) {
      name.getStyleClass().add("long-name");
      name.setMinWidth(0);
      name.maxWidthProperty().bind(widthProperty().subtract(NAME_INSETS));
      name.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
      name.setTooltip(Tooltips.of(name.getText()));
    }
    verdict.setId("verdict-" + node);
    FlowPane title = new FlowPane(name, verdict);
    title.getStyleClass().addAll("replica-row", "name-row");
    checksum.setId("checksum-" + node);
    files.setId("files-of-" + node);
    repairButton = new ActionButton("mend-" + node, () -> actions.submit(action.get().command()));
    getChildren()
        .addAll(
            title,
            row("checksum-row", checksum),
            row("files-row", files),
            row("action-row", repairButton));
    for (int i = 0; i < rows; i++) {
      cells.add(new ValueCell("value-" + node + "-" + i));
    }
    getChildren().addAll(cells);
  }

  static HBox row(String style, Node... content) {
    HBox row = new HBox(content);
    row.getStyleClass().addAll("replica-row", style);
    return row;
  }

  NodeId node() {
    return node;
  }

  void show(ColumnHead head) {
    ReplicaChecksum.Standing standing = head.checksum().standing();
    pseudoClassStateChanged(TROUBLE, standing.isTrouble());
    name.setGraphic(head.leads() ? crown : null);
    name.setAccessibleHelp(head.leads() ? i18n.text(ReplicasMsg.LEADER) : "");
    verdict.setText(i18n.text(head.verdict()));
    String digits = head.checksum().digits();
    checksum.setText(digits == null ? i18n.text(head.note()) : digits);
    checksum.setGraphic(digits == null ? null : pattern);
    checksum.pseudoClassStateChanged(FAINT, digits == null);
    checksum.pseudoClassStateChanged(
        TROUBLE,
        standing == ReplicaChecksum.Standing.DIFFERS
            || standing == ReplicaChecksum.Standing.DISPUTED);
    if (digits != null) {
      pattern.show(digits);
    }
    files.setText(i18n.text(head.files()));
    files.pseudoClassStateChanged(TROUBLE, head.hasBadFiles());
    if (!standing.isTrouble() && repairButton.isFocusWithin()) {
      requestFocus(); // The next control is a text field, which would swallow the shortcuts.
    }
    repairButton.setVisible(standing.isTrouble());
    if (standing.isTrouble()) {
      boolean awaitsScan = head.files().key() == ReplicasMsg.FILES_UNNOTICED;
      action =
          () ->
              awaitsScan
                  ? actions.item("scan", new OperatorCommand.ScrubNode(node))
                  : actions.repair(node);
      ActionItem item = action.get();
      repairButton.show(
          i18n.text(awaitsScan ? Text.of(ReplicasMsg.SCAN) : item.name()),
          i18n.text(item.statusText()),
          item.isPossible());
    }
  }

  void showValues(List<KeyRows.Row> rows, int column) {
    for (int i = 0; i < cells.size(); i++) {
      Label label = cells.get(i).label();
      Labels.setShown(cells.get(i), i < rows.size());
      if (i < rows.size()) {
        cells.get(i).setRowDiffers(rows.get(i).differs());
        KeyRows.Cell cell = rows.get(i).cells().get(column);
        String value = i18n.text(cell.text());
        boolean isLong = cell.tone() != KeyRows.Tone.FAINT && value.length() > MAX_SHORT_VALUE;
        if (!value.equals(label.getText())) {
          label.setTooltip(isLong ? new Tooltip(value) : null);
        }
        label.setText(value);
        label.pseudoClassStateChanged(LONG, isLong);
        label.pseudoClassStateChanged(BRIEF, value.length() <= MAX_BRIEF_VALUE);
        boolean isWrong = cell.tone() == KeyRows.Tone.WRONG;
        Text spoken = isWrong ? Text.of(ReplicasMsg.VALUE_DIFFERS, cell.text()) : cell.text();
        label.setAccessibleText(i18n.text(ReplicasMsg.CELL, rows.get(i).key(), node, spoken));
        label.pseudoClassStateChanged(TROUBLE, isWrong);
        label.pseudoClassStateChanged(FAINT, cell.tone() == KeyRows.Tone.FAINT);
      }
    }
  }
}
