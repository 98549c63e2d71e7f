package io.lifeboat.console.ui.pages.degradation.traffic;

import io.lifeboat.console.application.state.RetryRates;
import io.lifeboat.console.ui.kit.control.Figure;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Palette;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.Label;
import org.jspecify.annotations.Nullable;

/**
 * The lowest part of the picture, for impatient clients: requests that timed out flow back to the
 * left, and enter the gateway again. Next to that are the answers that came too late.
 */
final class RetryLane {
  /** Its largest share of the picture's height. */
  private static final double SHARE = 0.36;

  private static final PseudoClass EMPTY = PseudoClass.getPseudoClass("empty");

  /** The scale leaves room for this many retries of each request, so that a storm visibly grows. */
  private static final int MOST_RETRIES = 3;

  private final I18n i18n;
  private final Figure source = new Figure("flow-retries");
  private final Figure wasted = new Figure("flow-wasted");
  private final Label loop;
  private RetryRates rates = new RetryRates(0, 0);

  RetryLane(I18n i18n) {
    this.i18n = i18n;
    source.getStyleClass().addAll("flow-source", "flow-retries");
    wasted.getStyleClass().addAll("flow-sink", "flow-retries");
    loop = Labels.plain("switch-chip", "automatic");
    loop.setId("flow-loop");
  }

  List<Node> labels() {
    return List.of(source, wasted, loop);
  }

  /** Null hides the lane. */
  void show(@Nullable RetryRates next, double factor) {
    loop.setText(i18n.text(DegradationPanelMsg.FLOW_LOOP, factor));
    rates = next == null ? new RetryRates(0, 0) : next;
    source.setVisible(next != null);
    wasted.setVisible(next != null);
    long retries = Math.round(rates.retries());
    long late = Math.round(rates.late());
    loop.setVisible(retries > 0);
    source.show(
        i18n.text(DegradationPanelMsg.FLOW_RETRIES),
        i18n.text(DegradationPanelMsg.PER_SECOND, retries));
    source.pseudoClassStateChanged(EMPTY, retries == 0);
    wasted.show(
        i18n.text(DegradationPanelMsg.PER_SECOND, late),
        i18n.text(DegradationPanelMsg.FLOW_WASTED));
    wasted.pseudoClassStateChanged(EMPTY, late == 0);
  }

  boolean isShown() {
    return source.isVisible();
  }

  /** Its height in a picture whose other labels need this much. */
  double height(double picture, double others) {
    return isShown()
        ? Math.rint(Math.max(2 * gap(), Math.min(SHARE * picture, picture - others)))
        : 0;
  }

  Figure source() {
    return source;
  }

  Figure wasted() {
    return wasted;
  }

  /** The height above the stream, for the way back. */
  private double gap() {
    return 2.4 * loop.getFont().getSize();
  }

  /** The most pixels for one request a second at which the stream fits into this height. */
  double maxScale(double height, double offered) {
    double widest = Math.max(MOST_RETRIES * offered, Math.max(rates.retries(), rates.late()));
    return isShown() ? 0.9 * Math.max(0, height - gap()) / Math.max(1, widest) : Double.MAX_VALUE;
  }

  double centre(Rectangle2D lane) {
    return (lane.getMinY() + gap() + lane.getMaxY()) / 2;
  }

  /**
   * @param lane its part of the canvas, between the bars
   * @param timedOut the lower edge of the stream of requests that timed out
   */
  void draw(GraphicsContext g, Palette palette, Rectangle2D lane, double scale, double timedOut) {
    double centre = centre(lane);
    double in = rates.retries() * scale / 2;
    double out = rates.late() * scale / 2;
    double left = lane.getMinX();
    double right = lane.getMaxX();
    double middle = (left + right) / 2;
    g.setFill(palette.risk().deriveColor(0, 1, 1, 0.55));
    // The two do not meet, because first attempts are late too, and many retries expire in the
    // queue.
    double length = middle - left - gap();
    g.fillRect(left, centre - in, length, 2 * in);
    g.fillRect(right - length, centre - out, length, 2 * out);
    g.setFill(palette.riskText());
    g.fillRect(0, centre - in, left, 2 * in);
    g.fillRect(right, centre - out, left, 2 * out);
    if (loop.isVisible()) {
      g.setStroke(palette.riskText());
      drawLoop(g, lane, timedOut, centre - in);
    }
  }

  private void drawLoop(GraphicsContext g, Rectangle2D lane, double fromY, double toY) {
    double em = loop.getFont().getSize();
    double fromX = lane.getMaxX() - em;
    double toX = lane.getMinX() + em;
    double y = lane.getMinY() + 0.8 * em;
    double neck = toY - 0.9 * em;
    g.setLineWidth(0.25 * em);
    g.beginPath();
    g.moveTo(fromX, fromY);
    g.arcTo(fromX, y, toX, y, 0.6 * em);
    g.arcTo(toX, y, toX, toY, 0.6 * em);
    g.lineTo(toX, neck);
    g.stroke();
    g.fillPolygon(
        new double[] {toX - 0.6 * em, toX + 0.6 * em, toX}, new double[] {neck, neck, toY}, 3);
    loop.autosize();
    loop.relocate(
        Math.rint(g.getCanvas().getLayoutX() + (fromX + toX - loop.getWidth()) / 2),
        Math.rint(g.getCanvas().getLayoutY() + y - loop.getHeight() / 2));
  }
}
