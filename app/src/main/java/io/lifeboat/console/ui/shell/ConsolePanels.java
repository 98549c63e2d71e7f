package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.application.scenario.comparison.ComparisonController;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.failover.FailoverRow;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.ui.dock.alarms.AlarmListView;
import io.lifeboat.console.ui.dock.clients.ClientsPanel;
import io.lifeboat.console.ui.dock.events.EventLogView;
import io.lifeboat.console.ui.dock.failover.FailoverView;
import io.lifeboat.console.ui.dock.links.LinksPane;
import io.lifeboat.console.ui.dock.safety.SafetyPanel;
import io.lifeboat.console.ui.dock.timeline.TimelineChart;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Deck;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.control.TabGroup;
import io.lifeboat.console.ui.kit.control.TabbedPage;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.FailoverMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.SafetyPanelMsg;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.pages.cluster.ClusterPage;
import io.lifeboat.console.ui.pages.cluster.RingView;
import io.lifeboat.console.ui.pages.comparison.ComparisonPanel;
import io.lifeboat.console.ui.pages.data.DataPage;
import io.lifeboat.console.ui.pages.data.DataTab;
import io.lifeboat.console.ui.pages.data.HttpBar;
import io.lifeboat.console.ui.pages.degradation.DegradationPage;
import io.lifeboat.console.ui.pages.degradation.DegradationTab;
import io.lifeboat.console.ui.pages.degradation.policy.PolicyPanel;
import io.lifeboat.console.ui.pages.hosts.DeploymentPanel;
import io.lifeboat.console.ui.pages.hosts.ProcessesOffer;
import io.lifeboat.console.ui.shell.frame.Panels;
import io.lifeboat.console.ui.shell.frame.WindowLayout;
import io.lifeboat.console.ui.side.faults.FaultForm;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The registry of the window's panels, with their tab groups and renderers. Most are created when
 * they are first opened. The panels at the side are in {@link SideTabs}.
 */
final class ConsolePanels {
  static final String CLUSTER = "cluster";
  static final String EVENTS = "occurrences";
  static final String DATA = "data";

  /** The panels in which most of the picture changes with every drawing. */
  private static final Set<String> COSTLY = Set.of(DATA, WindowLayout.LINKS, "timeline");

  private static final String CLIENTS = "clients";
  private static final String DEGRADATION = "degradation";
  private static final String TIMELINE = "timeline";

  private final Display display;
  private final I18n i18n;
  private final Panels panels;
  private final Deck centre;
  private final ClusterPage cluster;
  private final TabGroup dock;
  private final TabGroup dataTabs;
  private final TabGroup degradationTabs;
  private final RingView ring;
  private final EventLogView events;
  private final ClientsPanel clients;
  private final Lazy<TimelineChart> timeline;
  private final Lazy<AlarmListView> alarmList;
  private final PolicyController policyController;
  private final PageEntries pages;
  private @Nullable HttpBar http;
  private ProcessesOffer processes = new ProcessesOffer(DeploymentMsg.HOSTS_NOT_YOURS, null);

