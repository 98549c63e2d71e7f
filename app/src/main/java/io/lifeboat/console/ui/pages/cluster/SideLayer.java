package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.geometry.Dimension2D;
import javafx.geometry.Point2D;
import javafx.scene.Group;
import javafx.scene.control.Label;
import javafx.scene.shape.LineTo;
import javafx.scene.shape.MoveTo;
import javafx.scene.shape.Path;

/** Draws the sides of a partition as regions, each with its name. */
final class SideLayer extends Group {
  private final I18n i18n;
  private final String id;
  private final List<Name> names = new ArrayList<>();

  /** A side's label, and the forms of its text in order of preference. */
  private record Name(Sector sector, Label label, List<Form> forms) {}

  private record Form(String text, Dimension2D size) {}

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

  void clear() {
    getChildren().clear();
    names.clear();
  }

  /** Draws the regions. Their names wait for {@link #placeNames}. */
  void draw(PartitionSides sides, List<Sector> sectors, Bounds area) {
    clear();
    Path risk = Boxes.styled(new Path(), "no-quorum");
    Path border = Boxes.styled(new Path(), "border");
    getChildren().addAll(risk, border);
    for (Sector sector : sectors) {
      if (!sector.side().hasQuorum()) {
        addLine(risk, sector.corners(area));
      }
      if (sectors.size() > 2) {
        addLine(border, List.of(sector.hub(), sector.borderEnd(area)));
      }
      addName(sector, i18n.text(sides.name(sector.side())));
    }
    if (sectors.size() == 2) {
      // One line, so that its dashes are even.
      addLine(border, sectors.stream().map(sector -> sector.borderEnd(area)).toList());
    }
    applyCss();
  }

  /** Moves each name to a free place in its region. */
  void placeNames(LabelPlacer placer) {
    names.forEach(name -> name.label.setVisible(place(name, placer)));
  }

  private static boolean place(Name name, LabelPlacer placer) {
    for (Form form : name.forms) {
      Optional<Bounds> found = placer.reserveName(name.sector, form.size);
      if (found.isPresent()) {
        name.label.setText(form.text);
        name.label.autosize();
        name.label.relocate(found.get().getMinX(), found.get().getMinY());
        return true;
      }
    }
    return false;
  }

  private void addName(Sector sector, String text) {
    PartitionSides.Group side = sector.side();
    Label label = Boxes.styled(new Label(), side.hasQuorum() ? "side-name" : "side-name-risk");
    label.setId(
        id
            + "-"
            + side.endpoints().stream().filter(each -> !each.isClient()).findFirst().orElseThrow());
    label.setAccessibleText(text);
    getChildren().add(label);
    label.applyCss();
    List<Form> forms = new ArrayList<>();
    // In a narrow region, the figures go below the words, or stand alone.
    String[] parts = text.split("(?<=[:：]) ?", 2);
    for (String form : List.of(text, String.join("\n", parts), parts[parts.length - 1])) {
      label.setText(form);
      label.autosize();
      forms.add(new Form(form, new Dimension2D(label.getWidth(), label.getHeight())));
    }
    names.add(new Name(sector, label, forms));
  }

  private static void addLine(Path path, List<Point2D> points) {
    for (int i = 0; i < points.size(); i++) {
      Point2D at = points.get(i);
      path.getElements()
          .add(i == 0 ? new MoveTo(at.getX(), at.getY()) : new LineTo(at.getX(), at.getY()));
    }
  }
}
