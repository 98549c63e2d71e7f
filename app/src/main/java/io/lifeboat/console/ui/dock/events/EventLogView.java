package io.lifeboat.console.ui.dock.events;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.failover.FailoverTable;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.glossary.Term;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Foldable;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Keystrokes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.display.Clock;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.FailoverMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.binding.Bindings;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.geometry.Orientation;
import javafx.geometry.VPos;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.controlsfx.control.textfield.TextFields;
import org.jspecify.annotations.Nullable;

/**
 * The event log, newest last. It follows new events until the user scrolls back. A row opens its
 * explanation.
 */
public final class EventLogView extends BorderPane implements Foldable {
  private static final KeysByName<Category> CATEGORY_NAMES =
      KeysByName.of(Category.class, UiMsg.class, "category-*");
  private static final double ROW_EMS = 1.55;
  private static final PseudoClass NESTED = PseudoClass.getPseudoClass("nested");
  private static final PseudoClass HEADING = PseudoClass.getPseudoClass("heading");

  private final Display display;
  private final I18n i18n;
  private final ObservableList<EventRow> rows = FXCollections.observableArrayList();
  private final ListView<EventRow> list = new ListView<>(rows);
  private final TextField filterField = TextFields.createClearableTextField();
  private final ToggleButton onlySelected = new ToggleButton();
  private final ToggleButton follow = new ToggleButton();
  private final ToggleButton absolute = new ToggleButton();
  private final Map<Category, CheckMenuItem> categories = new EnumMap<>(Category.class);
  private final Label count = Labels.plain("muted");
  private final SplitPane pane = new SplitPane();
  private final ScrollPane detailPlace = new ScrollPane();
  private final EventDetail detail;
  private final IdentityHashMap<ClusterEvent, String> titles = new IdentityHashMap<>();
  private ConsoleState state;
  private @Nullable Long originMicros;
  private @Nullable ClusterEvent last;
  private final Set<Long> opened = new HashSet<>();
  private List<ClusterEvent> matching = List.of();
  private boolean replacingRows;
  private final TopicChoice topics;
  private final FailoverTools failoverTools;
  private final Label failoverSummary = Labels.wrapping("muted", "failover-foot");
  private List<Failover> failovers = List.of();

  /**
   * Creates the log.
   *
   * @param showInterval shows the time between two moments, in microseconds, in the timeline
   */
  public EventLogView(Display display, I18n i18n, BiConsumer<Long, Long> showInterval) {
    topics = new TopicChoice(i18n, this::onTopicChosen);
    failoverTools =
        new FailoverTools(
            i18n,
            () ->
                Optional.ofNullable(selectedEvent())
                    .ifPresent(
                        event -> showInterval.accept(event.atMicros(), event.untilMicros())));
    this.display = display;
    this.i18n = i18n;
    this.state = display.shown();
    this.detail = new EventDetail(i18n, this::closeDetail);
    setId("occurrences");
    getStyleClass().add("occurrences");
    buildList();
    setTop(createToolbar());
    detailPlace.setContent(detail);
    detailPlace.setFitToWidth(true);
    detailPlace.setMinWidth(240);
    pane.getItems().add(new WholeRows(list));
    setCenter(pane);
    failoverSummary.setId("failover-spread");
    Labels.setShown(failoverTools, false);
    i18n.languageProperty()
        .addListener((o, was, is) -> {
          titles.clear();
          // Recreate the cells, because off-screen ones keep their old text.
          list.setCellFactory(l -> new Cell());
          showDetail();
          update();
        });
    display.absoluteTimeProperty().addListener((o, was, is) -> list.refresh());
    display
        .selectedProperty()
        .addListener((o, was, is) -> {
          if (onlySelected.isSelected()) {
            update();
          }
        });
    setMinSize(280, 0);
  }

