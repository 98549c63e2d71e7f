package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.command.OperatorCommand.CompactLog;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.CommandButton;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Sheet;
import io.lifeboat.console.ui.kit.control.Switch;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.LogMsg;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import org.jspecify.annotations.Nullable;

/** The logs of a Raft cluster. The selected entry, the indices and the votes are its details. */
final class LogPanel extends Sheet {
  /** The height to leave for what surrounds the picture, in units of the text size. */
  private static final double SURROUNDING_EMS = 16;

  private static final double SURROUNDING_EMS_ON_STAGE = 10;

  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final LogCanvas canvas;
  private final ToggleButton entry;
  private final CommandButton compact;
  private final TextField index = new TextField();
  private final Label hint = Labels.withId(Labels.plain("data-warning"), "log-index-hint");
  private final Button difference;

  LogPanel(ViewContext context) {
    super("log");
    this.display = context.display();
    this.actions = context.actions();
    this.i18n = context.i18n();
    Label key = Labels.bound(i18n.bind(LogMsg.KEY_LINE), "muted");
    canvas = new LogCanvas(i18n, context.appearance(), key.fontProperty());
    compact = new CommandButton("log-compact", actions, i18n);
    FlowPane bar = createToolbar();
    difference =
        Buttons.of("log-difference", i18n.bind(LogMsg.NEXT_DIFFERENCE), canvas::jumpToDifference);
    addTools(difference);
    addPicture(new Card(canvas, key, bar));
    EntryPanel selected = new EntryPanel(i18n);
    entry =
        addDetail(
            "entry",
            i18n.bind(LogMsg.ENTRY_HEADING),
            selected,
            state ->
                selected.show(
                    state, display.latest(), canvas.selectedNode(), canvas.selectedIndex()));
    NodesPanel nodes = new NodesPanel(i18n);
    addDetail("indices", i18n.bind(LogMsg.NODES_HEADING), nodes, nodes::show);
    VotesPanel votes = new VotesPanel(i18n);
    addDetail("votes", i18n.bind(LogMsg.VOTES_HEADING), votes, votes::show);
    heightProperty()
        .subscribe(height -> {
          double ems = bar.isVisible() ? SURROUNDING_EMS : SURROUNDING_EMS_ON_STAGE;
          canvas.setMaxHeight(Math.max(0, getHeight() - ems * key.getFont().getSize()));
        });
    canvas.setOnSelectionChanged(this::onEntrySelected);
    canvas.selectCell(null, 0);
    display.selectedProperty().addListener((o, was, is) -> highlightNode(is));
    context.appearance().themeProperty().addListener((o, was, is) -> canvas.paint());
    highlightNode(display.selected());
  }

  private FlowPane createToolbar() {
    Switch follow = Buttons.withText(new Switch(), "log-follow", i18n.bind(LogMsg.FOLLOW_END));
    follow.selectedProperty().bindBidirectional(canvas.followProperty());
    index.setId("log-index");
    index.setPrefColumnCount(7);
    Inputs.setPrompt(index, i18n.bind(LogMsg.JUMP_TO));
    index.textProperty().subscribe(typed -> Labels.setShown(hint, false));
    i18n.languageProperty().subscribe(language -> Labels.setShown(hint, false));
    index.setOnAction(e -> jumpToTypedIndex());
    Button cells =
        Buttons.of("log-cells", i18n.bind(LogMsg.ZOOM_CELLS), () -> zoomTo(canvas.entries()));
    Button whole =
        Buttons.of("log-whole", i18n.bind(LogMsg.ZOOM_WHOLE), () -> zoomTo(canvas.whole()));
    canvas.setOnPaint(() -> {
      cells.setDisable(canvas.isShowing(canvas.entries()));
      whole.setDisable(canvas.isShowing(canvas.whole()));
    });
    return new FlowPane(8, 4, cells, whole, index, hint, compact, follow);
  }

  /** The canvas takes the focus, because the button is disabled once it has done its work. */
  private void zoomTo(LogViewport viewport) {
    canvas.requestFocus();
    canvas.setViewport(viewport);
  }

  private void jumpToTypedIndex() {
    long typed = Inputs.parseNumber(index.getText(), Long.MAX_VALUE);
    if (typed == 0) {
      Labels.showOrHide(hint, i18n.text(DetectionPanelMsg.BAD_INDEX));
    } else if (LogViewModel.of(display.shown()).bounds().clamp(typed) != typed) {
      Labels.showOrHide(hint, i18n.text(LogMsg.INDEX_NOT_FOUND, typed));
    } else {
      canvas.jumpTo(typed);
      canvas.requestFocus();
      index.clear();
    }
  }

  /** Requests the selected entry and selects its node in the other views. */
  private void onEntrySelected() {
    NodeId node = canvas.selectedNode();
    if (node == null) {
      return;
    }
    display.selectedProperty().set(node);
    if (canvas.selectedIndex() > 0) {
      LogEntryLookup.of(display.latest().logOf(node), canvas.selectedIndex())
          .ifPresent(actions::submit);
      if (!entry.isSelected()) {
        entry.fire();
      }
    }
    showDetail(display.shown());
  }

  /** Marks the row of a node that was selected elsewhere, and keeps the selected index. */
  private void highlightNode(@Nullable NodeId node) {
    if (node != null && !node.equals(canvas.selectedNode())) {
      canvas.selectCell(node, 0);
    }
  }

  /** Draws the logs of this state. */
  void show(ConsoleState state) {
    LogViewModel model = LogViewModel.of(state);
    canvas.show(model);
    showComparison(model);
    NodeId node = display.selected();
    Labels.setShown(compact, node != null && model.row(node).isPresent());
    if (node != null) {
      compact.show(actions.item("compact", new CompactLog(node)));
    }
    showDetail(state);
  }

  private void showComparison(LogViewModel model) {
    NodeId reference = model.reference();
    int count = model.differenceCount();
    difference.setDisable(count == 0);
    if (reference == null) {
      showSentence(i18n.text(LogMsg.COMPARED_NONE), false);
      return;
    }
    boolean broken =
        model.rows().stream()
            .flatMap(row -> row.differences().stream())
            .anyMatch(LogDifference::committed);
    LogMsg words =
        count == 0
            ? LogMsg.COMPARED_SAME
            : broken ? LogMsg.COMPARED_BROKEN : LogMsg.COMPARED_DIFFER;
    String with =
        i18n.text(
            model.leads() ? LogMsg.REFERENCE_LEADER : LogMsg.REFERENCE_UP_TO_DATE,
            reference,
            model.term());
    showSentence(i18n.text(words, with, count), count > 0);
  }
}
