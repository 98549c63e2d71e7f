package io.lifeboat.console.ui.dock.alarms;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmSummary;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.ui.dock.alarms.AlarmRow.Filter;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.display.Clock;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.geometry.Side;
import javafx.geometry.VPos;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Toggle;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.controlsfx.control.MasterDetailPane;
import org.jspecify.annotations.Nullable;

/**
 * Lists active alarms by priority, shelved alarms, and the history. A row expands to show cause,
 * consequence and guidance. The list stays live while the display is frozen or replayed, and says
 * so.
 */
public final class AlarmListView extends BorderPane {
  private static final KeysByName<Filter> EMPTY_TEXTS =
      KeysByName.of(Filter.class, AlarmBoardMsg.class, "empty-*");

  private final Display display;
  private final AlarmOperator operator;
  private final I18n i18n;
  private final ObservableList<AlarmRow> rows = FXCollections.observableArrayList();
  private final ListView<AlarmRow> list = new ListView<>(rows);
  private final MasterDetailPane pane = new MasterDetailPane(Side.RIGHT);
  private final AlarmDetail detail;
  private final ToggleGroup choice = new ToggleGroup();
  private final Map<Filter, ToggleButton> choices = new EnumMap<>(Filter.class);
  private final ActionButton acknowledgeAll;
  private final Label summary = Labels.plain("muted");
  private final Label empty = Labels.plain("empty-words");
  private final AlarmBlink blink = new AlarmBlink(this);
  private AlarmSummary alarms = AlarmSummary.NONE;
  private @Nullable Long originMicros;
  private boolean floodOpened;
  private boolean replacing;
  private boolean displayIsLive = true;

  public AlarmListView(Display display, AlarmOperator operator, I18n i18n) {
    this.display = display;
    this.operator = operator;
    this.i18n = i18n;
    setId("alarms");
    getStyleClass().addAll("occurrences", "alarm-list");
    detail = new AlarmDetail(operator, i18n, this::time, this::closeDetail);
    acknowledgeAll =
        new ActionButton(
            "acknowledge-all", () -> operator.submit(new AlarmAction.AcknowledgeAll()), "small");
    buildList();
    setTop(createToolbar());
    ScrollPane scroll = LiveScrollPane.vertical(detail);
    pane.setMasterNode(list);
    pane.setDetailNode(scroll);
    pane.setShowDetailNode(false);
    pane.setAnimated(false);
    pane.setDividerPosition(0.5);
    setCenter(pane);
    i18n.languageProperty()
        .addListener((o, was, is) -> {
          list.setCellFactory(l -> cell());
          update();
        });
    display
        .absoluteTimeProperty()
        .addListener((o, was, is) -> {
          list.refresh();
          showDetail();
        });
    setMinSize(280, 0);
    update();
  }

  private AlarmCell cell() {
    return new AlarmCell(operator, i18n, this::time, pane::isShowDetailNode);
  }

  private void buildList() {
    list.setId("alarm-rows");
    list.getStyleClass().add("dense");
    list.setCellFactory(l -> cell());
    empty.setId("alarms-empty");
    list.setPlaceholder(empty);
    list.getSelectionModel()
        .selectedItemProperty()
        .addListener((o, was, is) -> {
          if (!replacing) {
            onRowSelected(is);
          }
        });
    list.addEventHandler(
        KeyEvent.KEY_PRESSED,
        e -> {
          AlarmRow row = list.getSelectionModel().getSelectedItem();
          if (e.getCode() == KeyCode.ENTER && row instanceof AlarmRow.Alarm(var line)) {
            operator.submit(new AlarmAction.Acknowledge(line.key()));
            e.consume();
          }
        });
  }

  private void onRowSelected(@Nullable AlarmRow row) {
    if (row instanceof AlarmRow.FloodSummary) {
      floodOpened = true;
      update();
    } else {
      showDetail();
    }
  }

  private Region createToolbar() {
    HBox toggles = Boxes.row("category-toggles");
    for (Filter each : Filter.values()) {
      ToggleButton button = new ToggleButton();
      button.setId("alarms-" + kebabCase(each));
      button.getStyleClass().addAll("small", "category");
      button.setToggleGroup(choice);
      button.setUserData(each);
      choices.put(each, button);
      toggles.getChildren().add(button);
    }
    choice.selectToggle(choices.get(Filter.ACTIVE));
    choice.selectedToggleProperty().addListener((o, was, is) -> onFilterChanged(was, is));
    summary.setId("alarms-summary");
    FlowPane flow = new FlowPane(8, 6, toggles, acknowledgeAll, summary);
    flow.getStyleClass().add("occurrence-bar");
    flow.setRowValignment(VPos.CENTER);
    return flow;
  }