  private void buildList() {
    list.setId("occurrence-list");
    list.getStyleClass().add("dense");
    list.setCellFactory(l -> new Cell());
    count
        .fontProperty()
        .subscribe(font -> list.setFixedCellSize(Math.rint(font.getSize() * ROW_EMS)));
    showPlaceholder();
    list.getSelectionModel()
        .selectedItemProperty()
        .addListener((o, was, is) -> {
          if (replacingRows) {
            return;
          }
          showDetail();
          if (is != null) {
            follow.setSelected(false);
          }
        });
    list.heightProperty().subscribe(this::update);
    list.addEventFilter(ScrollEvent.SCROLL, e -> onScrolled(e.getDeltaY() > 0));
    list.addEventFilter(MouseEvent.MOUSE_RELEASED, e -> onScrolled(false));
    list.addEventHandler(
        KeyEvent.KEY_PRESSED,
        e -> {
          if (e.getCode() == KeyCode.ENTER
              && list.getSelectionModel().getSelectedItem() instanceof EventRow.Heading heading) {
            toggleGroup(heading);
            e.consume();
          } else if (topics.selected() == EventTopic.FAILOVERS
              && Keystrokes.isShortcut(e, KeyCode.C)) {
            failoverTools.copyToClipboard();
          } else if (e.getCode() == KeyCode.PAGE_UP || e.getCode() == KeyCode.HOME) {
            follow.setSelected(false);
          }
        });
  }

  /** Scrolling back stops following. Returning to the end does not resume it. */
  private void onScrolled(boolean up) {
    if (up) {
      follow.setSelected(false);
    } else {
      FxThread.later(() -> {
        if (!isAtEnd()) {
          follow.setSelected(false);
        } else if (list.getSelectionModel().isEmpty()) {
          follow.setSelected(true);
        }
      });
    }
  }

  private boolean isAtEnd() {
    for (var node : list.lookupAll(".scroll-bar")) {
      if (node instanceof ScrollBar bar
          && bar.getOrientation() == Orientation.VERTICAL
          && bar.isVisible()) {
        return bar.getValue() >= bar.getMax() - 0.02;
      }
    }
    return true;
  }

  private Region createToolbar() {
    filterField.setId("occurrence-filter");
    Inputs.setPrompt(filterField, i18n.bind(UiMsg.FILTER_PROMPT));
    filterField.setPrefColumnCount(7);
    filterField.textProperty().addListener((o, was, is) -> update());
    MenuButton toggles =
        Buttons.withText(new MenuButton(), "event-categories", i18n.bind(UiMsg.EVENT_CATEGORIES));
    toggles.getStyleClass().add("small");
    for (Category category : Category.values()) {
      CheckMenuItem item = new CheckMenuItem();
      item.setId("category-" + category);
      item.setSelected(true);
      item.textProperty().bind(i18n.bind(CATEGORY_NAMES.key(category)));
      item.selectedProperty().addListener((o, was, is) -> update());
      categories.put(category, item);
      toggles.getItems().add(item);
    }
    describe(
        Buttons.withText(
            onlySelected,
            "only-selected",
            Bindings.createStringBinding(
                () ->
                    display.selected() == null
                        ? i18n.text(UiMsg.FILTER_SELECTED_NODE)
                        : i18n.text(UiMsg.ONLY_NODE, display.selected()),
                display.selectedProperty(),
                i18n.languageProperty())),
        UiMsg.FILTER_SELECTED_NODE);
    onlySelected.selectedProperty().addListener((o, was, is) -> update());
    describe(Buttons.withText(follow, "follow", i18n.bind(UiMsg.FOLLOW)), UiMsg.FOLLOW);
    follow.setSelected(true);
    follow
        .selectedProperty()
        .addListener((o, was, is) -> {
          if (is) {
            list.getSelectionModel().clearSelection();
            scrollToEnd();
          }
        });
    describe(
        Buttons.withText(absolute, "absolute-time", i18n.bind(UiMsg.SINCE_START)),
        UiMsg.ABSOLUTE_TIME);
    absolute.selectedProperty().bindBidirectional(display.absoluteTimeProperty());
    count.setId("occurrence-count");
    FlowPane flow = new FlowPane(6, 4);
    flow.getStyleClass().add("occurrence-bar");
    flow.setRowValignment(VPos.CENTER);
    flow.getChildren()
        .addAll(
            topics,
            filterField,
            toggles,
            onlySelected,
            absolute,
            follow,
            createLegend(),
            count,
            failoverTools);
    return flow;
  }

