package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.dock.links.LinkMark;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PictureMsg;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.pages.cluster.RingViewModel.Edge;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.VPos;
import javafx.scene.CacheHint;
import javafx.scene.Group;
import javafx.scene.paint.Color;
import javafx.scene.shape.Line;
import javafx.scene.shape.Polyline;
import javafx.scene.shape.QuadCurve;
import javafx.scene.shape.Rectangle;
import javafx.scene.shape.Shape;
import javafx.scene.text.Font;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;

/**
 * Draws the links that carry something or have a fault. Each fault has words and a dash pattern,
 * and an arrow if it is one-way. Anti-aliased lines are expensive, so they are cached in a group,
 * whose bounds are minimal, and redrawn only on change.
 */
final class EdgeLayer extends Group {
  private static final double MIDDLE = 0.5;
  private static final double GAP = 0.05;

  /** The position of a direction's mark, which is closer to the sender. */
  private static final double NEAR = 0.34;

  private static final double CROSS = 6;
  private static final double BADGE_HEIGHT = 17;

  private static final Font BADGE_FONT = Fonts.bold(12);

  private final I18n i18n;
  private final Group marksLayer = new Group();

  EdgeLayer(I18n i18n) {
    this.i18n = i18n;
    for (Group layer : List.of(this, marksLayer)) {
      layer.setManaged(false);
      layer.setMouseTransparent(true);
      layer.setCache(true);
      layer.setCacheHint(CacheHint.SPEED);
    }
  }

  /** The words, crosses and arrows, which belong above the messages. */
  Group marksLayer() {
    return marksLayer;
  }

  void draw(List<Edge> edges, RingLayout layout) {
    getChildren().clear();
    marksLayer.getChildren().clear();
    for (Edge edge : edges) {
      if (edge.isDrawn() && layout.hasPosition(edge.a()) && layout.hasPosition(edge.b())) {
        drawLines(edge, layout);
        drawMarks(edge, layout);
      }
    }
  }

  /** The places of the words and crosses, which labels must not cover. */
  List<Bounds> markBounds(List<Edge> edges, RingLayout layout) {
    List<Bounds> all = new ArrayList<>();
    for (Edge edge : edges) {
      if (edge.isDrawn() && layout.hasPosition(edge.a()) && layout.hasPosition(edge.b())) {
        double at = edge.isSymmetric() ? MIDDLE : NEAR;
        if (!edge.forth().isEmpty()) {
          all.add(markBounds(edge, layout, at, words(edge.forth(), edge.forthDelayMs())));
        }
        if (!edge.back().isEmpty()) {
          all.add(markBounds(edge, layout, 1 - at, words(edge.back(), edge.backDelayMs())));
        }
      }
    }
    return all;
  }

  private static Bounds markBounds(Edge edge, RingLayout layout, double at, String words) {
    double width = badgeWidth(words);
    return new BoundingBox(
        layout.pointX(edge.a(), edge.b(), at) - width / 2,
        layout.pointY(edge.a(), edge.b(), at) - BADGE_HEIGHT / 2,
        width,
        BADGE_HEIGHT);
  }

  private static double badgeWidth(String words) {
    return 10 + Math.ceil(Fonts.width(words, BADGE_FONT));
  }

  /** Such as "lossy · 300 ms". A cut has a cross instead. */
  private String words(Set<LinkMark> marks, long delayMs) {
    return marks.contains(LinkMark.CUT)
        ? "×"
        : marks.stream()
            .sorted()
            .map(mark ->
                mark == LinkMark.DELAYED && delayMs > 0
                    ? i18n.text(PictureMsg.DELAY, delayMs)
                    : i18n.text(mark.message()))
            .collect(Collectors.joining(" · "));
  }

  private void drawLines(Edge edge, RingLayout layout) {
    if (edge.forth().equals(edge.back())) {
      if (edge.forth().contains(LinkMark.CUT)) {
        drawPartialLine(edge, layout, 0, MIDDLE - GAP, edge.forth());
        drawPartialLine(edge, layout, MIDDLE + GAP, 1, edge.forth());
      } else {
        drawFullLine(edge, layout, edge.forth());
      }
    } else {
      // Each half has the look of the direction that starts there.
      drawPartialLine(edge, layout, 0, MIDDLE, edge.forth());
      drawPartialLine(edge, layout, MIDDLE, 1, edge.back());
    }
  }

  private void drawFullLine(Edge edge, RingLayout layout, Set<LinkMark> marks) {
    NodeId a = edge.a();
    NodeId b = edge.b();
    if (layout.bend(a, b) == 0) {
      add(new Line(layout.x(a), layout.y(a), layout.x(b), layout.y(b)), edge, marks);
    } else {
      QuadCurve curve = layout.curve(a, b);
      curve.setFill(null);
      add(curve, edge, marks);
    }
  }

