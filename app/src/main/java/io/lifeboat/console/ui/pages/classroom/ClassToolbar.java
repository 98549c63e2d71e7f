package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.InstructorClassController;
import io.lifeboat.console.application.classroom.Roster;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/**
 * A row of controls on the Class page. Buttons keep their width, and one control takes the rest.
 */
abstract class ClassToolbar extends HBox {
  final InstructorClassController instructor;
  final I18n i18n;

  ClassToolbar(InstructorClassController instructor, I18n i18n) {
    this.instructor = instructor;
    this.i18n = i18n;
  }

  final void arrange(Region wide, Region... parts) {
    getStyleClass().add("class-row");
    getChildren().addAll(parts);
    Stream.of(parts).forEach(part -> part.setMinWidth(USE_PREF_SIZE));
    wide.setMinWidth(0);
    wide.setPrefWidth(0);
    Boxes.stretched(wide);
  }

  final Roster roster() {
    return Objects.requireNonNull(instructor.shown()).roster();
  }
}