  private void describe(ToggleButton button, UiMsg meaning) {
    button.getStyleClass().add("small");
    button.setTooltip(Tooltips.bound(i18n.bind(meaning)));
    button.accessibleTextProperty().bind(i18n.bind(meaning));
  }

  private Region createLegend() {
    return Boxes.row(
        "event-legend",
        showSeverity(new Label(), ClusterEvent.Severity.ABNORMAL),
        Labels.line(i18n.bind(UiMsg.SEVERITY_ABNORMAL), "muted"),
        showSeverity(new Label(), ClusterEvent.Severity.NOTICE),
        Labels.line(i18n.bind(UiMsg.SEVERITY_NOTICE), "muted"));
  }

  private static Label showSeverity(Label sign, ClusterEvent.Severity severity) {
    sign.setText(
        switch (severity) {
          case NORMAL -> "";
          case NOTICE -> "◆";
          case ABNORMAL -> "▲";
        });
    sign.getStyleClass().setAll("cell-weight", EnumNames.kebabCase(severity));
    return sign;
  }

  private void showTopic(EventTopic topic) {
    topics.select(topic);
  }

  private void onTopicChosen() {
    Labels.setShown(failoverTools, topics.selected() == EventTopic.FAILOVERS);
    showPlaceholder();
    closeDetail();
    follow.setSelected(true);
    update();
  }

  private void showPlaceholder() {
    MessageKey none =
        topics.selected() == EventTopic.FAILOVERS ? FailoverMsg.NONE : UiMsg.OCCURRENCES_EMPTY;
    Label words = Labels.bound(i18n.bind(none), "empty-words");
    // With large text, the tools may leave the list less than a line.
    words
        .visibleProperty()
        .bind(list.heightProperty().greaterThanOrEqualTo(words.heightProperty()));
    list.setPlaceholder(words);
  }

  /** Sets the handler that looks up a term. */
  public void setOnGlossaryLookup(Consumer<Term> open) {
    detail.setOnTerm(open);
  }

  /** Focuses the filter. */
  public void focusFilter() {
    filterField.requestFocus();
    filterField.selectAll();
  }

  /** Opens the next or previous visible event. */
  public void step(int by) {
    if (matching.isEmpty()) {
      return;
    }
    int next =
        switch (list.getSelectionModel().getSelectedItem()) {
          case null -> matching.size() - 1;
          case EventRow.Single single -> matching.indexOf(single.event()) + by;
          case EventRow.Heading heading ->
              matching.indexOf(heading.group().events().getFirst()) + Math.min(0, by);
        };
    select(matching.get(Math.clamp(next, 0, matching.size() - 1)));
  }

  private void select(ClusterEvent event) {
    follow.setSelected(false);
    showRows(new EventRow.Single(event, false));
    list.scrollTo(Math.max(0, list.getSelectionModel().getSelectedIndex() - 2));
  }

  private void toggleGroup(EventRow.Heading heading) {
    if (!opened.remove(heading.group().id())) {
      opened.add(heading.group().id());
    }
    follow.setSelected(false);
    showRows(heading);
    list.scrollTo(list.getSelectionModel().getSelectedIndex());
  }

  /**
   * Opens the event with this sequence number, ignoring any filter. Returns false if it is no
   * longer retained.
   */
  public boolean open(long sequence) {
    if (matching.stream().noneMatch(event -> event.sequence() == sequence)) {
      showAll();
    }
    Optional<ClusterEvent> found =
        matching.stream().filter(event -> event.sequence() == sequence).findFirst();
    found.ifPresent(this::select);
    return found.isPresent();
  }

  public void focusList() {
    list.requestFocus();
  }

