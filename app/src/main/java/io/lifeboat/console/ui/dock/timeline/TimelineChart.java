package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.timeline.NodeLanes;
import io.lifeboat.console.application.state.timeline.TimelineState;
import io.lifeboat.console.ui.dock.timeline.LaneRows.Kind;
import io.lifeboat.console.ui.dock.timeline.LaneRows.Row;
import io.lifeboat.console.ui.dock.timeline.TimelinePainter.Frame;
import io.lifeboat.console.ui.dock.timeline.TimelinePainter.Scene;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.control.HoverCard;
import io.lifeboat.console.ui.kit.control.Keystrokes;
import io.lifeboat.console.ui.kit.display.Clock;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Themes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.ScrollBar;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.Region;
import javafx.scene.shape.Line;
import org.jspecify.annotations.Nullable;

/**
 * The timeline. It draws the visible range on one canvas when the user moves it or the state
 * changes, at most ten times a second.
 */
public final class TimelineChart extends Region {
  private static final double DRAG_FROM_PX = 3;
  private static final double ZOOM_STEP = 1.25;

  private final Display display;
  private final I18n i18n;
  private final Appearance appearance;
  private final LongConsumer onOpen;
  private final Canvas canvas = new Canvas();
  private final Line crosshair = new Line();
  private final ScrollBar scroll = new ScrollBar();
  private final TimelineTools tools;
  private final HoverCard card = new HoverCard();
  private final Map<String, Double> widths = new HashMap<>();
  private ConsoleState state;
  private TimeWindow window = TimeWindow.LAST_MINUTE;
  private LaneRows rows = new LaneRows(List.of(), 0);
  private int faultRows = 1;
  private long paintedSequence = -1;
  private @Nullable Long shownMoment;
  private @Nullable MouseEvent mouse;
  private double pressedX;
  private double draggedToX;
  private boolean dragging;

  /** Creates a timeline of the displayed state. */
  public TimelineChart(ViewContext context) {
    LongConsumer onOpen = context.navigator()::openEvent;
    this.display = context.display();
    this.i18n = context.i18n();
    this.appearance = context.appearance();
    this.onOpen = onOpen;
    this.state = display.shown();
    this.tools =
        new TimelineTools(
            i18n,
            this::setFollowing,
            () -> zoom(1 / ZOOM_STEP),
            () -> zoom(ZOOM_STEP),
            this::zoomToFit);
    setId("timeline");
    getStyleClass().add("timeline");
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setFocusTraversable(true);
    setMinSize(240, 90);
    crosshair.getStyleClass().add("crosshair");
    crosshair.setMouseTransparent(true);
    crosshair.setVisible(false);
    scroll.setOrientation(Orientation.VERTICAL);
    scroll.setVisible(false);
    scroll.valueProperty().addListener((o, was, is) -> requestLayout());
    getChildren().addAll(canvas, crosshair, scroll, tools);
    tools.setFollowing(true);
    installListeners();
  }

