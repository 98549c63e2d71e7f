package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The buttons that start a drill, and an optional seed. */
final class StartBar extends VBox {
  private static final Pattern SEED = Pattern.compile("(-?\\d{1,18})?");

  private final CourseContext course;
  private final TextField seed = new TextField();
  private final FlowPane buttons = Boxes.flow("drill-tools");
  private final Label invalid = Labels.wrapping("course-problem");

  StartBar(CourseContext course) {
    this.course = course;
    I18n i18n = course.i18n();
    seed.setId("drill-seed");
    seed.setPrefColumnCount(6);
    Inputs.setPrompt(seed, i18n.bind(CourseMsg.SEED_RANDOM));
    seed.accessibleTextProperty().bind(i18n.bind(DrillMsg.SEED));
    seed.setTooltip(Tooltips.bound(i18n.bind(CourseMsg.SEED_MEANS)));
    seed.textProperty().subscribe(_ -> Labels.showOrHide(invalid, i18n, seedProblem()));
    Label caption = Boxes.uncut(Labels.line(i18n.text(DrillMsg.SEED), "muted"));
    getStyleClass().add("course-rows");
    getChildren()
        .addAll(Boxes.centredRow(8, Boxes.stretched(buttons), caption, Boxes.uncut(seed)), invalid);
  }

  /**
   * Adds a button. The first one is the main action.
   *
   * @param start receives the seed, if one was typed
   */
  void addStart(
      String id,
      MessageKey name,
      MessageKey help,
      @Nullable Text obstacle,
      Consumer<OptionalLong> start) {
    ActionButton button =
        new ActionButton(
            id,
            () -> {
              String typed = seed.getText().strip();
              course.details().close();
              start.accept(
                  typed.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(typed)));
            });
    if (buttons.getChildren().isEmpty()) {
      button.button().getStyleClass().add("kit-primary");
      seed.setOnAction(_ -> button.button().fire());
    }
    seed.textProperty()
        .subscribe(
            _ -> course.showStart(button, name, help, obstacle == null ? seedProblem() : obstacle));
    add(button);
  }

  /** Adds a button that starts this drill. */
  void addStart(String id, MessageKey name, MessageKey help, @Nullable Text obstacle, Drill drill) {
    addStart(
        id,
        name,
        help,
        obstacle,
        typed ->
            typed.ifPresentOrElse(
                it -> course.drills().choose(drill, it), () -> course.start(drill)));
  }

  void add(Node button) {
    buttons.getChildren().add(button);
  }

  private @Nullable Text seedProblem() {
    return SEED.matcher(seed.getText().strip()).matches() ? null : Text.of(DrillMsg.START_SEED);
  }
}
