package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.control.TabGroup;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PictureMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.pages.data.DataTab;
import io.lifeboat.console.ui.pages.data.log.LogTailsView;
import io.lifeboat.console.ui.shell.frame.Panels;
import io.lifeboat.console.ui.shell.frame.WindowLayout;
import io.lifeboat.console.ui.shell.status.HealingController;
import io.lifeboat.console.ui.side.faults.DurationChooser;
import io.lifeboat.console.ui.side.faults.FaultForm;
import io.lifeboat.console.ui.side.faults.FaultsPanel;
import io.lifeboat.console.ui.side.load.WorkloadView;
import io.lifeboat.console.ui.side.node.NodePanel;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The side of the window: tabs for the selected node, faults and the load, above the logs. */
final class SideTabs {
  /** Below this height, in font sizes, a drill's task and checklist need the room of the logs. */
  private static final double HEIGHT_FOR_DRILL_AND_LOGS = 44;

  private final VBox logs;
  static final String NODE = "node";
  static final String FAULTS = "faults";
  static final String LOAD = "load";

  private final Panels panels;
  private final I18n i18n;
  private final Consumer<String> showMessage;
  private final TabGroup tabs;
  private final NodePanel nodePanel;
  private final Lazy<FaultsPanel> faults;
  private final Hyperlink openLog = new Hyperlink();
  private final LogTailsView logEnds;
  private final VBox pane;

  /**
   * Creates the tabs.
   *
   * @param showMessage shows a line
   */
  SideTabs(
      Panels panels,
      Display display,
      Actions actions,
      I18n i18n,
      Appearance appearance,
      Consumer<String> showMessage,
      HealingController healing) {
    this.panels = panels;
    this.i18n = i18n;
    this.showMessage = showMessage;
    nodePanel =
        new NodePanel(
            display, actions, i18n, DurationChooser.create("face-duration", display, i18n));
    nodePanel.setOnOpenFaultForm(node -> openFaultForm(FaultForm.withTargetNode(node)));
    faults = new Lazy<>(() -> new FaultsPanel(display, actions, healing, i18n));
    Lazy<WorkloadView> workload =
        new Lazy<>(
            () -> {
              WorkloadView view = new WorkloadView(actions, i18n);
              view.setOnOpenFaultForm(this::openFaultForm);
              return view;
            });
    tabs = panels.registerDeck(WindowLayout.SIDE, new TabGroup(WindowLayout.SIDE));
    panels.add(
        tabs,
        NODE,
        UiMsg.PANEL_NODE,
        LiveScrollPane.vertical(nodePanel),
        (s, now) -> nodePanel.show(s));
    panels.add(tabs, FAULTS, UiMsg.PANEL_FAULTS, faults, (s, now) -> faults.get().show(s));
    panels.add(
        tabs,
        LOAD,
        UiMsg.PANEL_LOAD,
        new Lazy<>(() -> LiveScrollPane.vertical(workload.get())),
        (s, now) -> workload.get().show(s));
    tabs.setMinSize(0, 0);
    tabs.setPrefHeight(0);
    VBox.setVgrow(tabs, Priority.ALWAYS);
    logEnds = new LogTailsView("log-ends", i18n, appearance);
    logs = createLogsSection();
    pane = new VBox(tabs, logs);
    pane.setId("side");
    pane.setMinSize(330, 0);
  }

  private VBox createLogsSection() {
    Buttons.withText(openLog, "log-ends-open", i18n.bind(PictureMsg.LOGS));
    openLog.accessibleHelpProperty().bind(i18n.bind(PictureMsg.LOGS_OPEN));
    openLog.setOnAction(e -> panels.select(DataTab.LOG.id()));
    logEnds.setOnMouseClicked(e -> openLog.fire());
    Label checksum = Labels.line(i18n.bind(PictureMsg.LOGS_CHECKSUM), "column-head");
    VBox box =
        Boxes.column("log-ends", new BorderPane(null, null, checksum, null, openLog), logEnds);
    box.setMinHeight(Region.USE_PREF_SIZE);
    return box;
  }

  Region pane() {
    return pane;
  }

  TabGroup tabs() {
    return tabs;
  }

  /** Whether the advanced actions are shown. */
  BooleanProperty moreActionsShown() {
    return nodePanel.moreShownProperty();
  }

  void show(ConsoleState shown) {
    if (pane.getScene() != null) {
      boolean isLow = pane.getHeight() < HEIGHT_FOR_DRILL_AND_LOGS * openLog.getFont().getSize();
      boolean showsDrill =
          panels.has(DrillUiCoordinator.TAB) && panels.isOnScreen(DrillUiCoordinator.TAB);
      Labels.setShown(logs, !(isLow && showsDrill));
      logEnds.show(shown);
      openLog.setDisable(
          panels.isOnScreen(ConsolePanels.DATA)
              && DataTab.LOG.id().equals(panels.selectedPanels().get(ConsolePanels.DATA)));
    }
  }

  /** Opens the tab of faults; false in a window that has none. */
  private boolean openFaults() {
    if (panels.has(FAULTS)) {
      panels.select(FAULTS);
    } else {
      showMessage.accept(i18n.text(DrillMsg.FAULTS_NOT_YOURS));
    }
    return panels.has(FAULTS);
  }

  /** Opens and focuses the fault form with these contents. */
  void openFaultForm(FaultForm form) {
    if (openFaults()) {
      faults.get().openForm(form);
    }
  }

  /** Opens the fault form as the user left it. */
  void showForm() {
    if (openFaults()) {
      faults.get().showForm();
    }
  }

  /** Shows the list of active faults. */
  void showLedger() {
    if (openFaults()) {
      faults.get().showLedger();
    }
  }
}
