package io.lifeboat.console.ui.shell.replay;

import static io.lifeboat.console.ui.kit.theme.Pixels.snap;

import io.lifeboat.console.application.recording.replay.Landmark;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Palette;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import org.jspecify.annotations.Nullable;

/**
 * A track of the whole run with the position, the loaded range and event marks. A click or drag
 * seeks.
 */
final class ScrubTrack extends Region {
  private static final double HEIGHT = 30;
  private static final double MARGIN = 9;
  private static final double LINE_Y = 21;
  private static final double THUMB = 6;
  private static final double MARK = 4;
  private static final double SAMPLE_DISTANCE = 3 * MARK;
  private static final long STEP_MICROS = 1_000_000;

  private final Appearance appearance;
  private final Canvas canvas = new Canvas();

  /** A separate layer, because a long recording has hundreds of marks that rarely move. */
  private final Canvas marks = new Canvas();

  private final LongConsumer onScrub;
  private List<Landmark> landmarks = List.of();
  private long positionMicros;
  private long readableUntilMicros;
  private long durationMicros = 1;

  /**
   * @param onScrub called with the moment the user points to
   */
  ScrubTrack(Appearance appearance, LongConsumer onScrub) {
    this.appearance = appearance;
    this.onScrub = onScrub;
    setId("replay-track");
    setAccessibleRole(AccessibleRole.SLIDER);
    setFocusTraversable(true);
    setMinSize(120, HEIGHT);
    setPrefHeight(HEIGHT);
    setMaxHeight(HEIGHT);
    getChildren().addAll(marks, canvas);
    setOnMousePressed(this::scrubToPointer);
    setOnMouseDragged(this::scrubToPointer);
    appearance.themeProperty().addListener((o, was, is) -> paintAll());
    focusedProperty().addListener((o, was, is) -> paint());
  }

  /**
   * @param atMicros the moment shown
   * @param readableMicros the end of the loaded range
   * @param wholeMicros the total length, as far as known
   */
  void show(long atMicros, long readableMicros, long wholeMicros, List<Landmark> found) {
    boolean sameMarks = durationMicros == Math.max(1, wholeMicros) && landmarks.equals(found);
    if (sameMarks && positionMicros == atMicros && readableUntilMicros == readableMicros) {
      return;
    }
    positionMicros = atMicros;
    readableUntilMicros = readableMicros;
    durationMicros = Math.max(1, wholeMicros);
    landmarks = found;
    if (!sameMarks) {
      paintMarks();
    }
    paint();
    notifyAccessibleAttributeChanged(AccessibleAttribute.VALUE);
  }

  private void scrubToPointer(MouseEvent e) {
    requestFocus();
    double part = (e.getX() - MARGIN) / Math.max(1, getWidth() - 2 * MARGIN);
    onScrub.accept((long) (Math.clamp(part, 0, 1) * durationMicros));
    e.consume();
  }

