package io.lifeboat.console.ui.pages.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.lifeboat.cluster.model.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SectorTest {
  private static final Bounds AREA = new BoundingBox(0, 0, 900, 500);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 9})
  void sectorsCoverViewWithBordersHalfwayBetweenNeighbours(int nodes) {
    RingLayout layout = RingLayout.of(nodes, AREA.getWidth(), AREA.getHeight(), 13);
    Point2D apex = layout.point(NodeId.CLIENT).add(20, 10);
    Map<NodeId, Point2D> directions = new HashMap<>();
    for (RingLayout.Position place : layout.places()) {
      directions.put(place.node(), layout.point(place.node()).subtract(apex).normalize());
    }
    double covered = 0;
    for (NodeId node : directions.keySet()) {
      List<Sector.Corner> corners = Sector.of(node, directions, apex, AREA).corners();
      for (int i = 0; i < corners.size(); i++) {
        Point2D from = corners.get(i).at().subtract(apex);
        Point2D to = corners.get((i + 1) % corners.size()).at().subtract(apex);
        covered += from.crossProduct(to).getZ() / 2;
        NodeId neighbour = corners.get(i).neighbour();
        if (neighbour != null) {
          assertThat(to.dotProduct(directions.get(neighbour)))
              .isCloseTo(to.dotProduct(directions.get(node)), within(1e-6));
        }
      }
    }
    assertThat(covered).isCloseTo(AREA.getWidth() * AREA.getHeight(), within(1e-3));
  }
}