  /** The sequence number of the event whose explanation is open, or null. */
  public @Nullable Long openEventSequence() {
    ClusterEvent open = selectedEvent();
    return open == null || topics.selected() == EventTopic.FAILOVERS ? null : open.sequence();
  }

  private void showAll() {
    topics.select(EventTopic.ALL);
    filterField.clear();
    onlySelected.setSelected(false);
    categories.values().forEach(button -> button.setSelected(true));
    update();
  }

  /** Closes the explanation; false when none was open. */
  public boolean closeDetail() {
    boolean open = !list.getSelectionModel().isEmpty();
    list.getSelectionModel().clearSelection();
    return open;
  }

  public void show(ConsoleState next) {
    state = next;
    if (!Objects.equals(newest(next), last) || !next.failovers().equals(failovers)) {
      update();
    }
  }

  private static @Nullable ClusterEvent newest(ConsoleState state) {
    return state.events().isEmpty() ? null : state.events().getLast();
  }

  private EventFilter filter() {
    EnumSet<Category> on = EnumSet.noneOf(Category.class);
    categories.forEach((category, button) -> {
      if (button.isSelected()) {
        on.add(category);
      }
    });
    NodeId node = onlySelected.isSelected() ? display.selected() : null;
    return new EventFilter(filterField.getText(), on, node);
  }

  private void update() {
    List<ClusterEvent> all = topics.selected().eventsOf(state);
    failovers = state.failovers();
    last = newest(state);
    Long origin = Clock.lastFaultMicros(state);
    boolean originMoved = !Objects.equals(origin, originMicros);
    originMicros = origin;
    matching = filter().apply(all, this::title);
    showRows(list.getSelectionModel().getSelectedItem());
    if (originMoved) {
      list.refresh();
    }
    if (titles.size() > all.size() * 2 + 100) {
      titles.clear();
    }
    showCount(all.size());
    showFailoverTools();
    if (follow.isSelected()) {
      scrollToEnd();
    }
  }

  /** Rebuilds the rows and selects this one. The results of a filter are not folded. */
  private void showRows(@Nullable EventRow selected) {
    ClusterEvent before = selectedEvent();
    List<EventRow> next =
        topics.selected() == EventTopic.ALL && filter().equals(EventFilter.ALL)
            ? foldedRows(selected)
            : EventRow.flatRows(matching);
    int same = 0;
    while (same < Math.min(rows.size(), next.size()) && rows.get(same).equals(next.get(same))) {
      same++;
    }
    replacingRows = true;
    try {
      if (same < rows.size()) {
        rows.remove(same, rows.size());
      }
      if (same < next.size()) {
        rows.addAll(next.subList(same, next.size()));
      }
      list.getSelectionModel().clearSelection();
      next.stream()
          .filter(row -> row.isSameAs(selected))
          .findFirst()
          .ifPresent(list.getSelectionModel()::select);
    } finally {
      replacingRows = false;
    }
    if (!Objects.equals(before, selectedEvent())) {
      showDetail();
    }
  }

  private List<EventRow> foldedRows(@Nullable EventRow selected) {
    List<EventGroup> groups = EventGroup.of(matching);
    if (selected instanceof EventRow.Single single) {
      groups.stream()
          .filter(group -> group.events().contains(single.event()))
          .forEach(group -> opened.add(group.id()));
    }
    return EventRow.foldedRows(groups, opened);
  }

  private @Nullable ClusterEvent selectedEvent() {
    return list.getSelectionModel().getSelectedItem() instanceof EventRow.Single single
        ? single.event()
        : null;
  }

  private void showCount(int all) {
    Labels.setShown(count, matching.size() < all || state.droppedEventCount() > 0);
    count.setText(
        state.droppedEventCount() == 0 || topics.selected() == EventTopic.FAILOVERS
            ? i18n.text(UiMsg.OCCURRENCES_COUNT, matching.size(), all)
            : i18n.text(
                UiMsg.OCCURRENCES_COUNT_DROPPED, matching.size(), all, state.droppedEventCount()));
  }

