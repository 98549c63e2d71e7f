package io.lifeboat.console.ui.side.node;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Foldable;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * Shows the selected node's actions, its log, and its view of the cluster next to the actual state.
 */
public final class NodePanel extends VBox implements Foldable {
  private static final PseudoClass ABNORMAL = PseudoClass.getPseudoClass("abnormal");

  /** The basic actions, in fixed positions. */
  private static final List<String> FIRST = List.of("kill", "start", "freeze", "isolate", "repair");

  /** In rows of two: the process, its links, leadership, the configuration and the log. */
  private static final List<String> REST =
      List.of(
          "stop",
          "restart",
          "unfreeze",
          "rejoin",
          "transfer",
          "step-down",
          "candidate",
          "compact",
          "replace",
          "remove");

  private static final Set<String> DESTRUCTIVE =
      Set.of("kill", "freeze", "isolate", "stop", "replace", "remove");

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
  private final GridPane buttons = Boxes.grid("action-grid", 3);
  private final GridPane rest = Boxes.grid("action-grid", 2);
  private final ToggleButton more = new ToggleButton();
  private final Label preview = Labels.wrapping("preview-line");
  // Its height is fixed, so that the buttons below it do not move under the pointer.
  private final ScrollPane previewPlace = LiveScrollPane.vertical(preview, "preview-place");
  private final Label terminal = Labels.wrapping("preview-terminal", "command-line");
  private final ActionButton setUp = new ActionButton("action-set-up", this::openFaultForm);
  private final VBox body;
  private final Map<String, ActionButton> byId = new LinkedHashMap<>();
  private List<ActionItem> items = List.of();
  private Consumer<NodeId> onSetUp = node -> {};
  private @Nullable String lookedAt;
  private boolean wasLive;
  private final Map<String, Label> values = new HashMap<>();
  private List<Text> arranged = List.of();
  private @Nullable Language arrangedIn;
  private @Nullable NodePanelModel last;

  public NodePanel(ViewContext context, Node durationChooser) {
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
    preview.setTooltip(Tooltips.bound(preview.textProperty()));
    // On its way to the preview, the pointer would cross other buttons.
    List.of(buttons, rest).forEach(grid -> grid.setOnScroll(this::scrollPreview));
    display.selectedProperty().subscribe((was, is) -> lookedAt = null);
    setOnMouseExited(e -> previewAction(null));
    terminal.setId("face-terminal");
    terminal.setMaxWidth(Double.MAX_VALUE);
    Labels.showOrHide(terminal, null);
    Label revert = Labels.line(i18n.bind(UiMsg.FAULT_DURATION), "column-head");
    Boxes.stretched(name);
    HBox firstLine = Boxes.centredRow(6, name, revert, durationChooser);
    VBox words = new VBox(firstLine, role);
    words.setMinWidth(0);
    HBox.setHgrow(words, Priority.ALWAYS);
    HBox head = Boxes.centredRow(12, mark, words);
    comparison.getStyleClass().add("comparison");
    rows.getStyleClass().add("value-rows");
    buildButtons();
    // Figures can grow, so they go below the buttons.
    body =
        Boxes.column(
            "faceplate-body",
            head,
            checks,
            previewPlace,
            buttons,
            rest,
            terminal,
            disagreement,
            reason,
            comparison,
            indexes,
            rows);
    getChildren().addAll(empty, body);
    i18n.languageProperty().addListener((o, was, is) -> refresh());
    display.faultDurationMsProperty().addListener((o, was, is) -> showActions());
    showModel(null);
  }

  private void buildButtons() {
    for (int i = 0; i < FIRST.size(); i++) {
      buttons.add(button(FIRST.get(i)), i % 3, i / 3);
    }
    Buttons.withText(more, "more-actions", i18n.bind(UiMsg.MORE_ACTIONS));
    more.setMaxWidth(Double.MAX_VALUE);
    buttons.add(more, FIRST.size() % 3, FIRST.size() / 3);
    for (int i = 0; i < REST.size(); i++) {
      rest.add(button(REST.get(i)), i % 2, i / 2);
    }
    more.selectedProperty().subscribe(isOpen -> Labels.setShown(rest, isOpen));
    setUp.setOnPreview(() -> previewAction("set-up"));
    rest.add(setUp, 0, REST.size() / 2, 2, 1);
  }

