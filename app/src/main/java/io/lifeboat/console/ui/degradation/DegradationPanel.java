package io.lifeboat.console.ui.degradation;

import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.console.application.command.SwitchForecast;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationView.SwitchView;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.control.LiveScrollPane;
import io.lifeboat.console.ui.control.ResponsiveColumns;
import io.lifeboat.console.ui.display.Display;
import io.lifeboat.console.ui.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongConsumer;
import javafx.geometry.Bounds;
import javafx.geometry.VPos;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;

/** The Degradation panel: the service level, the tolerance level and one of three pages. */
public final class DegradationPanel extends BorderPane {
  private final Display display;
  private final I18n i18n;
  private final LevelHeader head;
  private final Label nothing = Labels.wrapping();
  private final Switchboard switchboard;
  private final TreatmentMatrix matrix;
  private final VBox board = new VBox();
  private final GatewayPage gateway;
  private final TracePage trace;
  private final Map<Page, ToggleButton> buttons = new EnumMap<>(Page.class);
  private final VBox content = new VBox();
  private final ScrollPane scroll = new LiveScrollPane();
  private Page page = Page.SWITCHBOARD;

  /** The pages of the panel. */
  public enum Page {
    SWITCHBOARD(DegradationPanelMsg.PAGE_SWITCHBOARD),
    GATEWAY(DegradationPanelMsg.PAGE_GATEWAY),
    DECISIONS(DegradationPanelMsg.PAGE_DECISIONS);

    private final DegradationPanelMsg message;

    Page(DegradationPanelMsg message) {
      this.message = message;
    }

    public DegradationPanelMsg message() {
      return message;
    }
  }

  /**
   * Creates the panel.
   *
   * @param onOpen opens the explanation of the event with this sequence number
   */
  public DegradationPanel(Display display, Actions actions, I18n i18n, LongConsumer onOpen) {
    this.display = display;
    this.i18n = i18n;
    setId("degradation");
    getStyleClass().add("degradation");
    setMinSize(280, 150);
    head = new LevelHeader(actions, i18n);
    switchboard = new Switchboard(actions, i18n, this::scrollIntoView);
    matrix = new TreatmentMatrix(i18n);
    gateway = new GatewayPage(i18n);
    trace = new TracePage(i18n, onOpen);
    nothing.setId("nothing-decides");
    nothing.getStyleClass().add("nothing-decides");
    board.getStyleClass().add("degradation-page");
    board.getChildren().add(new ResponsiveColumns(430, switchboard, matrix));
    SegmentedButton pages = new SegmentedButton();
    pages.getStyleClass().add("pages");
    for (Page each : Page.values()) {
      ToggleButton button = new ToggleButton();
      button.setId("degradation-page-" + each.name().toLowerCase(Locale.ROOT));
      button.textProperty().bind(i18n.bind(each.message()));
      button.setMnemonicParsing(false);
      button.setOnAction(e -> openPage(each));
      buttons.put(each, button);
      pages.getButtons().add(button);
    }
    FlowPane top = new FlowPane(18, 4, pages, head.currentLevelBox());
    top.setRowValignment(VPos.CENTER);
    top.getStyleClass().add("degradation-head");
    content.getChildren().addAll(head, nothing);
    content.getStyleClass().add("degradation-content");
    scroll.setContent(content);
    setTop(top);
    scroll.setId("degradation-scroll");
    scroll.setFitToWidth(true);
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    scroll.getStyleClass().add("detection-scroll");
    setCenter(scroll);
    i18n.languageProperty().addListener((o, was, is) -> refresh());
    openPage(Page.SWITCHBOARD);
  }

  /** Adds a link to the policy editor next to the active policy's name. */
  public void addPolicyEditorLink(Runnable open) {
    head.addPolicyEditorLink(open);
  }

  /** Opens a page. */
  public void openPage(Page wanted) {
    page = wanted;
    buttons.forEach((each, button) -> button.setSelected(each == wanted));
    Region shown =
        switch (wanted) {
          case SWITCHBOARD -> board;
          case GATEWAY -> gateway;
          case DECISIONS -> trace;
        };
    content.getChildren().setAll(head, nothing, shown);
    scroll.setVvalue(0);
    show(display.shown());
  }

  /** Scrolls just far enough to show the whole control. */
  private void scrollIntoView(Region asked) {
    scroll.applyCss();
    scroll.layout();
    Bounds wanted = content.sceneToLocal(asked.localToScene(asked.getBoundsInLocal()));
    double room = scroll.getViewportBounds().getHeight();
    double hidden = content.getHeight() - room;
    if (hidden > 0) {
      double top = scroll.getVvalue() * hidden;
      double least = wanted.getMaxY() - room;
      double most = wanted.getMinY();
      scroll.setVvalue(Math.clamp(Math.min(Math.max(top, least), most) / hidden, 0, 1));
    }
  }

  /** Updates the view; called only while the panel is on the screen. */
  public void show(ConsoleState state) {
    DegradationModel model = DegradationModel.of(state);
    head.show(model);
    Text decides = model.nothingDecides();
    nothing.setText(decides == null ? "" : i18n.text(decides));
    Labels.setShown(nothing, decides != null);
    switch (page) {
      case SWITCHBOARD -> {
        Map<RequestClass, RequestRates> rates = RequestRates.of(state);
        switchboard.show(model.switches(), state.degradation(), rates);
        matrix.show(
            model.treatments(),
            rates,
            switchboard
                .highlightedSwitch()
                .map(name -> SwitchForecast.afterToggle(name, state.degradation()))
                .orElse(Map.of()));
      }
      case GATEWAY -> gateway.show(state);
      case DECISIONS -> trace.show(state);
    }
  }

  /** How many switches are on, whether the panel is on the screen or not. */
  public static long countActiveSwitches(ConsoleState state) {
    return state.degradation().switches().values().stream().filter(SwitchView::on).count();
  }

  private void refresh() {
    head.refresh();
    switchboard.refresh();
    gateway.refresh();
    trace.refresh();
    show(display.shown());
  }
}