  @Override
  public @Nullable Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... more) {
    return switch (attribute) {
      case VALUE -> positionMicros / 1e6;
      case ORIENTATION -> Orientation.HORIZONTAL;
      case MIN_VALUE -> 0.0;
      case MAX_VALUE -> durationMicros / 1e6;
      default -> super.queryAccessibleAttribute(attribute, more);
    };
  }

  @Override
  protected void layoutChildren() {
    if (Canvases.resize(canvas, getWidth(), getHeight())) {
      Canvases.resize(marks, getWidth(), getHeight());
      paintAll();
    }
  }

  @Override
  public void executeAccessibleAction(AccessibleAction action, Object... parameters) {
    switch (action) {
      case INCREMENT -> seek(positionMicros + STEP_MICROS);
      case DECREMENT -> seek(positionMicros - STEP_MICROS);
      case SET_VALUE -> {
        if (parameters[0] instanceof Number seconds) {
          seek(Math.round(seconds.doubleValue() * 1e6));
        }
      }
      default -> super.executeAccessibleAction(action, parameters);
    }
  }

  private void seek(long micros) {
    onScrub.accept(Math.clamp(micros, 0, durationMicros));
  }

  private double x(long micros) {
    return MARGIN + Math.clamp((double) micros / durationMicros, 0, 1) * (getWidth() - 2 * MARGIN);
  }

  private void paintAll() {
    paintMarks();
    paint();
  }

  private void paintMarks() {
    GraphicsContext g = marks.getGraphicsContext2D();
    g.clearRect(0, 0, marks.getWidth(), marks.getHeight());
    double[] last = new double[Landmark.Kind.values().length];
    Arrays.fill(last, -MARK);
    // Hundreds of marks would merge into a band, so only a sample is drawn, with all notes.
    boolean isCrowded = landmarks.size() * MARK > getWidth();
    double lastSample = -SAMPLE_DISTANCE;
    for (Landmark mark : landmarks) {
      double place = x(mark.atMicros());
      boolean isUsers = mark.kind() == Landmark.Kind.BOOKMARK || mark.kind() == Landmark.Kind.NOTE;
      if (isCrowded && !isUsers) {
        if (place - lastSample < SAMPLE_DISTANCE) {
          continue;
        }
        lastSample = place;
      }
      // Draw only one of several marks of a kind that would cover most of each other.
      if (place - last[mark.kind().ordinal()] >= MARK) {
        last[mark.kind().ordinal()] = place;
        paint(g, appearance.theme().palette(), mark);
      }
    }
  }

  private void paint() {
    GraphicsContext g = canvas.getGraphicsContext2D();
    Palette palette = appearance.theme().palette();
    g.clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
    double right = getWidth() - MARGIN;
    drawLine(g, palette.faint(), MARGIN, right, 4);
    drawLine(g, palette.muted(), MARGIN, x(readableUntilMicros), 4);
    drawLine(g, palette.notice(), MARGIN, x(positionMicros), 4);
    double x = x(positionMicros);
    g.setFill(palette.plot());
    g.setStroke(isFocused() ? palette.notice() : palette.line());
    g.setLineWidth(2.5);
    g.fillOval(x - THUMB, LINE_Y - THUMB, 2 * THUMB, 2 * THUMB);
    g.strokeOval(x - THUMB, LINE_Y - THUMB, 2 * THUMB, 2 * THUMB);
  }

  private static void drawLine(
      GraphicsContext g, Color color, double from, double to, double width) {
    g.setFill(color);
    g.fillRect(from, LINE_Y - width / 2, Math.max(0, to - from), width);
  }

  /** Fault: triangle; alarm: diamond; leader change: ring; bookmark: flag; note: square. */
  private void paint(GraphicsContext g, Palette palette, Landmark mark) {
    double x = snap(x(mark.atMicros()));
    double y = 7;
    g.setLineWidth(1.5);
    g.setStroke(palette.line());
    switch (mark.kind()) {
      case FAULT -> {
        g.setFill(palette.alarm());
        drawPolygon(
            g, new double[] {x, x + MARK, x - MARK}, new double[] {y - MARK, y + MARK, y + MARK});
      }
      case ALARM -> {
        g.setFill(palette.alarm());
        drawPolygon(
            g, new double[] {x, x + MARK, x, x - MARK}, new double[] {y - MARK, y, y + MARK, y});
      }
      case LEADER_CHANGE -> g.strokeOval(x - MARK, y - MARK, 2 * MARK, 2 * MARK);
      case BOOKMARK -> {
        g.setFill(palette.notice());
        g.strokeLine(x, y - MARK, x, LINE_Y - THUMB);
        drawPolygon(
            g, new double[] {x, x + 2 * MARK, x}, new double[] {y - MARK - 1, y - 1, y + MARK - 1});
      }
      case NOTE -> {
        g.setFill(palette.plot());
        g.fillRect(x - MARK + 1, y - MARK + 1, 2 * MARK - 2, 2 * MARK - 2);
        g.strokeRect(x - MARK + 1, y - MARK + 1, 2 * MARK - 2, 2 * MARK - 2);
      }
    }
  }

  private static void drawPolygon(GraphicsContext g, double[] xs, double[] ys) {
    g.fillPolygon(xs, ys, xs.length);
    g.strokePolygon(xs, ys, xs.length);
  }
}