  private ActionButton button(String id) {
    ActionButton button = new ActionButton("action-" + id, () -> runAction(id));
    button.setOnPreview(() -> previewAction(id));
    button
        .hoverProperty()
        .subscribe((was, is) -> display.previewedProperty().set(is ? command(id) : null));
    if (DESTRUCTIVE.contains(id)) {
      button.button().getStyleClass().add("destructive");
    }
    byId.put(id, button);
    return button;
  }

  private void previewAction(@Nullable String id) {
    lookedAt = id;
    previewPlace.setVvalue(0);
    showPreview();
  }

  private void scrollPreview(ScrollEvent event) {
    preview.fireEvent(event.copyFor(preview, preview));
    event.consume();
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part("", rest, () -> more.setSelected(true)));
  }

  /** Whether the advanced actions are shown. */
  public BooleanProperty moreShownProperty() {
    return more.selectedProperty();
  }

  /** Opens the fault form for the selected node. */
  private void openFaultForm() {
    NodeId node = display.selected();
    if (node != null) {
      onSetUp.accept(node);
    }
  }

  public void setOnOpenFaultForm(Consumer<NodeId> listener) {
    onSetUp = listener;
  }

  /** The action's command, or null while it is not possible. */
  private @Nullable Command command(String id) {
    return findItem(id).filter(ActionItem::isPossible).map(ActionItem::command).orElse(null);
  }

  private void runAction(String id) {
    display.previewedProperty().set(null);
    findItem(id).ifPresent(item -> actions.submit(item.command()));
  }

  private Optional<ActionItem> findItem(@Nullable String id) {
    return items.stream().filter(item -> item.id().equals(id)).findFirst();
  }

  public void show(ConsoleState state) {
    Optional<NodePanelModel> model = NodePanelModel.of(state, display.selected());
    if (!model.equals(Optional.ofNullable(last))) {
      showModel(model.orElse(null));
    }
    showActions();
  }

  private void refresh() {
    showModel(last);
    items = List.of();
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
    mark.nameProperty().set(model.node().toString());
    name.setText(model.node().toString());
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
    rows.getChildren().clear();
    int line = 0;
    for (Row row : model.rows()) {
      Label value = createValueLabel("face-" + row.id());
      value.setWrapText(true);
      Label label = label(row.label());
      if ("suspicion".equals(row.id())) {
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
    NodeId node = display.selected();
    List<ActionItem> next = new ArrayList<>();
    if (node != null) {
      next.addAll(actions.forNode(node, display.faultDurationMsProperty().get()));
      next.add(actions.repair(node));
    }
    if (next.equals(items) && display.isLive() == wasLive) {
      return;
    }
    items = next;
    wasLive = display.isLive();
    for (ActionItem item : items) {
      ActionButton button = byId.get(item.id());
      if (button != null) {
        button.show(i18n, item);
      }
    }
    setUp.show(i18n, NemesisMsg.NODE_SET_UP, NemesisMsg.NODE_SET_UP_LINE, node != null);
    showPreview();
  }

  private void showPreview() {
    Optional<ActionItem> looked = findItem(lookedAt);
    List<String> lines = looked.map(actions::terminalLinesOf).orElse(List.of());
    Labels.showOrHide(terminal, lines.isEmpty() ? null : "$ " + String.join("\n$ ", lines));
    preview.setText(
        looked
            .map(item -> i18n.text(markIfLive(actions.effectOf(item))))
            .orElseGet(
                () ->
                    i18n.text(
                        "set-up".equals(lookedAt)
                            ? NemesisMsg.NODE_SET_UP_LINE
                            : UiMsg.FACE_PREVIEW_HINT)));
  }

  /** Actions apply to the running cluster, also while the panel shows an earlier moment. */
  private Text markIfLive(Text effect) {
    return display.isLive() || actions.isRecording()
        ? effect
        : Text.of(AlarmBoardMsg.BANNER_LIVE, effect);
  }
}