  private void onFilterChanged(Toggle was, @Nullable Toggle is) {
    if (is == null) {
      choice.selectToggle(was);
    } else {
      list.getSelectionModel().clearSelection();
      update();
    }
  }

  private Filter selectedFilter() {
    Toggle toggle = choice.getSelectedToggle();
    return toggle == null ? Filter.ACTIVE : (Filter) toggle.getUserData();
  }

  /** Draws the alarms of this state. */
  public void show(ConsoleState latest, long nowNanos) {
    Long origin = Clock.lastFaultMicros(latest);
    boolean moved = !Objects.equals(origin, originMicros);
    originMicros = origin;
    AlarmSummary now = latest.visibleAlarms();
    if (moved || !now.equals(alarms) || displayIsLive != display.isLive()) {
      alarms = now;
      displayIsLive = display.isLive();
      floodOpened = floodOpened && alarms.flood();
      update();
      if (moved) {
        list.refresh();
      }
    }
    blink.show(nowNanos, alarms.unacknowledgedCount() > 0 && !display.reduceMotionProperty().get());
  }

  private void update() {
    List<AlarmRow> next = AlarmRow.of(alarms, selectedFilter(), floodOpened);
    if (!next.equals(List.copyOf(rows))) {
      AlarmRow open = list.getSelectionModel().getSelectedItem();
      replacing = true;
      rows.setAll(next);
      reselect(open);
      replacing = false;
    }
    updateToolbar();
    showDetail();
  }

  /** Keep the alarm selected when its position in the list changes. */
  private void reselect(@Nullable AlarmRow open) {
    AlarmKey key = open == null ? null : open.key();
    list.getSelectionModel().clearSelection();
    for (AlarmRow row : rows) {
      boolean same =
          selectedFilter() == Filter.HISTORY ? row.equals(open) : Objects.equals(row.key(), key);
      if (key != null && same) {
        list.getSelectionModel().select(row);
        return;
      }
    }
  }

  private void updateToolbar() {
    choices.forEach((each, button) ->
        button.setText(
            switch (each) {
              case ACTIVE -> i18n.text(AlarmBoardMsg.SHOW_ACTIVE, alarms.active().size());
              case SHELVED -> i18n.text(AlarmBoardMsg.SHOW_SHELVED, alarms.shelved().size());
              case HISTORY -> i18n.text(AlarmBoardMsg.SHOW_HISTORY);
            }));
    boolean waiting = alarms.unacknowledgedCount() > 0;
    acknowledgeAll.show(
        i18n,
        AlarmBoardMsg.ACKNOWLEDGE_ALL,
        waiting ? AlarmBoardMsg.ACKNOWLEDGE_ALL_LINE : AlarmBoardMsg.ACKNOWLEDGE_ALL_NOT,
        waiting);
    summary.setText(summaryText());
    empty.setText(i18n.text(EMPTY_TEXTS.key(selectedFilter())));
  }

  private String summaryText() {
    if (!displayIsLive) {
      return i18n.text(AlarmBoardMsg.LIST_LIVE);
    }
    if (alarms.flood()) {
      return i18n.text(AlarmBoardMsg.BANNER_FLOOD, alarms.recent());
    }
    return alarms.active().isEmpty()
        ? ""
        : i18n.text(AlarmBoardMsg.WAITING, alarms.unacknowledgedCount());
  }

  private void showDetail() {
    AlarmRow row = list.getSelectionModel().getSelectedItem();
    AlarmKey key = row == null ? null : row.key();
    if (pane.isShowDetailNode() != (key != null)) {
      pane.setShowDetailNode(key != null);
      list.refresh();
    }
    if (key != null) {
      detail.show(key, alarms);
    }
  }

  @Override
  public void requestFocus() {
    list.requestFocus();
  }

  /** Opens the details of this alarm, or of the first one. */
  public void select(@Nullable AlarmKey alarm) {
    show(display.latest(), System.nanoTime());
    rows.stream()
        .filter(row -> row.key() != null && (alarm == null || alarm.equals(row.key())))
        .findFirst()
        .ifPresent(list.getSelectionModel()::select);
  }

  /** Closes the details; false when none were open. */
  public boolean closeDetail() {
    boolean open = !list.getSelectionModel().isEmpty();
    list.getSelectionModel().clearSelection();
    return open;
  }

  private String time(long atMicros) {
    return Clock.format(atMicros, display.absoluteTimeProperty().get() ? null : originMicros, i18n);
  }
}
