package io.lifeboat.console.ui.dock;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.ui.dock.alarms.AlarmListView;
import io.lifeboat.console.ui.dock.alarms.AlarmOperator;
import io.lifeboat.console.ui.dock.clients.ClientsPanel;
import io.lifeboat.console.ui.dock.events.EventLogView;
import io.lifeboat.console.ui.dock.links.LinksPane;
import io.lifeboat.console.ui.dock.safety.SafetyPanel;
import io.lifeboat.console.ui.dock.timeline.TimelineChart;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.control.TabGroup;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.SafetyPanelMsg;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.panel.Panel;
import io.lifeboat.console.ui.shell.frame.Panels;
import io.lifeboat.console.ui.shell.frame.WindowLayout;
import io.lifeboat.console.ui.side.faults.FaultForm;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tabs below the page. */
public final class Dock {
  public static final String EVENTS = "occurrences";
  public static final String TIMELINE = "timeline";
  public static final String ALARMS = "alarms";

  public static final String CLIENTS = "clients";
  private static final String SAFETY = "safety";

  private final ViewContext context;
  private final Panels panels;
  private final TabGroup tabs;
  private final ClientsPanel clients;
  private final EventLogView events;
  private final Lazy<TimelineChart> timeline;
  private final Lazy<AlarmListView> alarmList;
  private final Lazy<LinksPane> links;

  /**
   * Registers the tabs.
   *
   * @param openFaultForm opens the form of faults with these contents
   * @param isTrainee whether the user has to diagnose faults, which always takes the links
   */
  public Dock(
      ViewContext context,
      Panels panels,
      AlarmOperator alarms,
      Consumer<FaultForm> openFaultForm,
      boolean isTrainee) {
    this.context = context;
    this.panels = panels;
    Display display = context.display();
    tabs = panels.registerDeck(WindowLayout.DOCK, new TabGroup(WindowLayout.DOCK));
    clients = new ClientsPanel(context.i18n(), context.appearance(), display.showsDetails());
    timeline = new Lazy<>(() -> new TimelineChart(context));
    events = new EventLogView(display, context.i18n(), this::showInTimeline);
    alarmList = new Lazy<>(() -> new AlarmListView(display, alarms, context.i18n()));
    links = new Lazy<>(() -> new LinksPane(context, openFaultForm));
    Stream.of(
            new Panel(
                CLIENTS,
                ClientsMsg.PANEL,
                GlossaryMsg.ABOUT_CLIENTS,
                new Lazy<>(() -> clients),
                clients::show),
            Panel.of(TIMELINE, TimelineMsg.PANEL_TIMELINE, timeline, TimelineChart::show)
                .withHelp(GlossaryMsg.ABOUT_TIMELINE),
            Panel.of(EVENTS, UiMsg.PANEL_OCCURRENCES, () -> events, EventLogView::show)
                .withHelp(GlossaryMsg.ABOUT_OCCURRENCES),
            new Panel(
                ALARMS,
                AlarmBoardMsg.PANEL_ALARMS,
                GlossaryMsg.ABOUT_ALARMS,
                alarmList,
                (_, now) -> alarmList.get().show(display.latest(), now)),
            Panel.of(
                    SAFETY, SafetyPanelMsg.PANEL, () -> new SafetyPanel(context), SafetyPanel::show)
                .withHelp(GlossaryMsg.ABOUT_SAFETY),
            Panel.of(WindowLayout.LINKS, UiMsg.PANEL_LINKS, links, LinksPane::show)
                .withHelp(GlossaryMsg.ABOUT_LINKS))
        .forEach(panel -> panels.add(tabs, panel));
    tabs.setBadge(ALARMS, "");
    Set<String> details = isTrainee ? Set.of(SAFETY) : Set.of(SAFETY, WindowLayout.LINKS);
    display.showsDetails().subscribe(all -> setUnlisted(all ? Set.of() : details));
  }

  private void setUnlisted(Set<String> ids) {
    tabs.setUnlisted(ids);
    if (ids.contains(tabs.selected())) {
      tabs.select(CLIENTS);
    }
  }

  public TabGroup tabs() {
    return tabs;
  }

  public EventLogView events() {
    return events;
  }

  /**
   * Updates what is drawn even while its tab is closed.
   *
   * @param isEventful whether something happened a moment ago
   */
  public void update(boolean isEventful) {
    int active = context.display().latest().visibleAlarms().unclearedCount();
    tabs.setBadge(ALARMS, active == 0 ? "" : context.i18n().number((double) active, 0));
    clients.setFastRefresh(isEventful);
  }

  /** Whether the open tab has only the two rows of the last minute. */
  public boolean isCompact() {
    return CLIENTS.equals(tabs.selected()) && !context.display().showsDetails().get();
  }

  public void openLinks(Set<Link> chosen) {
    panels.select(WindowLayout.LINKS);
    links.get().select(chosen);
  }

  public void focusAlarmList() {
    alarmList.get().requestFocus();
  }

  /** Shows an alarm's details; null for none. */
  public void selectAlarm(@Nullable AlarmKey alarm) {
    alarmList.get().select(alarm);
  }

  public void openEvent(long sequence) {
    panels.select(EVENTS);
    events.show(context.display().shown());
    events.open(sequence);
    events.focusList();
  }

  /** Selects the next or previous event in the log. */
  public void stepEvent(int by) {
    events.show(context.display().shown());
    events.step(by);
  }

  private void showInTimeline(long fromMicros, long toMicros) {
    panels.select(TIMELINE);
    timeline.get().showInterval(fromMicros, toMicros);
  }

  /** Closes the details of an event or of an alarm; false when none were open. */
  public boolean closeDetail() {
    return events.closeDetail()
        || alarmList.ifCreated().map(AlarmListView::closeDetail).orElse(false);
  }
}