  private void scrollToEnd() {
    // With the index of the last row, JavaFX sometimes stops one row short of it.
    list.scrollTo(rows.size());
  }

  private String title(ClusterEvent event) {
    return titles.computeIfAbsent(event, o -> i18n.text(o.title()));
  }

  private String formatTime(ClusterEvent event) {
    Long origin = display.absoluteTimeProperty().get() ? null : originMicros;
    return Clock.format(event.atMicros(), origin, i18n);
  }

  private void showDetail() {
    ClusterEvent open = selectedEvent();
    if (open == null) {
      pane.getItems().remove(detailPlace);
    } else if (!pane.getItems().contains(detailPlace)) {
      pane.getItems().add(detailPlace);
      pane.setDividerPositions(0.55);
    }
    display.momentProperty().set(open == null ? null : (Long) open.atMicros());
    detail.show(open, state);
    showFailoverTools();
  }

  private void showFailoverTools() {
    Optional<Text> summary = Optional.empty();
    if (topics.selected() == EventTopic.FAILOVERS) {
      FailoverTable table = FailoverTable.of(state);
      failoverTools.show(table, selectedEvent() != null);
      // An open failover needs the room.
      summary = FailoverSentences.summary(table).filter(_ -> selectedEvent() == null);
    }
    summary.map(i18n::text).ifPresent(failoverSummary::setText);
    setBottom(summary.isPresent() ? failoverSummary : null);
  }

  @Override
  public List<Part> parts() {
    ClusterEvent open = selectedEvent();
    failoverTools.show(FailoverTable.of(state), open != null && FailoverSentences.isFailover(open));
    return List.of(new Part("", failoverTools, () -> showTopic(EventTopic.FAILOVERS)));
  }

  /** One row: time, severity, kind and title. */
  private final class Cell extends ListCell<EventRow> {
    private final Label time = Labels.plain("cell-time");
    private final Label weight = Labels.plain("cell-weight");
    private final Label category = Labels.plain("cell-category");
    private final Label title = Labels.plain("cell-title");
    private final Tooltip whole = Tooltips.wrapping();
    private final HBox box = Boxes.centredRow(6, time, weight, category, title);

    Cell() {
      title.setMinWidth(0);
      HBox.setHgrow(title, Priority.ALWAYS);
      whole.textProperty().bind(title.textProperty());
      tooltipProperty().bind(title.textTruncatedProperty().map(isCut -> isCut ? whole : null));
      setPrefWidth(0);
      setOnMouseClicked(e -> {
        if (e.getButton() == MouseButton.PRIMARY && getItem() instanceof EventRow.Heading heading) {
          toggleGroup(heading);
        }
      });
    }

    @Override
    protected void updateItem(@Nullable EventRow item, boolean empty) {
      super.updateItem(item, empty);
      if (item == null || empty) {
        setGraphic(null);
        setAccessibleText(null);
        return;
      }
      title.pseudoClassStateChanged(
          NESTED, item instanceof EventRow.Single single && single.nested());
      category.pseudoClassStateChanged(HEADING, item instanceof EventRow.Heading);
      switch (item) {
        case EventRow.Single(var event, _) ->
            fill(
                event,
                event.severity(),
                i18n.text(CATEGORY_NAMES.key(event.category())),
                title(event));
        case EventRow.Heading(var group, var open) ->
            fill(
                group.events().getFirst(),
                group.severity(),
                i18n.text(open ? UiMsg.EVENTS_OPEN : UiMsg.EVENTS_FOLDED, group.events().size()),
                group.summary().stream()
                    .map(EventGroup::briefTitle)
                    .map(i18n::text)
                    .map(EventGroup::withoutAsides)
                    .collect(Collectors.joining(" ")));
      }
    }

    private void fill(
        ClusterEvent first, ClusterEvent.Severity severity, String kind, String text) {
      time.setText(formatTime(first));
      showSeverity(weight, severity);
      category.setText(kind);
      title.setText(text);
      setAccessibleText(time.getText() + " " + category.getText() + " " + title.getText());
      setGraphic(box);
    }
  }
}