  private void drawPartialLine(
      Edge edge, RingLayout layout, double from, double to, Set<LinkMark> marks) {
    int pieces = layout.bend(edge.a(), edge.b()) == 0 ? 1 : 12;
    Polyline line = new Polyline();
    for (int i = 0; i <= pieces; i++) {
      double at = from + (to - from) * i / pieces;
      line.getPoints()
          .addAll(layout.pointX(edge.a(), edge.b(), at), layout.pointY(edge.a(), edge.b(), at));
    }
    line.setFill(null);
    add(line, edge, marks);
  }

  private void add(Shape line, Edge edge, Set<LinkMark> marks) {
    line.getStyleClass().add("edge");
    // Style sheets reach a new line only in the next frame.
    line.setStroke(Color.GRAY);
    if (edge.a().isClient()) {
      line.getStyleClass().add("client-edge");
    }
    if (edge.use() == RingViewModel.LinkUsage.REPLICATION) {
      line.getStyleClass().add("replication");
    }
    marks.stream()
        .sorted()
        .findFirst()
        .map(LinkMark::styleClass)
        .ifPresent(line.getStyleClass()::add);
    getChildren().add(line);
  }

  private void drawMarks(Edge edge, RingLayout layout) {
    boolean isOneWay = !edge.isSymmetric();
    drawMark(edge.a(), edge.b(), layout, edge.forth(), edge.forthDelayMs(), isOneWay);
    if (isOneWay) {
      drawMark(edge.b(), edge.a(), layout, edge.back(), edge.backDelayMs(), true);
    }
  }

  /** Places the words on the link, with an arrow for a one-way fault. */
  private void drawMark(
      NodeId from, NodeId to, RingLayout layout, Set<LinkMark> marks, long delayMs, boolean arrow) {
    if (marks.isEmpty()) {
      return;
    }
    double at = arrow ? NEAR : MIDDLE;
    double x = layout.pointX(from, to, at);
    double y = layout.pointY(from, to, at);
    double angle =
        Math.atan2(layout.pointY(from, to, at + 0.02) - y, layout.pointX(from, to, at + 0.02) - x);
    double reach;
    if (marks.contains(LinkMark.CUT)) {
      drawCross(x, y);
      reach = CROSS + 3;
    } else {
      reach = drawBadge(x, y, words(marks, delayMs), angle);
    }
    if (arrow) {
      drawArrow(x + reach * Math.cos(angle), y + reach * Math.sin(angle), angle, marks);
    }
  }

  private void drawCross(double x, double y) {
    for (double dy : new double[] {CROSS, -CROSS}) {
      Line bar = new Line(x - CROSS, y - dy, x + CROSS, y + dy);
      bar.getStyleClass().add("cut-mark");
      bar.setStroke(Color.GRAY);
      marksLayer.getChildren().add(bar);
    }
  }

  /** Says how far the badge reaches in this direction. */
  private double drawBadge(double x, double y, String words, double angle) {
    Text text = new Text(words);
    text.getStyleClass().add("link-words");
    text.setBoundsType(TextBoundsType.LOGICAL_VERTICAL_CENTER);
    text.setTextOrigin(VPos.CENTER);
    double width = badgeWidth(words);
    double height = BADGE_HEIGHT;
    Rectangle box = new Rectangle(x - width / 2, y - height / 2, width, height);
    box.setArcWidth(6);
    box.setArcHeight(6);
    box.getStyleClass().add("link-badge");
    box.setFill(Color.TRANSPARENT);
    text.layoutBoundsProperty()
        .subscribe(bounds -> {
          text.setX(x - bounds.getWidth() / 2);
          text.setY(y);
        });
    marksLayer.getChildren().addAll(box, text);
    return Math.abs(Math.cos(angle)) * width / 2 + Math.abs(Math.sin(angle)) * height / 2 + 2;
  }

  private void drawArrow(double x, double y, double angle, Set<LinkMark> marks) {
    double length = 9;
    double tipX = x + length * Math.cos(angle);
    double tipY = y + length * Math.sin(angle);
    Polyline head =
        new Polyline(
            tipX - length * Math.cos(angle - 0.6),
            tipY - length * Math.sin(angle - 0.6),
            tipX,
            tipY,
            tipX - length * Math.cos(angle + 0.6),
            tipY - length * Math.sin(angle + 0.6));
    head.getStyleClass().add("link-arrow");
    if (marks.contains(LinkMark.CUT)) {
      head.getStyleClass().add("cut");
    }
    head.setStroke(Color.GRAY);
    head.setFill(null);
    marksLayer.getChildren().add(head);
  }
}
