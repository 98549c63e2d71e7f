package io.lifeboat.console.ui.side.node;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LockNotice;
import io.lifeboat.console.ui.kit.control.RoleMark;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.side.node.NodePanelModel.Comparison;
import io.lifeboat.console.ui.side.node.NodePanelModel.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * The selected node: the actions on it, whether it runs, what it believes, and its details. The
 * effect of the action under the pointer takes the place of the details.
 */
public final class NodePanel extends VBox {
  private static final PseudoClass ABNORMAL = PseudoClass.getPseudoClass("abnormal");

  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final Label empty;
  private final RoleMark mark = new RoleMark("", 40);
  private final Label name = Labels.plain("face-name");
  private final Label role = Labels.plain("face-role");
  private final GridPane comparison = new GridPane();
  private final Label disagreement = Labels.wrapping("disagreement");
  private final Label reason = Labels.wrapping("disagreement");
  private final GridPane checks = Boxes.grid("figures", 3);
  private final GridPane indexes = Boxes.grid("figures", 3);
  private final GridPane rows = new GridPane();
  private final NodeActions buttons;
  private final Label preview = Labels.wrapping("preview-line");
  private final Label terminal = Labels.wrapping("preview-terminal", "command-line");
  private final VBox details;
  private final VBox body;
  private final Map<String, Label> values = new HashMap<>();
  private List<Text> arranged = List.of();
  private @Nullable Language arrangedIn;
  private @Nullable NodePanelModel last;

  public NodePanel(ViewContext context, Node durationChooser, Consumer<NodeId> openFaultForm) {
    this.display = context.display();
    this.actions = context.actions();
    this.i18n = context.i18n();
    setId("faceplate");
    getStyleClass().add("panel");
    empty = Labels.bound(i18n.bind(UiMsg.FACE_EMPTY), "empty-words");
    name.setId("face-name");
    role.setId("face-role");
    disagreement.setId("face-disagreement");
    preview.setId("face-preview");
    preview.setMaxWidth(Double.MAX_VALUE);
    buttons = new NodeActions("", context, openFaultForm, this::showPreview);
    terminal.setId("face-terminal");
    terminal.setMaxWidth(Double.MAX_VALUE);
    Labels.showOrHide(terminal, null);
    Label revert = Labels.line(i18n.bind(UiMsg.FAULT_DURATION), "column-head");
    VBox words = new VBox(name, role);
    words.setMinWidth(0);
    HBox.setHgrow(words, Priority.ALWAYS);
    HBox head = Boxes.centredRow(12, mark, words);
    comparison.getStyleClass().add("comparison");
    rows.getStyleClass().add("value-rows");
    // What can grow goes below the buttons, so that they never move.
    details =
        Boxes.column("faceplate-body", disagreement, reason, checks, comparison, indexes, rows);
    StackPane below = new StackPane(details, new VBox(4, preview, terminal));
    below.getChildren().getLast().setMouseTransparent(true);
    body =
        Boxes.column(
            "faceplate-body",
            head,
            buttons,
            Boxes.centredRow(6, revert, durationChooser),
            new LockNotice("node", context),
            below);
    getChildren().addAll(empty, body);
    i18n.languageProperty().addListener((o, was, is) -> refresh());
    display.faultDurationMsProperty().addListener((o, was, is) -> showActions());
    showModel(null);
  }

  public void show(ConsoleState state) {
    Optional<NodePanelModel> model =
        NodePanelModel.of(state, display.selected())
            .map(all -> display.showsDetails().get() ? all : all.withoutDetails());
    if (!model.equals(Optional.ofNullable(last))) {
      showModel(model.orElse(null));
    }
    showActions();
  }

  private void refresh() {
    showModel(last);
    showActions();
  }

  private void showModel(@Nullable NodePanelModel model) {
    last = model;
    Labels.setShown(empty, model == null);
    Labels.setShown(body, model != null);
    if (model == null) {
      return;
    }
    mark.setMark(model.mark());
    mark.showNode(model.node(), i18n.nameOf(model.node()));
    name.setText(i18n.nameOf(model.node()));
    role.setText(i18n.text(model.role()));
    Labels.showOrHide(disagreement, i18n, model.disagreement());
    Labels.showOrHide(reason, i18n, model.statusReason());
    arrange(model);
    fill(model);
  }

