package io.lifeboat.console.application.training.drill;

import static io.lifeboat.console.application.FieldCells.shapeOf;
import static io.lifeboat.console.application.FieldCells.tableOfFields;

import io.lifeboat.cluster.format.Shape;
import io.lifeboat.console.application.FieldCells;
import io.lifeboat.console.application.ManualTable;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The reference's tables of a drill's fields, goals and penalties are made from its format. */
class DrillTablesTest {

  @Test
  void referenceIsCurrent() throws IOException {
    ManualTable.verify(
        "drill-files.md",
        tableOfFields("field", DrillParser.SHAPE),
        goals(),
        tableOfFields("penalty", (Shape.Obj) shapeOf(DrillParser.SHAPE, "penalties")));
  }

  private static ManualTable goals() {
    Shape task = ((Shape.ListOf) shapeOf(DrillParser.SHAPE, "tasks")).item();
    Shape.Tagged goals = (Shape.Tagged) shapeOf(task, "standard");
    ManualTable table = new ManualTable("`do`", "fields", "met when");
    FieldCells fields = new FieldCells();
    goals
        .kinds()
        .forEach((word, goal) -> table.add("`" + word + "`", fields.of(goal, List.of("do"))));
    return table;
  }
}
