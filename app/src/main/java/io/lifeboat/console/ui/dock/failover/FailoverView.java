package io.lifeboat.console.ui.dock.failover;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.failover.FailoverRow;
import io.lifeboat.console.application.state.failover.FailoverTable;
import io.lifeboat.console.application.state.failover.Milestone;
import io.lifeboat.console.application.state.failover.Reading;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Keystrokes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.FailoverMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Themes;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Rectangle;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** The recent failovers, newest first, with nodes, cause, durations and client impact. */
public final class FailoverView extends BorderPane {
  private final I18n i18n;
  private final Appearance appearance;
  private final Consumer<FailoverRow> onSelect;
  private final FailoverFormatter texts;
  private final ObservableList<FailoverRow> rows = FXCollections.observableArrayList();
  private final TableView<FailoverRow> view = new TableView<>(rows);
  private final Label scale = new Label();
  private final Label spread = Labels.plain("muted");
  private final Label timeout = Labels.plain("muted");
  private final Map<Milestone, Rectangle> legend = new EnumMap<>(Milestone.class);
  private final FlowPane legendLine = new FlowPane(10, 2);
  private ColumnWidths widths = ColumnWidths.NONE;
  private FailoverTable table = FailoverTable.of(ConsoleState.BLANK);
  private long seen = -1;

  /**
   * Creates an empty table.
   *
   * @param onSelect notified when the user chooses a failover
   */
  public FailoverView(I18n i18n, Appearance appearance, Consumer<FailoverRow> onSelect) {
    this.i18n = i18n;
    this.appearance = appearance;
    this.onSelect = onSelect;
    this.texts = new FailoverFormatter(i18n);
    setId("failovers");
    getStyleClass().add("failover-table");
    setMinSize(280, 0);
    buildTable();
    view.setMinHeight(0);
    setCenter(view);
    setBottom(createFooter());
    i18n.languageProperty().addListener((o, was, is) -> refresh());
    appearance.themeProperty().addListener((o, was, is) -> refresh());
    appearance.textScaleProperty().addListener((o, was, is) -> sizeColumns());
    refresh();
  }

