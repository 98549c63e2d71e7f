package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.InstructorClassController;
import io.lifeboat.console.application.classroom.TraineeClassController;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.kit.panel.Panel;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** The Class page: how to open or join a class, or the class that this console teaches. */
public final class ClassPage extends StackPane {
  public static final String ID = "class";

  private final InstructorClassController instructor;
  private final ClassStartView start;
  private final Supplier<ClassRosterView> newRoster;
  private final ScrollPane rosterPlace = new LiveScrollPane();

  private @Nullable ClassRosterView roster;

  public ClassPage(
      InstructorClassController instructor,
      TraineeClassController trainee,
      DrillController drills,
      FilePicker files,
      I18n i18n) {
    this.instructor = instructor;
    setId("class-page");
    setMinSize(280, 150);
    start = new ClassStartView(instructor, trainee, drills, i18n);
    newRoster = () -> new ClassRosterView(instructor, drills, files, i18n);
    rosterPlace.getStyleClass().add("on-ground");
    rosterPlace.setFitToWidth(true);
    rosterPlace.setFitToHeight(true);
    rosterPlace.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    show();
  }

  public static Page page(I18n i18n, ClassControllers controllers, FilePicker files) {
    Panel panel =
        Panel.of(
            ID,
            ClassMsg.PAGE,
            () ->
                new ClassPage(
                    controllers.instructor(),
                    controllers.trainee(),
                    controllers.drills(),
                    files,
                    i18n),
            (view, _) -> view.show());
    return new Page(panel.withHelp(GlossaryMsg.ABOUT_CLASS), MaterialDesignA.ACCOUNT_GROUP_OUTLINE)
        .onlyOnceOpened();
  }

  /** Updates the page several times a second while it is visible. */
  public void show() {
    instructor.refresh();
    InstructorClassController.Shown shown = instructor.shown();
    Node view = shown == null ? start : rosterPlace;
    if (!getChildren().contains(view)) {
      getChildren().setAll(view);
    }
    if (shown == null) {
      roster = null;
      start.show();
      return;
    }
    if (roster == null) {
      roster = newRoster.get();
      rosterPlace.setContent(roster);
    }
    roster.show(shown);
  }
}
