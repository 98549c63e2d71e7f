package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.timeline.NodeLanes;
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
import io.lifeboat.console.ui.kit.theme.Fonts;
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
  private static final long LEGEND_KEPT_MICROS = 10_000_000;

  // In sizes of the text.
  private static final double LOWEST_ROW = 1.05;
  private static final double LOWEST_STACKED_ROW = 1.1;
  private static final double HIGHEST_ROW = 3.2;
  private static final double GUTTER = 4.8;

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
  private Frame frame = new Frame(0, 0, 0, 0);
  private FaultRows faults = FaultRows.SINGLE;
  private int faultRows = 1;
  private double legendWidth;
  private long legendPeriod;
  private @Nullable NodeId shownNode;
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
    scroll.setBlockIncrement(2);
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
    display.showsDetails().addListener((o, was, is) -> invalidateLayout());
    heightProperty().addListener((o, was, is) -> invalidateLayout());
    sceneProperty().addListener((o, was, is) -> clearHover());
  }

  private void invalidateLayout() {
    widths.clear();
    legendWidth = 0;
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
    double px = Themes.textPx(appearance.textScale());
    double bottom = Math.max(1, getHeight() - Math.max(tools.prefHeight(-1), px * 1.4));
    Canvases.resize(canvas, getWidth(), getHeight());
    double toolsWidth = tools.prefWidth(-1);
    tools.resizeRelocate(getWidth() - toolsWidth - 4, bottom, toolsWidth, getHeight() - bottom);
    layOutRows(bottom, px);
    // The legend shrinks only now and then, so that the lanes do not jump with every symbol.
    long period = state.nowMicros() / LEGEND_KEPT_MICROS;
    legendWidth = period == legendPeriod ? legendWidth : 0;
    legendPeriod = period;
    legendWidth = Math.max(legendWidth, toolsWidth + 4);
    double needed = paint(bottom, px);
    if (needed > legendWidth) {
      legendWidth = needed;
      paint(bottom, px);
    }
  }

  private void layOutRows(double bottom, double px) {
    window = window.advancedTo(state.nowMicros());
    followMoment();
    List<NodeId> nodes = state.timeline().nodes().stream().map(NodeLanes::node).toList();
    FaultRows stacked = packFaultRows();
    // Never reduce the number of fault rows, so that lanes do not jump while the user pans.
    faultRows = Math.max(faultRows, stacked.count());
    double most = Math.ceil(px * HIGHEST_ROW);
    LaneRows all = LaneRows.of(nodes, faultRows, bottom, Math.ceil(px * LOWEST_STACKED_ROW), most);
    faults = all.hidden() == 0 ? stacked : FaultRows.SINGLE;
    if (all.hidden() > 0) {
      all = LaneRows.of(nodes, 1, bottom, Math.ceil(px * LOWEST_ROW), most);
    }
    scroll.setVisible(all.hidden() > 0);
    scroll.setMax(all.hidden());
    scroll.setVisibleAmount((double) all.hidden() * all.inSight() / all.rows().size());
    scroll.setValue(Math.min(scroll.getValue(), all.hidden()));
    followSelection(all);
    rows = all.from((int) Math.round(scroll.getValue()));
  }

  /** Scrolls to the lane of a node when it is selected. */
  private void followSelection(LaneRows all) {
    NodeId node = display.selected();
    int index = all.rows().stream().map(Row::node).toList().indexOf(node);
    if (node != null && !node.equals(shownNode) && index >= 0) {
      shownNode = node;
      scroll.setValue(Math.clamp(scroll.getValue(), index - all.inSight() + 1, index));
    }
  }

  private FaultRows packFaultRows() {
    return FaultRows.of(
        state
            .timeline()
            .faultsWithin((long) window.fromMicros(), (long) Math.ceil(window.toMicros()))
            .stream()
            .filter(FaultRows::needsRow)
            .toList());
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

  /** Paints the lanes and the legend next to them, and returns the width that the legend needs. */
  private double paint(double bottom, double px) {
    double legendLeft = getWidth() - legendWidth;
    double barWidth = scroll.isVisible() ? scroll.prefWidth(-1) : 0;
    double barLeft = legendLeft - px * 0.6 - barWidth;
    scroll.resizeRelocate(barLeft, 0, barWidth, rows.height());
    double names = Fonts.widest(state.system().nodeNames().values().stream(), Fonts.bold(px));
    frame =
        new Frame(
            Math.ceil(Math.max(px * GUTTER, names + 1.6 * px)), barLeft - 2, rows.height(), px);
    canvas.getGraphicsContext2D().clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
    if (frame.right() - frame.gutter() < 60) {
      return 0;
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
            faults,
            origin(),
            display.momentProperty().get(),
            display.selected(),
            display.showsDetails().get());
    Legend legend = new Legend(pen, i18n);
    new TimelinePainter(pen, legend, scene, frame, i18n).paint();
    updateAccessibleText(legend);
    showHoverDetails();
    return legend.paint(legendLeft, bottom, Math.ceil(px * LOWEST_ROW));
  }

  private void updateAccessibleText(Legend legend) {
    MomentDescriber words = new MomentDescriber(state.timeline(), state, i18n);
    Row leader = new Row(Kind.LEADERSHIP, null, 0, 0, 0);
    setAccessibleText(
        i18n.text(
            TimelineMsg.ACCESSIBLE,
            formatTime((long) window.fromMicros()),
            formatTime((long) window.toMicros()),
            String.join(" ", words.describe(leader, state.nowMicros())),
            legend.words()));
  }

  private @Nullable Long origin() {
    return display.absoluteTimeProperty().get() ? null : Clock.lastFaultMicros(state);
  }

  private String formatTime(long micros) {
    return Clock.format(micros, origin(), i18n);
  }

  // The moment under the mouse

  private double left() {
    return frame.gutter();
  }

  private double right() {
    return frame.right();
  }

  private double microsAt(double x) {
    return window.fromMicros() + (x - left()) / pixelsPerMicro();
  }

  /** Pixels per microsecond. */
  private double pixelsPerMicro() {
    return Math.max(1, right() - left()) / window.spanMicros();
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
    Optional<Row> row = rows.at(at.getY());
    boolean onLanes = at.getX() >= left() && at.getX() <= right() && row.isPresent();
    crosshair.setVisible(onLanes);
    if (!onLanes) {
      card.hide();
      return;
    }
    crosshair.setStartX(at.getX());
    crosshair.setEndX(at.getX());
    crosshair.setStartY(0);
    crosshair.setEndY(rows.height());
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
      rows.at(e.getY()).ifPresent(row -> onRowClicked(row, e));
    }
    dragging = false;
  }

  private void onRowClicked(Row row, MouseEvent e) {
    NodeId node = row.node();
    if (node != null && e.getX() <= right()) {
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
    if ((e.getX() < left() || e.getX() > right()) && scroll.isVisible()) {
      double lanes = e.getDeltaY() * rows.inSight() / rows.height();
      scroll.setValue(Math.clamp(scroll.getValue() - lanes, 0, scroll.getMax()));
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