  private void buildTable() {
    view.setId("failover-rows");
    view.getStyleClass().addAll("dense", "striped");
    view.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_NEXT_COLUMN);
    view.setPlaceholder(Labels.line(i18n.bind(FailoverMsg.NONE), "empty-words"));
    column(
        FailoverMsg.COLUMN_NUMBER,
        FailoverMsg.COLUMN_NUMBER,
        row -> Integer.toString(row.failover().number()),
        texts::describe);
    column(
        FailoverMsg.COLUMN_LEADER,
        FailoverMsg.COLUMN_LEADER_LONG,
        texts::formatLeaderChange,
        texts::describe);
    column(FailoverMsg.COLUMN_CAUSE, FailoverMsg.COLUMN_CAUSE, texts::cause, texts::describe);
    scale.setId("failover-scale");
    addColumn(scale, BarCell::new).getStyleClass().add("bar-column");
    for (Milestone milestone : Milestone.values()) {
      TableColumn<FailoverRow, FailoverRow> column =
          column(
              FailoverFormatter.NAMES.key(milestone),
              FailoverFormatter.LONG_NAMES.key(milestone),
              row -> texts.formatReading(row.reading(milestone)),
              row -> texts.describe(milestone, row.reading(milestone)));
      column.setCellFactory(c -> new MilestoneCell(milestone));
      column.getStyleClass().add("figures-column");
    }
    column(FailoverMsg.COLUMN_GAP, FailoverMsg.GAP_LONG, texts::formatGap, texts::describeGap)
        .getStyleClass()
        .add("figures-column");
    // Not on selection: the timeline replaces this table, which the arrow keys must not do.
    view.setRowFactory(
        table -> {
          TableRow<FailoverRow> row = new TableRow<>();
          row.setOnMouseClicked(e -> open(row.getItem()));
          return row;
        });
    view.addEventFilter(
        KeyEvent.KEY_PRESSED,
        e -> {
          if (e.getCode() == KeyCode.ENTER) {
            open(view.getSelectionModel().getSelectedItem());
          }
        });
    view.addEventFilter(
        KeyEvent.KEY_PRESSED,
        e -> {
          if (Keystrokes.isShortcut(e, KeyCode.C)) {
            copyToClipboard();
            e.consume();
          }
        });
  }

  private TableColumn<FailoverRow, FailoverRow> column(
      MessageKey name,
      MessageKey longName,
      Function<FailoverRow, String> text,
      Function<FailoverRow, String> explained) {
    Label head = Labels.line(i18n.bind(name));
    head.setTooltip(Tooltips.bound(i18n.bind(longName)));
    return addColumn(head, () -> new TextCell(text, explained));
  }

  private TableColumn<FailoverRow, FailoverRow> addColumn(
      Label head, Supplier<TableCell<FailoverRow, FailoverRow>> cell) {
    TableColumn<FailoverRow, FailoverRow> column = new TableColumn<>();
    column.setGraphic(head);
    column.setSortable(false);
    column.setReorderable(false);
    column.setCellValueFactory(data -> new ReadOnlyObjectWrapper<>(data.getValue()));
    column.setCellFactory(c -> cell.get());
    view.getColumns().add(column);
    return column;
  }

  private void sizeColumns() {
    ColumnWidths next =
        ColumnWidths.of(
            texts.columnHeaders(table), texts.cells(table), Themes.textPx(appearance.textScale()));
    if (!next.equals(widths)) {
      widths = next;
      next.apply(view.getColumns());
      // By itself the table shares out its width only when that changes.
      view.getColumnResizePolicy().call(new TableView.ResizeFeatures<>(view, null, 0.0));
    }
  }

  @Override
  protected void layoutChildren() {
    // In a short panel the rows take priority over the legend. Each bar has a tooltip.
    boolean roomy = getHeight() > Themes.textPx(appearance.textScale()) * 19;
    legendLine.setVisible(roomy && !rows.isEmpty());
    legendLine.setManaged(roomy);
    super.layoutChildren();
  }

  private Region createFooter() {
    spread.setId("failover-spread");
    spread.setWrapText(true);
    legendLine.setAlignment(Pos.CENTER_LEFT);
    for (Milestone milestone : Milestone.values()) {
      Rectangle shade = new Rectangle(12, 10);
      shade.getStyleClass().add("legend-shade");
      legend.put(milestone, shade);
      Label name = Labels.line(i18n.bind(FailoverFormatter.NAMES.key(milestone)), "muted");
      name.setGraphic(shade);
      legendLine.getChildren().add(name);
    }
    legendLine.getChildren().add(timeout);
    Button copy =
        Buttons.icon(
            "failover-copy",
            MaterialDesignC.CONTENT_COPY,
            i18n.bind(FailoverMsg.COPY),
            this::copyToClipboard,
            "small",
            "icon-toggle");
    copy.disableProperty().bind(Bindings.isEmpty(rows));
    VBox words = new VBox(2, spread, legendLine);
    HBox.setHgrow(words, Priority.ALWAYS);
    words.setMinWidth(0);
    HBox foot = Boxes.centredRow(8, words, copy);
    foot.getStyleClass().add("failover-foot");
    return foot;
  }

  private void copyToClipboard() {
    Clipboard.getSystemClipboard()
        .setContent(Map.of(DataFormat.PLAIN_TEXT, texts.toClipboardText(table)));
  }

  /** Updates the view; touches only rows that have changed. */
  public void show(ConsoleState state) {
    if (state.lastSequence() == seen) {
      return;
    }
    seen = state.lastSequence();
    FailoverTable next = FailoverTable.of(state);
    if (!next.equals(table)) {
      boolean sameScale =
          next.scaleMs() == table.scaleMs()
              && next.electionTimeoutMs() == table.electionTimeoutMs();
      table = next;
      update(sameScale);
    }
  }

  private void open(@Nullable FailoverRow row) {
    if (row != null) {
      onSelect.accept(row);
    }
  }

  private void update(boolean sameScale) {
    FailoverRow selected = view.getSelectionModel().getSelectedItem();
    if (rows.size() == table.rows().size()) {
      for (int i = 0; i < rows.size(); i++) {
        if (!rows.get(i).equals(table.rows().get(i))) {
          rows.set(i, table.rows().get(i));
        }
      }
    } else {
      rows.setAll(table.rows());
    }
    reselect(selected);
    if (!sameScale) {
      view.refresh();
    }
    sizeColumns();
    showFooter();
  }

  private void reselect(@Nullable FailoverRow selected) {
    for (int i = 0; selected != null && i < rows.size(); i++) {
      if (rows.get(i).failover().number() == selected.failover().number()) {
        view.getSelectionModel().select(i);
      }
    }
  }

  private void refresh() {
    view.refresh();
    sizeColumns();
    showFooter();
  }

  private void showFooter() {
    scale.setText(texts.formatScale(table));
    timeout.setText(
        "┊ " + i18n.text(FailoverMsg.LEGEND_TIMEOUT, texts.formatTime(table.electionTimeoutMs())));
    legend.forEach(
        (milestone, shade) ->
            shade.setFill(FailoverBar.milestoneColour(milestone, appearance.theme().palette())));
    spread.setText(texts.formatStatistics(table));
    Labels.setShown(spread, table.hasDistribution());
    requestLayout();
  }

  /** A text cell with a tooltip. */
  private static class TextCell extends TableCell<FailoverRow, FailoverRow> {
    private final Function<FailoverRow, String> words;
    private final Function<FailoverRow, String> explained;
    private final Tooltip tooltip = Tooltips.wrapping();

    TextCell(Function<FailoverRow, String> words, Function<FailoverRow, String> explained) {
      this.words = words;
      this.explained = explained;
    }

    @Override
    protected void updateItem(@Nullable FailoverRow row, boolean empty) {
      super.updateItem(row, empty);
      if (row == null || empty) {
        setText(null);
        setTooltip(null);
        return;
      }
      setText(words.apply(row));
      tooltip.setText(explained.apply(row));
      setTooltip(tooltip);
    }
  }

  /** A duration cell. Unfinished and unknown durations have distinct styles. */
  private final class MilestoneCell extends TextCell {
    private final Milestone milestone;

    MilestoneCell(Milestone milestone) {
      super(
          row -> texts.formatReading(row.reading(milestone)),
          row -> texts.describe(milestone, row.reading(milestone)));
      this.milestone = milestone;
    }

    @Override
    protected void updateItem(@Nullable FailoverRow row, boolean empty) {
      super.updateItem(row, empty);
      getStyleClass().removeAll("so-far", "not-known");
      if (row != null && !empty) {
        Reading reading = row.reading(milestone);
        if (reading instanceof Reading.Pending) {
          getStyleClass().add("so-far");
        } else if (reading instanceof Reading.Unknown) {
          getStyleClass().add("not-known");
        }
      }
    }
  }

  /** The bar cell, described by the row's text. */
  private final class BarCell extends TableCell<FailoverRow, FailoverRow> {
    private final FailoverBar bar = new FailoverBar(appearance.theme().palette());
    private final Tooltip tooltip = Tooltips.wrapping();

    BarCell() {
      bar.prefWidthProperty().bind(widthProperty().subtract(12));
    }

    @Override
    protected void updateItem(@Nullable FailoverRow row, boolean empty) {
      super.updateItem(row, empty);
      if (row == null || empty) {
        setGraphic(null);
        setTooltip(null);
        return;
      }
      bar.show(row, table, appearance.theme().palette());
      setGraphic(bar);
      String text = texts.describe(row);
      tooltip.setText(text);
      setTooltip(tooltip);
      setAccessibleText(text);
    }
  }
}
