package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.kit.control.Keystrokes;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.LogMsg;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.pages.data.log.LogViewModel.Row;
import java.util.List;
import java.util.OptionalLong;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Cursor;
import javafx.scene.canvas.Canvas;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.Region;
import javafx.scene.text.Font;
import org.jspecify.annotations.Nullable;

/**
 * A scrollable, zoomable canvas of the logs. It repaints when the state, the viewport or the
 * selection changes.
 */
final class LogCanvas extends Region {
  private static final double ZOOM = 1.25;
  private static final double CLICK_PX = 4;

  private final I18n i18n;
  private final Appearance appearance;
  private final ObservableValue<Font> font;
  private final Canvas canvas = new Canvas();
  private final BooleanProperty follow = new SimpleBooleanProperty(this, "follow", true);
  private Runnable onChosen = () -> {};
  private Runnable onPaint = () -> {};
  private LogViewModel model = LogViewModel.NONE;
  private LogViewport window = LogViewport.initial(1);
  private @Nullable NodeId chosen;
  private long selected;
  private double pressedX;
  private double pressedLeft;
  private boolean dragged;

  /** The canvas takes its text size from this font, which follows the style sheets. */
  LogCanvas(I18n i18n, Appearance appearance, ObservableValue<Font> font) {
    this.font = font;
    font.subscribe(this::requestLayout);
    this.i18n = i18n;
    this.appearance = appearance;
    setId("log-canvas");
    getStyleClass().add("log-canvas");
    setFocusTraversable(true);
    // A canvas exposes no cells, so a screen reader steps through the entries instead.
    setAccessibleRole(AccessibleRole.SPINNER);
    getChildren().add(canvas);
    setMinWidth(240);
    addEventHandler(ScrollEvent.SCROLL, this::onScroll);
    addEventHandler(MouseEvent.MOUSE_PRESSED, this::onMousePressed);
    addEventHandler(MouseEvent.MOUSE_DRAGGED, this::onMouseDragged);
    addEventHandler(MouseEvent.MOUSE_RELEASED, this::onMouseReleased);
    addEventHandler(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    follow.addListener((o, was, is) -> setViewport(is ? window.atEnd(model.bounds()) : window));
    focusedProperty().addListener((o, was, is) -> paint());
  }

  /** Sets a listener that is called when another cell is selected. */
  void setOnSelectionChanged(Runnable listener) {
    onChosen = listener;
  }

  BooleanProperty followProperty() {
    return follow;
  }

  @Nullable NodeId selectedNode() {
    return chosen;
  }

  /** The selected index, or 0 for none. */
  long selectedIndex() {
    return selected;
  }

  /** Paints this state of the logs. */
  void show(LogViewModel next) {
    boolean sameRows = next.rows().size() == model.rows().size();
    model = next;
    if (!sameRows) {
      requestLayout();
    }
    window = follow.get() ? window.atEnd(model.bounds()) : window.clampedTo(model.bounds());
    announceCursor();
    paint();
  }

  void paint() {
    onPaint.run();
    LogLayout layout = geometry();
    if (getWidth() < 100 || getHeight() < 40) {
      return;
    }
    new LogPainter(canvas.getGraphicsContext2D(), model, window, layout, appearance.theme(), i18n)
        .paint(chosen, selected);
  }

  LogLayout geometry() {
    double nameWidth =
        Fonts.widest(
            model.rows().stream().map(row -> i18n.nameOf(row.node())),
            Fonts.bold(fontSize() * LogLayout.NAME));
    return new LogLayout(getWidth(), getHeight(), model.rows().size(), fontSize(), nameWidth);
  }

  private double fontSize() {
    return font.getValue().getSize();
  }

  private int rowCount() {
    return Math.max(3, model.rows().size());
  }

  @Override
  protected double computeMinHeight(double width) {
    return LogLayout.minHeight(rowCount(), fontSize());
  }

  @Override
  protected double computePrefHeight(double width) {
    return LogLayout.preferredHeight(rowCount(), fontSize());
  }

  @Override
  protected void layoutChildren() {
    canvas.setWidth(getWidth());
    canvas.setHeight(getHeight());
    window = window.resized(geometry().cellsWidth(), model.bounds());
    if (follow.get()) {
      window = window.atEnd(model.bounds());
    }
    paint();
  }

  // Navigation

  void setViewport(LogViewport next) {
    window = next;
    paint();
  }

  private void scrollAndStopFollowing(LogViewport next) {
    follow.set(false);
    setViewport(next);
  }

  private void zoom(double factor) {
    zoomAround(factor, follow.get() ? window.width() : window.width() / 2);
  }

  private void zoomAround(double factor, double x) {
    LogViewport next = window.zoomed(factor, x, model.bounds());
    setViewport(follow.get() ? next.atEnd(model.bounds()) : next);
  }

  /** The viewport on the whole log. */
  LogViewport whole() {
    return window.zoomedToFit(model.bounds());
  }

  /** The viewport on single entries around the selection or the centre. */
  LogViewport entries() {
    long about = selected > 0 ? selected : window.indexAt(window.width() / 2);
    LogViewport next = new LogViewport(window.left(), LogViewport.CELL, window.width());
    return follow.get()
        ? next.atEnd(model.bounds())
        : next.centredOn(model.bounds().clamp(about), model.bounds());
  }

  boolean isShowing(LogViewport viewport) {
    return !window.differsVisiblyFrom(viewport);
  }

  /** Sets a listener that is called whenever the viewport may have changed. */
  void setOnPaint(Runnable listener) {
    onPaint = listener;
  }

  /** Scrolls to an index and selects it in the current row. */
  void jumpTo(long index) {
    long inside = model.bounds().clamp(index);
    follow.set(false);
    window = window.centredOn(inside, model.bounds());
    selectCell(chosen, inside);
  }

  /** Brings the next difference into view. */
  void jumpToDifference() {
    model
        .differenceAfter(selected)
        .ifPresent(difference -> {
          follow.set(false);
          if (!window.hasCellLabels()) {
            window = new LogViewport(window.left(), LogViewport.CELL, window.width());
          }
          window = window.centredOn(difference.from(), model.bounds());
          selectCell(
              model.rows().stream()
                  .filter(row -> row.differsAt(difference.from()))
                  .findFirst()
                  .map(Row::node)
                  .orElse(null),
              difference.from());
        });
  }

  /** Selects a cell, in the reference's row if the node has none. Index 0 selects only the node. */
  void selectCell(@Nullable NodeId node, long index) {
    boolean hasRow = node != null && model.row(node).isPresent();
    chosen = hasRow || index == 0 ? node : model.reference();
    selected = index;
    announceCursor();
    paint();
    onChosen.run();
  }

  private void announceCursor() {
    String text = describeCursor();
    if (!text.equals(getAccessibleText())) {
      setAccessibleText(text);
      // A screen reader follows the value of a spinner, not its text.
      notifyAccessibleAttributeChanged(AccessibleAttribute.VALUE_STRING);
    }
  }

  private String describeCursor() {
    NodeId node = chosen;
    if (node == null || selected == 0) {
      return i18n.text(LogMsg.CANVAS_HINT);
    }
    OptionalLong term =
        model.row(node).map(row -> row.log().termAt(selected)).orElseGet(OptionalLong::empty);
    return term.isPresent()
        ? i18n.text(LogMsg.CANVAS_CHOSEN, node, selected, term.getAsLong())
        : i18n.text(LogMsg.CANVAS_CHOSEN_NOTHING, node, selected);
  }

  @Override
  public @Nullable Object queryAccessibleAttribute(
      AccessibleAttribute attribute, Object... parameters) {
    return attribute == AccessibleAttribute.VALUE_STRING
        ? getAccessibleText()
        : super.queryAccessibleAttribute(attribute, parameters);
  }

  @Override
  public void executeAccessibleAction(AccessibleAction action, Object... parameters) {
    switch (action) {
      case INCREMENT -> step(1);
      case DECREMENT -> step(-1);
      default -> super.executeAccessibleAction(action, parameters);
    }
  }

  // Mouse

  private void onScroll(ScrollEvent e) {
    if (e.isShortcutDown()) {
      zoomAround(e.getDeltaY() > 0 ? ZOOM : 1 / ZOOM, e.getX() - geometry().left());
    } else {
      double delta =
          Math.abs(e.getDeltaX()) > Math.abs(e.getDeltaY()) ? e.getDeltaX() : e.getDeltaY();
      double indices = -delta / 40 * Math.max(1, window.width() / window.cell() / 12);
      scrollAndStopFollowing(window.movedBy(indices, model.bounds()));
    }
    e.consume();
  }

  private void onMousePressed(MouseEvent e) {
    requestFocus();
    // Otherwise the pane around it would take the focus.
    e.consume();
    if (e.getButton() != MouseButton.PRIMARY) {
      return;
    }
    pressedX = e.getX();
    pressedLeft = window.left();
    dragged = false;
  }

  private void onMouseDragged(MouseEvent e) {
    if (!e.isPrimaryButtonDown()) {
      return;
    }
    if (dragged || Math.abs(e.getX() - pressedX) > CLICK_PX) {
      dragged = true;
      setCursor(Cursor.CLOSED_HAND);
      double left = pressedLeft - (e.getX() - pressedX) / window.cell();
      scrollAndStopFollowing(window.movedBy(left - window.left(), model.bounds()));
    }
  }

  private void onMouseReleased(MouseEvent e) {
    setCursor(Cursor.DEFAULT);
    if (e.getButton() != MouseButton.PRIMARY || dragged) {
      return;
    }
    int row = geometry().rowAt(e.getY());
    if (row < 0) {
      return;
    }
    NodeId node = model.rows().get(row).node();
    boolean onCells = geometry().isOnCells(e.getX());
    long index = onCells ? window.indexAt(e.getX() - geometry().left()) : selected;
    if (onCells) {
      // Stop following, because a cell that moves under the pointer cannot be read.
      follow.set(false);
    }
    selectCell(node, index < 1 ? 0 : Math.min(index, model.bounds().last() + 1));
  }

  // Keys

  private void onKeyPressed(KeyEvent e) {
    if (!Keystrokes.isPlain(e)) {
      return;
    }
    double page = Math.max(1, window.width() / window.cell() * 0.8);
    switch (Keystrokes.normalisedCode(e)) {
      case LEFT -> step(e.isShiftDown() ? -10 : -1);
      case RIGHT -> step(e.isShiftDown() ? 10 : 1);
      case UP -> stepRow(-1);
      case DOWN -> stepRow(1);
      case PAGE_UP -> scrollAndStopFollowing(window.movedBy(-page, model.bounds()));
      case PAGE_DOWN -> scrollAndStopFollowing(window.movedBy(page, model.bounds()));
      case HOME -> scrollAndStopFollowing(window.movedBy(-window.left(), model.bounds()));
      case END -> follow.set(true);
      case PLUS -> zoom(ZOOM);
      case MINUS -> zoom(1 / ZOOM);
      default -> {
        return;
      }
    }
    e.consume();
  }

  private void step(long by) {
    long from = selected > 0 ? selected : window.indexAt(window.width() / 2);
    long index = model.bounds().clamp(from + by);
    follow.set(false);
    window = window.scrolledTo(index, model.bounds());
    selectCell(chosen, index);
  }

  private void stepRow(int by) {
    List<NodeId> nodes = model.rows().stream().map(Row::node).toList();
    if (nodes.isEmpty()) {
      return;
    }
    int at = chosen == null ? 0 : nodes.indexOf(chosen) + by;
    selectCell(nodes.get(Math.clamp(at, 0, nodes.size() - 1)), selected);
  }
}
