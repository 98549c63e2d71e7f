package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.CaseResults.Standing;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** A drill or an incident in a list, with a mark for the trainee's result. */
final class DrillRow extends Button {
  /** A separate class, because a control's constants cannot be read before JavaFX runs. */
  private static final class Names {
    static final KeysByName<Standing> OF_STANDING =
        KeysByName.of(Standing.class, CourseMsg.class, "standing-*");

    private Names() {}
  }

  /**
   * @param onOpen receives the id of this row
   */
  DrillRow(String id, Drill drill, Standing standing, I18n i18n, Consumer<String> onOpen) {
    super(drill.title().in(i18n.language()), markOf(standing));
    setId(id);
    getStyleClass().addAll("course-row", EnumNames.kebabCase(standing));
    setMnemonicParsing(false);
    setWrapText(true);
    setMinHeight(USE_PREF_SIZE);
    setMaxWidth(Double.MAX_VALUE);
    setAccessibleHelp(i18n.text(Names.OF_STANDING.key(standing)));
    setOnAction(_ -> onOpen.accept(id));
  }

  /** Explains the marks. */
  static Node legend(I18n i18n) {
    FlowPane legend = Boxes.flow("course-legend");
    for (Standing standing : Standing.values()) {
      Label label = Labels.line(i18n.text(Names.OF_STANDING.key(standing)), "muted");
      label.setGraphic(markOf(standing));
      legend.getChildren().add(label);
    }
    return legend;
  }

  private static Node markOf(Standing standing) {
    FontIcon mark =
        new FontIcon(
            switch (standing) {
              case FIRST_ATTEMPT -> MaterialDesignC.CHECK_CIRCLE;
              case LATER -> MaterialDesignC.CHECK_CIRCLE_OUTLINE;
              case NOT_PASSED -> MaterialDesignC.CIRCLE_OUTLINE;
            });
    return Boxes.styled(mark, standing == Standing.NOT_PASSED ? "course-open" : "course-passed");
  }
}
