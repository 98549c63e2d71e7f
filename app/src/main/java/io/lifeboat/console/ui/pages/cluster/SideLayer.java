package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Group;
import javafx.scene.control.Label;
import javafx.scene.shape.LineTo;
import javafx.scene.shape.MoveTo;
import javafx.scene.shape.Path;

/** Draws the sides of a partition as regions, each with its name. */
final class SideLayer extends Group {
  private static final double INSET = 12;
  private static final int STEPS = 12;

  private final I18n i18n;
  private final String id;

  /**
   * Creates an empty layer.
   *
   * @param id its style class, and the start of its labels' ids
   */
  SideLayer(String id, I18n i18n) {
    this.i18n = i18n;
    this.id = id;
    getStyleClass().add(id);
    setManaged(false);
    setMouseTransparent(true);
    setCache(true);
  }

  /**
   * Draws these sides.
   *
   * @param taken what the names must not cover
   */
  void draw(PartitionSides sides, RingLayout layout, Bounds area, List<Bounds> taken) {
    getChildren().clear();
    Point2D apex = apex(sides, layout);
    Map<NodeId, Point2D> directions = new TreeMap<>();
    for (PartitionSides.Group group : sides.groups()) {
      nodes(group, layout)
          .forEach(node -> directions.put(node, layout.point(node).subtract(apex).normalize()));
    }
    Path risk = Boxes.styled(new Path(), "no-quorum");
    Path border = Boxes.styled(new Path(), "border");
    for (NodeId node : directions.keySet()) {
      Sector sector = Sector.of(node, directions, apex, area);
      if (!sides.groupOf(node).orElseThrow().hasQuorum()) {
        fill(risk, sector);
      }
      outline(border, sector, sides);
    }
    getChildren().addAll(risk, border);
    List<Bounds> used = new ArrayList<>(taken);
    for (PartitionSides.Group group : sides.groups()) {
      Label name =
          Boxes.styled(
              new Label(i18n.text(sides.name(group))),
              group.hasQuorum() ? "side-name" : "side-name-risk");
      name.setId(
          id
              + "-"
              + group.endpoints().stream()
                  .filter(each -> !each.isClient())
                  .findFirst()
                  .orElseThrow());
      getChildren().add(name);
      name.applyCss();
      name.autosize();
      Predicate<Point2D> isOwn =
          point -> group.endpoints().contains(nearest(point.subtract(apex), directions));
      Optional<Bounds> place = findLabelPosition(name, area, isOwn, used);
      name.setVisible(place.isPresent());
      place.ifPresent(
          found -> {
            name.relocate(found.getMinX(), found.getMinY());
            used.add(found);
          });
    }
    applyCss();
  }

  private static void fill(Path path, Sector sector) {
    for (int i = 0; i < sector.corners().size(); i++) {
      Point2D at = sector.corners().get(i).at();
      path.getElements()
          .add(i == 0 ? new MoveTo(at.getX(), at.getY()) : new LineTo(at.getX(), at.getY()));
    }
  }

  private static void outline(Path path, Sector sector, PartitionSides sides) {
    for (int i = 0; i < sector.corners().size(); i++) {
      Sector.Corner from = sector.corners().get(i);
      NodeId other = from.neighbour();
      if (other != null
          && other.compareTo(sector.node()) > 0
          && sides.areSeparated(sector.node(), other)) {
        Point2D to = sector.corners().get((i + 1) % sector.corners().size()).at();
        path.getElements()
            .addAll(
                new MoveTo(from.at().getX(), from.at().getY()), new LineTo(to.getX(), to.getY()));
      }
    }
  }

  private static List<NodeId> nodes(PartitionSides.Group group, RingLayout layout) {
    return group.endpoints().stream()
        .filter(each -> !each.isClient() && layout.hasPosition(each))
        .toList();
  }

  /** Where the borders meet: next to the client, so that it stands on the side that it reaches. */
  private static Point2D apex(PartitionSides sides, RingLayout layout) {
    Point2D centre = layout.point(NodeId.CLIENT);
    List<Point2D> reached =
        sides.groupOf(NodeId.CLIENT).stream()
            .flatMap(group -> nodes(group, layout).stream())
            .map(node -> layout.point(node).subtract(centre).normalize())
            .toList();
    Point2D middle = reached.stream().reduce(Point2D.ZERO, Point2D::add);
    return reached.stream()
        .max(Comparator.comparingDouble(middle::dotProduct))
        .map(towards -> centre.subtract(towards.multiply(layout.mark() * 0.7)))
        .orElse(centre);
  }

  private static NodeId nearest(Point2D direction, Map<NodeId, Point2D> directions) {
    return Collections.max(
            directions.entrySet(),
            Comparator.comparingDouble(each -> each.getValue().dotProduct(direction)))
        .getKey();
  }

  /** The free place in the region that is nearest to a corner of the picture. */
  private static Optional<Bounds> findLabelPosition(
      Label name, Bounds area, Predicate<Point2D> isOwn, List<Bounds> used) {
    double width = name.getWidth();
    double height = name.getHeight();
    List<Bounds> places = new ArrayList<>();
    for (int row = 0; row <= STEPS; row++) {
      for (int column = 0; column <= STEPS; column++) {
        places.add(
            new BoundingBox(
                Math.rint(
                    area.getMinX()
                        + INSET
                        + (area.getWidth() - width - 2 * INSET) * column / STEPS),
                Math.rint(
                    area.getMinY() + INSET + (area.getHeight() - height - 2 * INSET) * row / STEPS),
                width,
                height));
      }
    }
    return places.stream()
        .filter(
            place -> used.stream().noneMatch(place::intersects) && corners(place).allMatch(isOwn))
        .min(Comparator.comparingDouble(place -> cornerDistance(place, area)));
  }

  private static Stream<Point2D> corners(Bounds box) {
    return Stream.of(
        new Point2D(box.getMinX(), box.getMinY()),
        new Point2D(box.getMaxX(), box.getMinY()),
        new Point2D(box.getMinX(), box.getMaxY()),
        new Point2D(box.getMaxX(), box.getMaxY()));
  }

  /** The upper corners are preferred. */
  private static double cornerDistance(Bounds place, Bounds area) {
    double x = Math.min(place.getMinX() - area.getMinX(), area.getMaxX() - place.getMaxX());
    return x
        + Math.min(place.getMinY() - area.getMinY(), area.getMaxY() - place.getMaxY() + 5 * INSET);
  }
}
