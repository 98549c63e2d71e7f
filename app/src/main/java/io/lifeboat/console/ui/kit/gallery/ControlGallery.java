package io.lifeboat.console.ui.kit.gallery;

import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Mark;
import io.lifeboat.console.ui.kit.control.RoleMark;
import io.lifeboat.console.ui.kit.control.Switch;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import javafx.collections.FXCollections;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Slider;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/** Shows one row per control and one column per state, for reviewing style changes. */
public final class ControlGallery extends ScrollPane {
  private static final double GAP = 14;
  private static final double MARK = 44;

  /**
   * Mouse and keyboard states are set explicitly, because only one control can really have them.
   */
  private static final List<String> STATES =
      List.of("normal", "hover", "armed", "focused", "selected", "disabled");

  private static final List<Supplier<Control>> CONTROLS =
      List.of(
          () -> new Button("Button"),
          () -> Boxes.styled(new Button("Accent"), "accent"),
          () -> Boxes.styled(new Button("Danger"), "danger"),
          () -> Boxes.styled(new Button("Flat"), "flat"),
          () -> new ToggleButton("Toggle"),
          () -> new CheckBox("Check box"),
          () -> new RadioButton("Radio button"),
          ControlGallery::createSwitch,
          () -> new Hyperlink("Link"),
          () -> new TextField("Text"),
          ControlGallery::createComboBox,
          () -> new Slider(0, 1, 0.4),
          () -> new ProgressBar(0.4));

  public ControlGallery() {
    setId("control-gallery");
    VBox all = new VBox(GAP * 2, controls(), actions(), marks());
    all.setPadding(new Insets(GAP));
    setContent(all);
    setFitToWidth(true);
  }

  private static Control createSwitch() {
    Switch control = new Switch();
    control.setText("Switch");
    return control;
  }

  private static Control createComboBox() {
    ComboBox<String> box = new ComboBox<>(FXCollections.observableArrayList("One", "Two"));
    box.getSelectionModel().selectFirst();
    return box;
  }

  private static GridPane controls() {
    GridPane grid = new GridPane(GAP, GAP);
    for (int column = 0; column < STATES.size(); column++) {
      String state = STATES.get(column);
      grid.add(new Label(state), column, 0);
      for (int row = 0; row < CONTROLS.size(); row++) {
        grid.add(applyState(state, CONTROLS.get(row).get()), column, row + 1);
      }
    }
    return grid;
  }

  private static Control applyState(String state, Control control) {
    control.setFocusTraversable(false);
    switch (state) {
      case "normal" -> {}
      case "disabled" -> control.setDisable(true);
      default -> control.pseudoClassStateChanged(PseudoClass.getPseudoClass(state), true);
    }
    if (state.equals("focused")) {
      control.pseudoClassStateChanged(PseudoClass.getPseudoClass("focus-visible"), true);
    }
    return control;
  }

  private static FlowPane actions() {
    ActionButton possible = new ActionButton("gallery-possible", () -> {});
    possible.show("Possible", "Does something.", true);
    ActionButton impossible = new ActionButton("gallery-impossible", () -> {});
    impossible.show("Not possible", "Says why it cannot.", false);
    return row(possible, impossible);
  }

  private static FlowPane marks() {
    FlowPane row = row();
    for (Mark.Shape shape : Mark.Shape.values()) {
      row.getChildren()
          .add(createLabelledMark(new Mark(shape, false, 1, 3, Mark.Badge.NONE), shape));
    }
    for (Mark.Badge badge : Mark.Badge.values()) {
      row.getChildren()
          .add(
              createLabelledMark(
                  new Mark(Mark.Shape.FOLLOWER, badge == Mark.Badge.NO_ANSWER, 0, 0, badge),
                  badge));
    }
    return row;
  }

  private static VBox createLabelledMark(Mark mark, Enum<?> name) {
    RoleMark drawn = new RoleMark("n1", MARK);
    drawn.setMark(mark);
    VBox named = new VBox(GAP, drawn, new Label(displayName(name)));
    named.setAlignment(Pos.CENTER);
    return named;
  }

  private static FlowPane row(Node... nodes) {
    return Boxes.uncut(new FlowPane(GAP, GAP, nodes));
  }

  private static String displayName(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
