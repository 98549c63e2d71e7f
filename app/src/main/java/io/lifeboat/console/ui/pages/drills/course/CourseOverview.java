package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.application.results.Achievements;
import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills.Chapter;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillController.ListEntry;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.FillBar;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tiles;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The next step, the chapters, what the trainee has learnt, and the incidents. */
final class CourseOverview extends VBox {
  private static final String ALL_ATTEMPTS = "drill-all-attempts";

  private final CourseContext course;
  private final DrillController drills;
  private final I18n i18n;
  private final Consumer<String> onAllAttempts;
  private final BooleanProperty chaptersUnfolded = new SimpleBooleanProperty();
  private final BooleanProperty ownUnfolded = new SimpleBooleanProperty();
  private final BooleanProperty learntUnfolded = new SimpleBooleanProperty();
  private final BooleanProperty incidentsUnfolded = new SimpleBooleanProperty();
  private @Nullable Consumer<Demo> onDemonstrate;

  /**
   * @param onAllAttempts receives the id of the link
   */
  CourseOverview(CourseContext course, Consumer<String> onAllAttempts) {
    this.course = course;
    this.onAllAttempts = onAllAttempts;
    drills = course.drills();
    i18n = course.i18n();
    setId("course");
  }

  void setOnDemonstrate(Consumer<Demo> action) {
    onDemonstrate = action;
  }

  void unfoldIncidents() {
    incidentsUnfolded.set(true);
  }

  /** Builds all cards again. */
  void refresh() {
    Achievements achieved = Achievements.of(drills);
    Tiles chapters = new Tiles();
    chapters.setTiles(Stream.of(Chapter.values()).map(this::createChapter).toList());
    Tiles below = new Tiles();
    List<Node> cards = new ArrayList<>(List.of(createLearnt(achieved), createIncidents()));
    List<ListEntry> own = drills.entries().stream().filter(ListEntry::own).toList();
    if (!own.isEmpty()) {
      cards.add(
          createCard(
              Labels.of(i18n.text(CourseMsg.OWN), "course-heading"),
              createRows("drill-own", own, ownUnfolded)));
    }
    below.setTiles(cards);
    Node top = new UnequalPair(createNext(), new OnCallCard(course, achieved));
    getChildren().setAll(top, chapters, DrillRow.legend(i18n), below);
  }

  private HBox createNext() {
    // The open drill is the next one only if no other is left.
    Drill next =
        drills
            .next()
            .or(() ->
                drills.entries().stream()
                    .filter(ListEntry::isDue)
                    .map(ListEntry::drill)
                    .findFirst())
            .orElse(null);
    Label title = Labels.withId(Labels.wrapping("course-next-title"), "drill-next-title");
    Label eyebrow = Labels.of(i18n.text(CourseMsg.NEXT), "course-eyebrow");
    Label about = Labels.wrapping();
    VBox words = Boxes.column("course-words", eyebrow, title, about);
    HBox card = Boxes.row("course-next", Boxes.stretched(words));
    if (next == null) {
      title.setText(i18n.text(CourseMsg.FINISHED));
      about.setText(i18n.text(CourseMsg.FINISHED_ABOUT));
      return card;
    }
    title.setText(next.title().in(i18n.language()));
    eyebrow.setText(i18n.text(CourseMsg.NEXT_DURATION, CourseContext.minutesOf(next)));
    about.setText(next.story().in(i18n.language()));
    ActionButton start = new ActionButton("drill-next", () -> course.start(next), "kit-primary");
    course.showStart(start, DrillMsg.START, CourseMsg.NEXT_MEANS, null);
    start.button().setAccessibleText(i18n.text(DrillMsg.START_NAMED, title.getText()));
    card.getChildren().add(Boxes.uncut(start));
    return card;
  }

  private Node createChapter(Chapter chapter) {
    String id = "chapter-" + (chapter.ordinal() + 1);
    List<ListEntry> entries =
        drills.entries().stream()
            .filter(each -> !each.own() && chapter.drills().contains(each.drill().id()))
            .toList();
    long passed = entries.stream().filter(ListEntry::isPassed).count();
    FillBar bar = new FillBar();
    bar.show((double) passed / entries.size());
    Label count =
        Labels.line(i18n.text(DrillMsg.COMPLETED, passed, entries.size()), "course-small");
    count.setId(id + "-passed");
    Card card =
        new Card(
            Labels.of(i18n.text(chapter.heading()), "course-heading"),
            Boxes.row("course-progress", Boxes.stretched(bar), Boxes.uncut(count)));
    if (entries.stream().allMatch(each -> each.obstacle() != null)) {
      card.getChildren()
          .add(
              Labels.withId(
                  Labels.of(i18n.text(CourseMsg.CHAPTER_NEEDS_PROGRAM), "course-problem"),
                  id + "-obstacle"));
    }
    card.getChildren().add(createRows(id, entries, chaptersUnfolded));
    card.getStyleClass().addAll("course-card", "course-chapter");
    return card;
  }

  private Node createRows(String id, List<ListEntry> entries, BooleanProperty unfolded) {
    int firstOpen =
        IntStream.range(0, entries.size())
            .filter(i -> !entries.get(i).isPassed())
            .findFirst()
            .orElse(0);
    return new FoldedList(
        id, i18n, entries, entry -> DrillDetail.row(course, entry), firstOpen, unfolded);
  }

  private Node createLearnt(Achievements achieved) {
    Button all = Buttons.of(ALL_ATTEMPTS, () -> onAllAttempts.accept(ALL_ATTEMPTS), "course-link");
    all.setText(i18n.text(CourseMsg.ALL_ATTEMPTS));
    Labels.setShown(all, !achieved.history().isEmpty());
    Label heading = Labels.of(i18n.text(CourseMsg.LEARNT), "course-heading");
    List<Achievements.Learnt> learnt = achieved.learnt();
    return createCard(
        Boxes.centredRow(8, Boxes.stretched(heading), Boxes.uncut(all)),
        learnt.isEmpty()
            ? Labels.withId(Labels.of(i18n.text(CourseMsg.LEARNT_NONE), "muted"), "learnt-none")
            : new FoldedList("learnt", i18n, learnt, this::createLesson, 0, learntUnfolded));
  }

  private Node createLesson(Achievements.Learnt learnt) {
    return new AttemptRow(
        course,
        "learnt-debrief-" + learnt.drill().id(),
        learnt.attempt(),
        learnt.sentence(i18n.language()),
        learnt.drill().title().in(i18n.language()));
  }

  private Node createIncidents() {
    return createCard(
        new VBox(
            Labels.of(i18n.text(CourseMsg.INCIDENTS), "course-heading"),
            Labels.of(i18n.text(IncidentMsg.ABOUT), "course-small")),
        new FoldedList(
            "incidents",
            i18n,
            BuiltInIncidents.all(),
            each -> IncidentDetail.row(course, each, onDemonstrate),
            0,
            incidentsUnfolded));
  }

  private static Node createCard(Node heading, Node content) {
    Card card = new Card(heading, content);
    card.getStyleClass().addAll("course-card", "course-list");
    return card;
  }
}
