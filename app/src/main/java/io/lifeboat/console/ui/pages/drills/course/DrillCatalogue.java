package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.drill.play.DrillHistory.Attempt;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** The course, with the trainee's name, the menu for instructors, and the details of a row. */
public final class DrillCatalogue extends StackPane {
  private static final String TRAINEE = "drill-trainee";
  private static final String TEACH = "drill-teach";

  private final DrillController drills;
  private final I18n i18n;
  private final BorderPane page = new BorderPane();
  private final DetailLayer details;
  private final CourseOverview overview;
  private final ScrollPane scroll;
  private final Lazy<TraineeDetail> traineeDetail;
  private final Button trainee = Buttons.of(TRAINEE, () -> openTrainee(TRAINEE));
  private final MenuItem lead;
  private final MenuItem openClass;
  private final Label note = Labels.wrapping("course-note", "drill-state");
  private final Label unreadable = Labels.wrapping("course-note", "drill-wrong");
  private @Nullable Shown shown;
  private boolean wantsIncidents;

  /** All that the cards are built from. */
  private record Shown(
      List<DrillController.ListEntry> entries,
      DrillHistory.LoadResult results,
      Optional<Drill> next,
      boolean isRunning,
      Language language) {}

  /**
   * @param onWrite opens the editor
   * @param onDebrief shows the debrief of an attempt
   */
  public DrillCatalogue(
      DrillController drills,
      I18n i18n,
      Appearance appearance,
      Runnable onWrite,
      BiConsumer<Attempt, Debrief> onDebrief) {
    this.drills = drills;
    this.i18n = i18n;
    setId("drills");
    setMinSize(280, 150);
    details = new DetailLayer(i18n, page);
    CourseContext course = new CourseContext(drills, i18n, details, onDebrief);
    traineeDetail = new Lazy<>(() -> new TraineeDetail(course, appearance));
    overview = new CourseOverview(course, this::openTrainee);
    scroll = LiveScrollPane.vertical(overview, "on-ground");
    trainee.setGraphic(new FontIcon(MaterialDesignA.ACCOUNT_OUTLINE));
    trainee.accessibleHelpProperty().bind(i18n.bind(CourseMsg.TRAINEE_MEANS));
    trainee.setTooltip(Tooltips.bound(i18n.bind(CourseMsg.TRAINEE_MEANS)));
    lead = Buttons.menuItem("drill-lead", i18n.bind(InstructorMsg.LEAD), drills::startExercise);
    openClass = Buttons.menuItem("drill-class", i18n.bind(CourseMsg.TEACH_CLASS), () -> {});
    openClass.setVisible(false);
    MenuButton teach = Buttons.withText(new MenuButton(), TEACH, i18n.bind(CourseMsg.TEACH));
    teach
        .getItems()
        .addAll(
            openClass,
            lead,
            Buttons.menuItem("drill-write", i18n.bind(DrillMsg.PAGE_EDITOR), onWrite),
            Buttons.menuItem(
                "drill-with-seed",
                i18n.bind(CourseMsg.TEACH_SEED),
                () -> OnCallCard.openDetail(course, TEACH)));
    note.setId("drill-note");
    unreadable.setId("drill-unreadable");
    Label title =
        Boxes.stretched(Boxes.uncut(Labels.line(i18n.bind(DrillMsg.CATALOGUE), "page-title")));
    page.setTop(
        new VBox(Boxes.row("page-head", title, trainee, Boxes.uncut(teach)), note, unreadable));
    page.setCenter(scroll);
    page.setMinSize(0, 0);
    getChildren().addAll(page, details);
    i18n.languageProperty().subscribe(_ -> refresh());
    // The user may come back from a drill in a shell.
    sceneProperty()
        .flatMap(Scene::windowProperty)
        .flatMap(Window::focusedProperty)
        .orElse(false)
        .subscribe((_, isFocused) -> {
          if (isFocused) {
            drills.reloadResults();
          }
        });
  }

  /** Adds the entry for classes to the menu. */
  public void setOnOpenClass(Runnable action) {
    openClass.setOnAction(_ -> action.run());
    openClass.setVisible(true);
  }

  /** Offers the demonstration of each incident. */
  public void setOnDemonstrate(Consumer<Demo> action) {
    overview.setOnDemonstrate(action);
    shown = null;
  }

  /** Unfolds the incidents, and scrolls to them as soon as they are on the screen. */
  public void showIncidents() {
    details.close();
    overview.unfoldIncidents();
    wantsIncidents = true;
  }

  /** Updates the view while it is visible. */
  public void show() {
    drills.refresh();
    refresh();
    if (wantsIncidents && shown != null && getScene() != null && getHeight() > 0) {
      wantsIncidents = false;
      applyCss();
      layout();
      scroll.setVvalue(scroll.getVmax());
      overview.lookup("#" + IncidentDetail.rowId(BuiltInIncidents.all().getFirst())).requestFocus();
    }
  }

  private void openTrainee(String openerId) {
    details.open(
        Text.of(CourseMsg.TRAINEE_TITLE),
        () -> traineeDetail.get().refreshed(),
        TraineeDetail.NAME,
        openerId);
  }

  private void refresh() {
    trainee.setText(drills.person().isEmpty() ? i18n.text(CourseMsg.TRAINEE) : drills.person());
    lead.setVisible(drills.canLead());
    Labels.showOrHide(note, i18n, drills.statusMessage());
    int bad = drills.results().unreadable();
    Labels.showOrHide(unreadable, i18n, bad == 0 ? null : Text.of(DrillMsg.UNREADABLE, bad));
    Shown now =
        new Shown(
            drills.entries(), drills.results(), drills.next(), drills.isRunning(), i18n.language());
    if (!now.entries().isEmpty() && !now.equals(shown)) {
      shown = now;
      overview.refresh();
      details.refresh();
    }
  }
}
