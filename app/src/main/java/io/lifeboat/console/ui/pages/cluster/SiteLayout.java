package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.console.ui.pages.cluster.RingLayout.Position;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;

/**
 * The picture of a cluster with sites: a box for each, with its nodes in a grid.
 *
 * @param boxes in the order of the sites
 * @param em the text size in pixels
 */
record SiteLayout(RingLayout ring, List<Bounds> boxes, double em) {
  /** The strips of a box for its name, and for the clients and its standing, in text sizes. */
  static final double HEADER = 2;

  static final double FOOTER = 2.3;
  static final double CLIENT_WIDTH = 5.8;
  private static final double GAP_X = 5.6;
  private static final double GAP_Y = 1.9;
  private static final double LINE = 1.5;
  private static final double MARGIN = 10;
  private static final double LEAST_MARK = 22;
  private static final double MOST_MARK = 96;
  private static final int MOST_ROWS = 3;

  /** A box with one column is this many columns wide, for the sake of its name. */
  private static final double LEAST_COLUMNS = 1.4;

  /** Two rows of boxes show more of the round trips, which is worth smaller marks. */
  private static final double TWO_ROWS_BONUS = 1.35;

  SiteLayout {
    boxes = List.copyOf(boxes);
  }

  /** What is to be placed. */
  private record Content(List<List<NodeId>> groups, int clients, double nameWidth, double em) {}

  private record Attempt(SiteLayout layout, double score) {}

  /**
   * Arranges the nodes so that their marks are as large as possible.
   *
   * @param nameWidth of the longest name that stands above its mark; 0 if all fit inside
   */
  static SiteLayout of(
      SystemDescription system, List<NodeId> nodes, Bounds area, double em, double nameWidth) {
    Content content =
        new Content(
            system.sites().stream().map(site -> system.nodesIn(site, nodes)).toList(),
            system.sites().indexOf(system.siteOf(NodeId.CLIENT).orElseThrow()),
            nameWidth,
            em);
    Bounds inner =
        new BoundingBox(
            MARGIN, MARGIN, area.getWidth() - 2 * MARGIN, area.getHeight() - 2 * MARGIN);
    List<Attempt> attempts = new ArrayList<>();
    for (int rows = MOST_ROWS; rows > 0; rows--) {
      attempts.add(fill(inOneRow(content, rows, inner), content, rows, 1));
      if (content.groups.size() > 2) {
        attempts.add(fill(inTwoRows(content, inner), content, rows, TWO_ROWS_BONUS));
      }
    }
    return Collections.max(attempts, Comparator.comparingDouble(Attempt::score)).layout;
  }

  private static int columns(List<NodeId> group, int rows) {
    return Math.max(1, Math.ceilDiv(group.size(), rows));
  }

  private static List<Bounds> inOneRow(Content content, int rows, Bounds area) {
    double[] shares =
        content.groups.stream()
            .mapToDouble(group -> Math.max(LEAST_COLUMNS, columns(group, rows)))
            .toArray();
    double gap = Math.min(GAP_X * content.em, area.getWidth() / (4 * shares.length));
    double unit = (area.getWidth() - gap * (shares.length - 1)) / Arrays.stream(shares).sum();
    List<Bounds> boxes = new ArrayList<>();
    double x = area.getMinX();
    for (double share : shares) {
      boxes.add(box(x, area.getMinY(), share * unit, area.getHeight()));
      x += share * unit + gap;
    }
    return boxes;
  }

  /** A third site stands in the middle below the others. */
  private static List<Bounds> inTwoRows(Content content, Bounds area) {
    double width = (area.getWidth() - GAP_X * content.em) / 2;
    double height = (area.getHeight() - GAP_Y * content.em) / 2;
    double right = area.getMaxX() - width;
    double lower = area.getMaxY() - height;
    List<Bounds> boxes =
        new ArrayList<>(
            List.of(
                box(area.getMinX(), area.getMinY(), width, height),
                box(right, area.getMinY(), width, height)));
    if (content.groups.size() == 3) {
      boxes.add(box(area.getCenterX() - width / 2, lower, width, height));
    } else {
      boxes.add(box(area.getMinX(), lower, width, height));
      boxes.add(box(right, lower, width, height));
    }
    return boxes;
  }

  private static Bounds box(double x, double y, double width, double height) {
    return new BoundingBox(Math.rint(x), Math.rint(y), Math.rint(width), Math.rint(height));
  }

  private static Attempt fill(List<Bounds> boxes, Content content, int mostRows, double bonus) {
    double em = content.em;
    double above = content.nameWidth > 0 ? LINE * em : 0;
    double mark = MOST_MARK;
    double narrowest = Double.MAX_VALUE;
    Map<NodeId, Position> places = new HashMap<>();
    for (int site = 0; site < boxes.size(); site++) {
      Bounds box = boxes.get(site);
      List<NodeId> group = content.groups.get(site);
      int columns = columns(group, mostRows);
      int rows = Math.max(1, Math.ceilDiv(group.size(), columns));
      double height = (box.getHeight() - (HEADER + FOOTER) * em) / rows;
      double width = box.getWidth() / columns;
      narrowest = Math.min(narrowest, width);
      mark =
          Math.min(
              mark,
              Math.min(
                  width / 2.1, (height - above - LINE * em) / (RingLayout.LEADER_SCALE + 0.2)));
      for (int i = 0; i < group.size(); i++) {
        int row = i / columns;
        int inRow = Math.min(columns, group.size() - row * columns);
        double x = box.getCenterX() + (i % columns - (inRow - 1) / 2.0) * width;
        double y = box.getMinY() + HEADER * em + (row + 0.5) * height + (above - LINE * em) / 2;
        RingLayout.Side side = x < box.getCenterX() ? RingLayout.Side.LEFT : RingLayout.Side.RIGHT;
        places.put(group.get(i), new Position(group.get(i), Math.rint(x), Math.rint(y), side));
      }
    }
    Bounds home = boxes.get(content.clients);
    int highest = places.keySet().stream().mapToInt(NodeId::number).max().orElse(0);
    RingLayout ring =
        new RingLayout(
            // A number that no node has is far outside the picture.
            NodeId.ALL.subList(0, highest).stream()
                .map(node ->
                    places.getOrDefault(node, new Position(node, -1e4, -1e4, RingLayout.Side.LEFT)))
                .toList(),
            Math.rint(home.getMinX() + CLIENT_WIDTH * em / 2),
            Math.rint(home.getMaxY() - FOOTER * em / 2),
            Math.rint(Math.max(LEAST_MARK, mark)),
            true);
    double nameFit = Math.min(1, narrowest / (content.nameWidth + em));
    return new Attempt(new SiteLayout(ring, boxes, em), mark * bonus * Math.pow(nameFit, 4));
  }

  /** Where the round trip between two sites is written; empty unless they are neighbours. */
  Optional<Point2D> between(int earlier, int later) {
    Bounds one = boxes.get(earlier);
    Bounds other = boxes.get(later);
    if (one.getMinY() == other.getMinY()) {
      return Optional.of(
              new Point2D((one.getMaxX() + other.getMinX()) / 2, one.getMinY() + HEADER * em / 2))
          .filter(_ -> later == earlier + 1);
    }
    double left = Math.max(one.getMinX(), other.getMinX());
    double right = Math.min(one.getMaxX(), other.getMaxX());
    return Optional.of(new Point2D((left + right) / 2, (one.getMaxY() + other.getMinY()) / 2))
        .filter(_ -> left < right);
  }
}
