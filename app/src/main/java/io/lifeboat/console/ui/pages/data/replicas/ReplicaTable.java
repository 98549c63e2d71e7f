package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** A column for each replica, next to the names of the rows. */
final class ReplicaTable extends VBox {
  private static final PseudoClass NARROW = PseudoClass.getPseudoClass("narrow");

  /** The width that a column needs for a checksum of the full size. */
  private static final double COLUMN_EMS = 13.5;

  private final Actions actions;
  private final I18n i18n;
  private final HBox table = Boxes.row("replica-table");
  private final VBox names = Boxes.column("row-names");
  private final Label position = Labels.wrapping("caption");
  private final TextField search = new TextField();
  private final ActionButton compare;
  private final List<ValueCell> keys = new ArrayList<>();
  private final Label footer = Labels.plain("muted");
  private final Button fold;
  private boolean showsLoad;
  private List<ReplicaColumn> columns = List.of();
  private @Nullable KeyRows shownRows;

  ReplicaTable(
      int rows, Actions actions, I18n i18n, Runnable redraw, Consumer<String> onKeyClicked) {
    this.actions = actions;
    this.i18n = i18n;
    search.setId("find-key");
    Inputs.setPrompt(search, i18n.bind(ReplicasMsg.FIND));
    search.accessibleHelpProperty().bind(i18n.bind(ReplicasMsg.FIND_MEANS));
    search.textProperty().subscribe((was, is) -> redraw.run());
    search.setOnAction(e -> actions.submit(new OperatorCommand.FindKeys(search.getText().strip())));
    compare =
        new ActionButton(
            "compare-now", () -> actions.submit(new OperatorCommand.CompareReplicas()));
    VBox checksum = new VBox(Labels.bound(i18n.bind(ReplicasMsg.CHECKSUM), "kit-title"), position);
    names
        .getChildren()
        .addAll(
            ReplicaColumn.row("name-row", compare),
            ReplicaColumn.row("checksum-row", checksum),
            ReplicaColumn.row("files-row", Labels.bound(i18n.bind(ReplicasMsg.FILES), "kit-title")),
            ReplicaColumn.row("action-row", search));
    for (int i = 0; i < rows; i++) {
      ValueCell key = new ValueCell("key-" + i);
      key.label().setOnMouseClicked(e -> onKeyClicked.accept(key.label().getText()));
      keys.add(key);
    }
    names.getChildren().addAll(keys);
    footer.setId("more-keys");
    fold =
        Buttons.of(
            "fold-load-keys",
            () -> {
              showsLoad = !showsLoad;
              redraw.run();
            },
            "small");
    setVgrow(table, Priority.ALWAYS);
    getChildren().addAll(table, Boxes.row("replica-footer", footer, fold));
    i18n.languageProperty().subscribe(language -> shownRows = null);
  }

  void show(ConsoleState state, List<ColumnHead> heads) {
    List<NodeId> nodes = heads.stream().map(ColumnHead::node).toList();
    if (!nodes.equals(columns.stream().map(ReplicaColumn::node).toList())) {
      columns =
          nodes.stream().map(node -> new ReplicaColumn(node, keys.size(), actions, i18n)).toList();
      table.getChildren().setAll(columns);
      table.getChildren().addFirst(names);
      shownRows = null;
    }
    table.pseudoClassStateChanged(
        NARROW, getWidth() < (heads.size() + 1) * COLUMN_EMS * footer.getFont().getSize());
    long index = state.nodes().stream().mapToLong(ObservedNode::digestIndex).max().orElse(0);
    position.setText(
        index == 0 ? "" : i18n.text(ReplicasMsg.CHECKSUM_OF, Text.of(ReplicasMsg.INDEX, index)));
    ActionItem item = actions.item("compare", new OperatorCommand.CompareReplicas());
    compare.show(i18n, ReplicasMsg.COMPARE, item);
    for (int i = 0; i < heads.size(); i++) {
      columns.get(i).show(heads.get(i));
    }
    KeyRows rows = KeyRows.of(state, heads, search.getText().strip(), showsLoad);
    Labels.setShown(fold, rows.isFoldable());
    fold.setText(i18n.text(showsLoad ? ReplicasMsg.HIDE_LOAD : ReplicasMsg.SHOW_LOAD));
    if (!rows.equals(shownRows)) {
      shownRows = rows;
      showRows(rows.rows(), rows.footer());
    }
  }

  private void showRows(List<KeyRows.Row> rows, @Nullable Text leftOut) {
    for (int i = 0; i < keys.size(); i++) {
      Labels.setShown(keys.get(i), i < rows.size());
      if (i < rows.size()) {
        KeyRows.Row row = rows.get(i);
        keys.get(i).setRowDiffers(row.differs());
        Label name = keys.get(i).label();
        name.setText(KeyRows.verbatim(row.key()));
        name.pseudoClassStateChanged(ReplicaColumn.TROUBLE, row.differs());
        name.pseudoClassStateChanged(ReplicaColumn.FAINT, KeyRows.isOfLoad(row.key()));
      }
    }
    for (int i = 0; i < columns.size(); i++) {
      columns.get(i).showValues(rows, i);
    }
    boolean isReplay =
        leftOut != null
            && leftOut.key() == ReplicasMsg.PRESS_ENTER
            && !actions.item("find", new OperatorCommand.FindKeys("")).isPossible();
    footer.setText(
        leftOut == null ? "" : i18n.text(isReplay ? Text.of(ReplicasMsg.ONLY_RECORDED) : leftOut));
  }
}
