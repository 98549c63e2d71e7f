package io.lifeboat.console.ui.side;

import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.ui.kit.context.Navigator;
import io.lifeboat.console.ui.kit.context.ViewContext;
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
import io.lifeboat.console.ui.kit.panel.Panel;
import io.lifeboat.console.ui.pages.data.DataPage;
import io.lifeboat.console.ui.pages.data.DataTab;
import io.lifeboat.console.ui.pages.data.log.LogTailsView;
import io.lifeboat.console.ui.shell.frame.Panels;
import io.lifeboat.console.ui.shell.frame.WindowLayout;
import io.lifeboat.console.ui.shell.status.HealingController;
import io.lifeboat.console.ui.side.faults.DurationChooser;
import io.lifeboat.console.ui.side.faults.FaultForm;
import io.lifeboat.console.ui.side.faults.FaultsPanel;
import io.lifeboat.console.ui.side.node.NodePanel;
import java.util.Set;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * The side of the window: tabs for what to do, the selected node and faults. The details add the
 * logs.
 */
public final class SideTabs {
  /**
   * Below this height, in font sizes, a drill, the plan or the form of faults needs the room of the
   * logs.
   */
  private static final double HEIGHT_FOR_LOGS = 44;

  public static final String PLAN = "plan";
  public static final String NODE = "node";
  public static final String FAULTS = "faults";
  public static final String DRILL = "drill";

  private final Panels panels;
  private final I18n i18n;
  private final Navigator navigator;
  private final Display display;
  private final TabGroup tabs;
  private final NodePanel nodePanel;
  private final Lazy<FaultsPanel> faults;
  private final Hyperlink openLog = new Hyperlink();
  private final LogTailsView logEnds;
  private final VBox logs;
  private final VBox pane;
  private RecoveryPlan plan = RecoveryPlan.NONE;

  /**
   * Registers the tabs.
   *
   * @param hasFaults false for a trainee, who must find the faults and their remedies
   */
  public SideTabs(
      ViewContext context, Panels panels, HealingController healing, boolean hasFaults) {
    this.panels = panels;
    i18n = context.i18n();
    navigator = context.navigator();
    display = context.display();
    nodePanel =
        new NodePanel(
            context,
            DurationChooser.create("face-duration", context.display(), i18n),
            node -> openFaultForm(FaultForm.withTargetNode(node)));
    faults = new Lazy<>(() -> new FaultsPanel(context, healing));
    tabs = panels.registerDeck(WindowLayout.SIDE, new TabGroup(WindowLayout.SIDE));
    if (hasFaults) {
      panels.add(
          tabs,
          Panel.of(PLAN, PlanMsg.TITLE, () -> new PlanView(context), (view, _) -> view.show(plan))
              .withHelp(PlanMsg.HELP));
    }
    panels.add(
        tabs,
        Panel.of(
            NODE,
            UiMsg.PANEL_NODE,
            () -> scrolling(nodePanel),
            (_, state) -> nodePanel.show(state)));
    if (hasFaults) {
      panels.add(tabs, Panel.of(FAULTS, UiMsg.PANEL_FAULTS, faults, FaultsPanel::show));
    }
    tabs.select(NODE);
    tabs.setMinSize(0, 0);
    tabs.setPrefHeight(0);
    VBox.setVgrow(tabs, Priority.ALWAYS);
    logEnds = new LogTailsView("log-ends", /* hasLegend= */ true, i18n, context.appearance());
    logs = createLogsSection();
    pane = new VBox(tabs, logs);
    pane.setId("side");
    pane.setMinSize(330, 0);
  }

  /**
   * Opens the node's tab. A drill's stays open, because a click on a node fills in its diagnosis.
   */
  public void showPickedNode() {
    boolean isOfDrill = !Set.of(PLAN, NODE, FAULTS).contains(tabs.selected());
    panels.select(isOfDrill ? tabs.selected() : NODE);
  }

  public boolean isOpen() {
    return pane.getScene() != null;
  }

  /** Whether an open tab concerns the selected node. */
  public boolean showsNode() {
    return isOnScreen(NODE) || isOnScreen(DRILL);
  }

  private boolean isOnScreen(String tab) {
    return panels.has(tab) && panels.isOnScreen(tab);
  }

  /** A scroll bar that came with a fault would move the buttons. */
  private static ScrollPane scrolling(Region content) {
    ScrollPane pane = LiveScrollPane.vertical(content);
    pane.setVbarPolicy(ScrollPane.ScrollBarPolicy.ALWAYS);
    return pane;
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

  public Region pane() {
    return pane;
  }

  public TabGroup tabs() {
    return tabs;
  }

  /** The tab counts the steps, so that they are noticed while another tab is open. */
  public void showPlan(RecoveryPlan next) {
    plan = next;
    tabs.setBadge(PLAN, next.steps().isEmpty() ? "" : i18n.number(next.steps().size(), 0));
  }

  public void show(ConsoleState shown) {
    if (!isOpen()) {
      return;
    }
    boolean isLow = pane.getHeight() < HEIGHT_FOR_LOGS * openLog.getFont().getSize();
    boolean isCrowded = isLow && (isOnScreen(DRILL) || isOnScreen(FAULTS) || isOnScreen(PLAN));
    Labels.setShown(logs, display.showsDetails().get() && !isCrowded);
    if (logs.isVisible()) {
      logEnds.show(shown);
      openLog.setDisable(
          panels.isOnScreen(DataPage.ID)
              && DataTab.LOG.id().equals(panels.selectedPanels().get(DataPage.ID)));
    }
  }

  /** Opens the tab of faults; false in a window that has none. */
  private boolean openFaults() {
    if (panels.has(FAULTS)) {
      panels.select(FAULTS);
    } else {
      navigator.showMessage(i18n.text(DrillMsg.FAULTS_NOT_YOURS));
    }
    return panels.has(FAULTS);
  }

  /** Opens and focuses the fault form with these contents. */
  public void openFaultForm(FaultForm form) {
    if (openFaults()) {
      faults.get().openForm(form);
    }
  }

  /** Opens the list of faults, ready for a search. */
  public void showForm() {
    if (openFaults()) {
      faults.get().showForm();
    }
  }

  /** Shows the list of active faults. */
  public void showLedger() {
    if (openFaults()) {
      faults.get().showLedger();
    }
  }
}