  private void installListeners() {
    canvas.setOnMouseMoved(this::onMouseMoved);
    canvas.setOnMousePressed(this::onMousePressed);
    canvas.setOnMouseDragged(this::onMouseDragged);
    canvas.setOnMouseReleased(this::onMouseReleased);
    canvas.setOnMouseExited(e -> clearHover());
    addEventHandler(ScrollEvent.SCROLL, this::onScroll);
    addEventHandler(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    i18n.languageProperty().addListener((o, was, is) -> invalidateLayout());
    appearance.themeProperty().addListener((o, was, is) -> invalidateLayout());
    appearance.textScaleProperty().addListener((o, was, is) -> invalidateLayout());
    display.absoluteTimeProperty().addListener((o, was, is) -> invalidateLayout());
    display.selectedProperty().addListener((o, was, is) -> invalidateLayout());
    display.momentProperty().addListener((o, was, is) -> invalidateLayout());
    sceneProperty().addListener((o, was, is) -> clearHover());
  }

  private void invalidateLayout() {
    widths.clear();
    requestLayout();
  }

  /** Updates the view, and repaints if the state has changed. */
  public void show(ConsoleState next) {
    state = next;
    if (next.lastSequence() != paintedSequence) {
      requestLayout();
    }
  }

  /** Shows this interval and stops following the present. */
  public void showInterval(long fromMicros, long toMicros) {
    showRange(TimeWindow.fittedTo(fromMicros, toMicros));
  }

  private void showRange(TimeWindow next) {
    window = next;
    tools.setFollowing(next.following());
    requestLayout();
  }

  private void setFollowing(boolean on) {
    showRange(
        on
            ? window.followingFrom(state.nowMicros())
            : new TimeWindow(window.fromMicros(), window.spanMicros(), false));
  }

  private void zoomToFit() {
    double length = Math.max(state.nowMicros(), 1_000_000) * 1.02;
    showRange(new TimeWindow(0, Math.min(length, TimeWindow.LONGEST_MICROS), false));
    requestFocus();
  }

  private void zoom(double factor) {
    Long moment = display.momentProperty().get();
    boolean atMoment = moment != null && window.contains(moment);
    showRange(window.zoom(factor, atMoment ? moment : window.centreMicros()));
  }

  // Drawing

  @Override
  protected void layoutChildren() {
    double width = getWidth();
    double height = getHeight();
    double px = Themes.textPx(appearance.textScale());
    double axis = Math.max(tools.prefHeight(-1) + 2, px * 1.9);
    double bottom = Math.max(1, height - axis);
    double gutter = Math.ceil(Math.max(tools.prefWidth(-1) + 6, px * 6.2));
    Canvases.resize(canvas, width, height);
    tools.resizeRelocate(2, bottom, tools.prefWidth(-1), axis);
    layOutRows(bottom, px);
    boolean tall = rows.height() > bottom + 0.5;
    scroll.setVisible(tall);
    double barWidth = tall ? scroll.prefWidth(-1) : 0;
    scroll.setMax(Math.max(0, rows.height() - bottom));
    scroll.setVisibleAmount(scroll.getMax() * bottom / Math.max(1, rows.height()));
    scroll.setValue(tall ? Math.min(scroll.getValue(), scroll.getMax()) : 0);
    scroll.resizeRelocate(width - barWidth, 0, barWidth, bottom);
    paint(new Frame(width - barWidth, bottom, gutter, scroll.getValue(), px));
  }

  private void layOutRows(double bottom, double px) {
    TimelineState timeline = state.timeline();
    window = window.advancedTo(state.nowMicros());
    followMoment();
    // Never reduce the number of fault rows, so that lanes do not jump while the user pans.
    faultRows = Math.max(faultRows, packFaultRows().count());
    List<NodeId> nodes = timeline.nodes().stream().map(NodeLanes::node).toList();
    rows = LaneRows.of(nodes, faultRows, bottom, Math.ceil(px * 1.3), Math.ceil(px * 3.2));
  }

  private FaultRows packFaultRows() {
    return FaultRows.of(
        state
            .timeline()
            .faultsWithin((long) window.fromMicros(), (long) Math.ceil(window.toMicros())));
  }

  /** Scrolls to an event that was opened elsewhere. */
  private void followMoment() {
    Long moment = display.momentProperty().get();
    boolean isNew = moment != null && !moment.equals(shownMoment);
    shownMoment = moment;
    if (isNew && !window.contains(moment)) {
      window = window.centredOn(moment);
      tools.setFollowing(false);
    }
  }

  private void paint(Frame frame) {
    if (frame.right() - frame.gutter() < 60 || frame.bottom() < 30) {
      return;
    }
    paintedSequence = state.lastSequence();
    Pen pen =
        new Pen(
            canvas.getGraphicsContext2D(),
            appearance.theme().palette(),
            window,
            frame.gutter(),
            frame.right(),
            frame.px(),
            widths);
    Scene scene =
        new Scene(
            state.timeline(),
            state.nowMicros(),
            window,
            rows,
            packFaultRows(),
            origin(),
            display.momentProperty().get(),
            display.selected());
    new TimelinePainter(canvas.getGraphicsContext2D(), pen, scene, frame, i18n).paint();
    updateAccessibleText();
    showHoverDetails();
  }

  private void updateAccessibleText() {
    MomentDescriber words = new MomentDescriber(state.timeline(), state, i18n);
    Row leader = new Row(Kind.LEADERSHIP, null, 0, 0, 0);
    setAccessibleText(
        i18n.text(
            TimelineMsg.ACCESSIBLE,
            formatTime((long) window.fromMicros()),
            formatTime((long) window.toMicros()),
            String.join(" ", words.describe(leader, state.nowMicros()))));
  }

  private @Nullable Long origin() {
    return display.absoluteTimeProperty().get() ? null : Clock.lastFaultMicros(state);
  }

  private String formatTime(long micros) {
    return Clock.format(micros, origin(), i18n);
  }

  // The moment under the mouse

  private double left() {
    double px = Themes.textPx(appearance.textScale());
    return Math.ceil(Math.max(tools.prefWidth(-1) + 6, px * 6.2));
  }

  private double right() {
    double bar = scroll.isVisible() ? scroll.getWidth() : 0;
    return getWidth() - bar - Themes.textPx(appearance.textScale()) * 0.6;
  }

  private double microsAt(double x) {
    return window.fromMicros() + (x - left()) / pixelsPerMicro();
  }

  /** Pixels per microsecond. */
  private double pixelsPerMicro() {
    return Math.max(1, right() - left()) / window.spanMicros();
  }

  private Optional<Row> rowAt(double y) {
    return y > tools.getLayoutY() ? Optional.empty() : rows.at(y + scroll.getValue());
  }

  private void onMouseMoved(MouseEvent e) {
    mouse = e;
    showHoverDetails();
  }

  private void clearHover() {
    mouse = null;
    crosshair.setVisible(false);
    card.hide();
  }

  private void showHoverDetails() {
    MouseEvent at = mouse;
    if (at == null || dragging) {
      card.hide();
      return;
    }
    Optional<Row> row = rowAt(at.getY());
    boolean onLanes = at.getX() >= left() && at.getX() <= right() && row.isPresent();
    crosshair.setVisible(onLanes);
    if (!onLanes) {
      card.hide();
      return;
    }
    crosshair.setStartX(at.getX());
    crosshair.setEndX(at.getX());
    crosshair.setStartY(0);
    crosshair.setEndY(Math.min(tools.getLayoutY(), rows.height() - scroll.getValue()));
    long micros = (long) microsAt(at.getX());
    MomentFinder finder = new MomentFinder(state, i18n, 1 / pixelsPerMicro());
    String facts =
        formatTime(micros) + "\n" + String.join("\n", finder.describe(row.orElseThrow(), micros));
    setAccessibleHelp(facts);
    card.show(this, at.getScreenX() + 14, at.getScreenY() + 16, facts);
  }

  // Mouse and keys

  private void onMousePressed(MouseEvent e) {
    requestFocus();
    pressedX = e.getX();
    draggedToX = e.getX();
    dragging = false;
  }

  private void onMouseDragged(MouseEvent e) {
    if (e.getButton() != MouseButton.PRIMARY) {
      return;
    }
    dragging = dragging || Math.abs(e.getX() - pressedX) > DRAG_FROM_PX;
    if (dragging) {
      clearHover();
      double moved = e.getX() - draggedToX;
      draggedToX = e.getX();
      showRange(window.pan(-moved / pixelsPerMicro(), state.nowMicros()));
    }
  }

  private void onMouseReleased(MouseEvent e) {
    if (!dragging && e.getButton() == MouseButton.PRIMARY) {
      rowAt(e.getY()).ifPresent(row -> onRowClicked(row, e));
    }
    dragging = false;
  }

  private void onRowClicked(Row row, MouseEvent e) {
    NodeId node = row.node();
    if (node != null) {
      display.selectedProperty().set(node);
    }
    if (e.getX() >= left() && e.getX() <= right()) {
      long micros = (long) microsAt(e.getX());
      new MomentFinder(state, i18n, 1 / pixelsPerMicro())
          .findEventSequence(row, micros)
          .ifPresent(onOpen);
    }
  }

  private void onScroll(ScrollEvent e) {
    if (e.getDeltaY() == 0 && e.getDeltaX() == 0) {
      return;
    }
    if (e.getX() < left() && scroll.isVisible()) {
      scroll.setValue(Math.clamp(scroll.getValue() - e.getDeltaY(), 0, scroll.getMax()));
    } else if (e.getDeltaY() == 0 || e.isShiftDown()) {
      double moved = e.getDeltaX() == 0 ? e.getDeltaY() : e.getDeltaX();
      showRange(window.pan(-moved / pixelsPerMicro(), state.nowMicros()));
    } else {
      double factor = e.getDeltaY() > 0 ? 1 / ZOOM_STEP : ZOOM_STEP;
      showRange(window.zoom(factor, microsAt(e.getX())));
    }
    e.consume();
  }

  private void onKeyPressed(KeyEvent e) {
    if (!Keystrokes.isPlain(e)) {
      return;
    }
    double step = window.spanMicros() * (e.isShiftDown() ? 0.5 : 0.1);
    switch (Keystrokes.normalisedCode(e)) {
      case LEFT -> showRange(window.pan(-step, state.nowMicros()));
      case RIGHT -> showRange(window.pan(step, state.nowMicros()));
      case PLUS -> zoom(1 / ZOOM_STEP);
      case MINUS -> zoom(ZOOM_STEP);
      case HOME -> zoomToFit();
      case END -> setFollowing(true);
      case UP -> moveSelection(-1);
      case DOWN -> moveSelection(1);
      default -> {
        return;
      }
    }
    e.consume();
  }

  private void moveSelection(int by) {
    List<NodeId> nodes = state.timeline().nodes().stream().map(NodeLanes::node).toList();
    NodeId selected = display.selected();
    int at = selected == null ? -1 : nodes.indexOf(selected);
    if (!nodes.isEmpty()) {
      display.selectedProperty().set(nodes.get(Math.clamp(at + by, 0, nodes.size() - 1)));
    }
  }
}