  /**
   * Rebuilds the rows only if their structure changed. Creating a label costs a hundred times more
   * than setting its text.
   */
  private void arrange(NodePanelModel model) {
    List<Text> next = new ArrayList<>();
    next.add(Text.of(UiMsg.FACE_BELIEF, model.node()));
    model.comparisons().forEach(item -> next.add(item.label()));
    model.indexes().forEach(row -> next.add(row.label()));
    model.rows().forEach(row -> next.add(row.label()));
    if (next.equals(arranged) && i18n.language() == arrangedIn) {
      return;
    }
    arranged = next;
    arrangedIn = i18n.language();
    values.clear();
    arrangeComparison(model);
    arrangeFigures(checks, model.checks());
    arrangeFigures(indexes, model.indexes());
    Labels.setShown(indexes, !model.indexes().isEmpty());
    rows.getChildren().clear();
    int line = 0;
    for (Row row : model.rows()) {
      Label value = createValueLabel("face-" + row.id());
      value.setWrapText(true);
      Label label = label(row.label());
      if (NodePanelModel.SUSPICION.equals(row.id())) {
        label.setTooltip(Tooltips.of(i18n.text(DetectionPanelMsg.PHI_MEANS)));
        value.setTooltip(label.getTooltip());
      }
      rows.add(label, 0, line);
      rows.add(value, 1, line);
      line++;
    }
  }

  private void arrangeFigures(GridPane grid, List<Row> figures) {
    grid.getChildren().clear();
    for (Row row : figures) {
      Label caption = Labels.line(i18n.text(row.label()), "figure-caption");
      grid.addRow(0, new VBox(createValueLabel("face-" + row.id()), caption));
    }
  }

  private void arrangeComparison(NodePanelModel model) {
    comparison.getChildren().clear();
    comparison.add(Labels.line(i18n.text(UiMsg.FACE_BELIEF, model.node()), "column-head"), 1, 0);
    comparison.add(Labels.line(i18n.text(UiMsg.FACE_TRUTH), "column-head"), 2, 0);
    int line = 1;
    for (Comparison item : model.comparisons()) {
      comparison.add(label(item.label()), 0, line);
      comparison.add(createValueLabel("face-belief-" + line), 1, line);
      comparison.add(createValueLabel("face-truth-" + line), 2, line);
      line++;
    }
  }

  private void fill(NodePanelModel model) {
    int line = 1;
    for (Comparison item : model.comparisons()) {
      fill("face-belief-" + line, item.belief(), item.disagrees());
      fill("face-truth-" + line, item.truth(), false);
      line++;
    }
    model.checks().forEach(row -> fill("face-" + row.id(), row.value(), row.abnormal()));
    model.indexes().forEach(row -> fill("face-" + row.id(), row.value(), false));
    model.rows().forEach(row -> fill("face-" + row.id(), row.value(), row.abnormal()));
  }

  private void fill(String id, Text text, boolean abnormal) {
    Label value = Objects.requireNonNull(values.get(id));
    value.setText(i18n.text(text));
    value.pseudoClassStateChanged(ABNORMAL, abnormal);
  }

  private Label label(Text text) {
    return Boxes.uncut(Labels.line(i18n.text(text), "row-label"));
  }

  private Label createValueLabel(String id) {
    Label label = Labels.plain("row-value");
    label.setId(id);
    values.put(id, label);
    return label;
  }

  private void showActions() {
    buttons.show();
    showPreview();
  }

  private void showPreview() {
    Optional<ActionItem> pointed = buttons.pointedAction();
    List<String> lines = pointed.map(actions::terminalLinesOf).orElse(List.of());
    Labels.showOrHide(terminal, lines.isEmpty() ? null : "$ " + String.join("\n$ ", lines));
    Labels.showOrHide(
        preview, pointed.map(item -> i18n.text(markIfLive(actions.effectOf(item)))).orElse(null));
    details.setOpacity(pointed.isPresent() ? 0 : 1);
  }

  /** Actions apply to the running cluster, also while the panel shows an earlier moment. */
  private Text markIfLive(Text effect) {
    return display.isLive() || actions.isRecording()
        ? effect
        : Text.of(AlarmBoardMsg.BANNER_LIVE, effect);
  }
}
