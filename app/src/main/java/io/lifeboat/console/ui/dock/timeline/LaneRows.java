package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The positions of the lanes: leadership, clients and faults, which sum up the run, above the
 * nodes.
 *
 * @param rows the rows from top to bottom
 * @param inSight how many rows the room holds
 */
record LaneRows(List<Row> rows, int inSight) {

  enum Kind {
    FAULTS,
    LEADERSHIP,
    NODE,
    CLIENTS
  }

  /**
   * One row.
   *
   * @param node the node, if this is a node's row
   * @param subRow the index among the fault rows, from 0
   */
  record Row(Kind kind, @Nullable NodeId node, int subRow, double y, double height) {}

  /**
   * Lays out rows of equal height, within limits, so that a whole number of them fills the room.
   *
   * @param room the available height
   */
  static LaneRows of(List<NodeId> nodes, int faultRows, double room, double least, double most) {
    int count = nodes.size() + Math.max(1, faultRows) + 2;
    int inSight = Math.clamp((int) (room / least), 1, count);
    double height = Math.floor(Math.clamp(room / inSight, least, most));
    List<Row> rows = new ArrayList<>(count);
    rows.add(new Row(Kind.LEADERSHIP, null, 0, 0, height));
    rows.add(new Row(Kind.CLIENTS, null, 0, height, height));
    for (int i = 0; i < Math.max(1, faultRows); i++) {
      rows.add(new Row(Kind.FAULTS, null, i, rows.size() * height, height));
    }
    for (NodeId node : nodes) {
      rows.add(new Row(Kind.NODE, node, 0, rows.size() * height, height));
    }
    return new LaneRows(List.copyOf(rows), inSight);
  }

  /** How many rows are out of sight. */
  int hidden() {
    return rows.size() - inSight;
  }

  /** The rows that are in sight from this index on, moved to the top. */
  LaneRows from(int first) {
    List<Row> shown =
        rows.stream()
            .skip(first)
            .limit(inSight)
            .map(row ->
                new Row(row.kind, row.node, row.subRow, row.y - first * row.height, row.height))
            .toList();
    return new LaneRows(shown, inSight);
  }

  double height() {
    return rows.stream().mapToDouble(Row::height).sum();
  }

  /** The row at this height. */
  Optional<Row> at(double y) {
    return rows.stream().filter(row -> y >= row.y() && y < row.y() + row.height()).findFirst();
  }
}