  /**
   * Registers all panels.
   *
   * @param setUpFault opens the Faults panel with a form
   */
  ConsolePanels(
      Panels panels,
      Display display,
      Actions actions,
      I18n i18n,
      Appearance appearance,
      AlarmActions alarms,
      PolicyController policyController,
      ComparisonController comparisons,
      FilePicker files,
      Consumer<FaultForm> setUpFault,
      ClusterPage.Handlers handlers) {
    this.display = display;
    this.i18n = i18n;
    this.policyController = policyController;
    this.panels = panels;
    centre = panels.registerDeck(WindowLayout.PAGES, new Deck());
    centre.setId("page");
    dock = panels.registerDeck(WindowLayout.DOCK, new TabGroup(WindowLayout.DOCK));

    ring = new RingView(display, actions, i18n, appearance.theme().palette());
    ring.setOnOpenFaultForm(setUpFault);
    cluster =
        new ClusterPage(ring, display, actions, i18n, handlers, () -> panels.select("replicas"));
    TabbedPage data = DataPage.create(display, actions, i18n, appearance);
    dataTabs = panels.registerDeck(DATA, data.tabs());
    for (DataTab tab : DataTab.values()) {
      tab.names().forEach(name -> panels.addPlace(name, DATA, () -> dataTabs.select(tab.id())));
    }
    Lazy<LinksPane> links = new Lazy<>(() -> new LinksPane(display, actions, i18n, setUpFault));
    Lazy<PolicyPanel> policies = new Lazy<>(() -> new PolicyPanel(policyController, i18n, files));
    TabbedPage degradation =
        DegradationPage.create(display, actions, i18n, appearance, policies, this::openEvent);
    degradationTabs = panels.registerDeck(DEGRADATION, degradation.tabs());
    for (DegradationTab tab : DegradationTab.values()) {
      panels.addPlace(tab.id(), DEGRADATION, () -> degradationTabs.select(tab.id()));
    }
    Lazy<ComparisonPanel> comparison =
        new Lazy<>(() -> new ComparisonPanel(comparisons, i18n, appearance, files));
    panels.add(centre, CLUSTER, UiMsg.PANEL_CLUSTER, cluster, (s, now) -> cluster.show(s));
    panels.add(centre, DATA, DetectionPanelMsg.PANEL, dataTabs, (s, now) -> data.show(s));

    panels.add(
        centre,
        DEGRADATION,
        DegradationPanelMsg.PANEL,
        degradationTabs,
        (s, now) -> degradation.show(s));
    panels.add(
        centre, "comparison", ComparisonMsg.PANEL, comparison, (s, now) -> comparison.get().show());
    Lazy<HostsPage> hosts =
        new Lazy<>(() -> new HostsPage(display, actions, i18n, () -> processes));
    panels.add(centre, "hosts", DeploymentMsg.HOSTS, hosts, (s, now) -> hosts.get().show(s));
    Lazy<DeploymentPanel> security =
        new Lazy<>(
            () ->
                new DeploymentPanel(
                    DeploymentPanel.Topic.SECURITY, display, actions, i18n, () -> processes));
    panels.add(
        centre, "security", DeploymentMsg.SECURITY, security, (s, now) -> security.get().show(s));

    clients = new ClientsPanel(i18n, appearance);
    panels.add(dock, CLIENTS, ClientsMsg.PANEL, clients, clients::show);
    panels.addPlace("trends", CLIENTS, () -> {}); // its name in 1.0.0
    timeline = new Lazy<>(() -> new TimelineChart(display, i18n, appearance, this::openEvent));
    panels.add(
        dock, TIMELINE, TimelineMsg.PANEL_TIMELINE, timeline, (s, now) -> timeline.get().show(s));

    events = new EventLogView(display, i18n);
    Lazy<FailoverView> failovers =
        new Lazy<>(() -> new FailoverView(i18n, appearance, this::openFailover));
    alarmList = new Lazy<>(() -> new AlarmListView(display, alarms, i18n));
    Lazy<SafetyPanel> safety =
        new Lazy<>(() -> new SafetyPanel(display, actions, i18n, this::openEvent));
    panels.add(dock, EVENTS, UiMsg.PANEL_OCCURRENCES, events, (s, now) -> events.show(s));
    panels.add(
        dock, "failovers", FailoverMsg.PANEL, failovers, (s, now) -> failovers.get().show(s));
    panels.add(
        dock,
        AlarmActions.LIST,
        AlarmBoardMsg.PANEL_ALARMS,
        alarmList,
        (s, now) -> alarmList.get().show(display.latest(), now));
    panels.add(dock, "safety", SafetyPanelMsg.PANEL, safety, (s, now) -> safety.get().show(s));
    panels.add(dock, WindowLayout.LINKS, UiMsg.PANEL_LINKS, links, (s, now) -> links.get().show(s));
    // The matrix explains the ring, so it opens below it.
    panels.addPlace(WindowLayout.LINKS, WindowLayout.LINKS, () -> centre.select(CLUSTER));
    ring.setOnOpenLinks(
        chosen -> {
          panels.select(WindowLayout.LINKS);
          links.get().select(chosen);
        });
    dock.setBadge(AlarmActions.LIST, "");
    pages = new PageEntries(panels, i18n, policies, comparison);
  }

  void setHttp(HttpGateway gateway) {
    http = new HttpBar(gateway, dataTabs, i18n);
  }

  /** Removes the editor of policies, which a recording has no use for. */
  void removePolicyTab() {
    degradationTabs.remove(DegradationTab.POLICIES.id());
    panels.remove(DegradationTab.POLICIES.id());
  }

  /** Sets what the Hosts page offers while the nodes are threads. */
  void setProcessesOffer(DeploymentMsg note, @Nullable Runnable open) {
    processes = new ProcessesOffer(note, open);
  }

  /** The registry, for operations common to all panels. */
  Panels registry() {
    return panels;
  }

  Deck centre() {
    return centre;
  }

  ClusterPage cluster() {
    return cluster;
  }

  TabGroup dock() {
    return dock;
  }

  RingView ring() {
    return ring;
  }

  EventLogView events() {
    return events;
  }

  /** The pages of panels, for the palette. */
  List<PaletteEntry> pageEntries() {
    return pages.entries();
  }

  /**
   * Draws the panels that are on the screen.
   *
   * @param eventful whether something happened a moment ago
   * @param skipsCostly whether the costly panels omit this drawing
   */
  void show(ConsoleState shown, long nowNanos, boolean eventful, boolean skipsCostly) {
    ConsoleState latest = display.latest();
    updateBadge(dock, AlarmActions.LIST, latest.visibleAlarms().active().size());
    updateBadge(centre, DATA, DataPage.countDamagedNodes(latest));
    // Before the first leader, the policy turns on switches that need no attention.
    updateBadge(
        centre,
        DEGRADATION,
        latest.run().isStarting() ? 0 : DegradationPage.countActiveSwitches(latest));
    if (http != null) {
      http.show();
    }
    policyController.recordActivePolicy();
    clients.setFastRefresh(eventful);
    panels.show(shown, nowNanos, skipsCostly ? COSTLY : Set.of());
  }

  void focusAlarmList() {
    alarmList.get().requestFocus();
  }

  private void updateBadge(Deck group, String panel, long count) {
    group.setBadge(panel, count == 0 ? "" : i18n.number((double) count, 0));
  }

  /** Opens an event in the event log. */
  void openEvent(long sequence) {
    panels.select(EVENTS);
    events.show(display.shown());
    events.open(sequence);
    events.focusList();
  }

  /** Selects the next or previous event in the log. */
  void stepEvent(int by) {
    events.show(display.shown());
    events.step(by);
  }

  /** Shows the time of a failover in the timeline. */
  private void openFailover(FailoverRow row) {
    long from = row.failover().startedAtMicros();
    panels.select(TIMELINE);
    timeline.get().showInterval(from, from + (long) (row.durationMs() * 1_000));
  }

  /** Closes the details of an event or of an alarm; false when none were open. */
  boolean closeDetail() {
    return events.closeDetail()
        || alarmList.ifCreated().map(AlarmListView::closeDetail).orElse(false);
  }
}
