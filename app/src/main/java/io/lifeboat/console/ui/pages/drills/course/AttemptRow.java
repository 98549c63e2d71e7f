package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.application.results.Achievements;
import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.play.DebriefArchive;
import io.lifeboat.console.application.training.drill.play.DrillHistory.Attempt;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Two lines about an attempt, and the link to its debrief. It says why that cannot be opened. */
final class AttemptRow extends VBox {
  private final CourseContext course;
  private final Attempt attempt;
  private final Button link;
  private final Label problem = Labels.wrapping("course-problem");
  private boolean isOpening;

  AttemptRow(CourseContext course, String id, Attempt attempt, String headline, String subline) {
    this.course = course;
    this.attempt = attempt;
    link = Buttons.of(id, this::open, "course-link");
    link.setText(course.i18n().text(DrillMsg.PAGE_DEBRIEF));
    link.setAccessibleText(course.i18n().text(CourseMsg.DEBRIEF_OF, subline));
    problem.setId(id + "-problem");
    Labels.setShown(problem, false);
    VBox words =
        new VBox(
            Labels.withId(Labels.of(headline), id + "-text"), Labels.of(subline, "course-small"));
    getStyleClass().add("course-attempt");
    getChildren().addAll(Boxes.centredRow(8, Boxes.stretched(words), Boxes.uncut(link)), problem);
  }

  /**
   * A heading and these attempts, the latest first; nothing if there are none.
   *
   * @param attempts oldest first
   * @param namesDrill whether they belong to several drills
   */
  static Node listOf(CourseContext course, List<Attempt> attempts, boolean namesDrill) {
    I18n i18n = course.i18n();
    Achievements known = Achievements.of(course.drills());
    IntFunction<Node> row =
        i -> {
          Attempt attempt = attempts.reversed().get(i);
          Text result = resultOf(attempt);
          return new AttemptRow(
              course,
              "attempt-debrief-" + i,
              attempt,
              i18n.text(namesDrill ? known.titleOf(attempt) : result),
              namesDrill
                  ? i18n.text(CourseMsg.ATTEMPT_LINE, result, attempt.date())
                  : attempt.date());
        };
    List<Integer> indices = IntStream.range(0, attempts.size()).boxed().toList();
    VBox list =
        Boxes.column(
            "course-section",
            Labels.of(i18n.text(CourseMsg.ATTEMPTS), "drill-state"),
            new FoldedList("attempts", i18n, indices, row::apply, 0, new SimpleBooleanProperty()));
    Labels.setShown(list, !attempts.isEmpty());
    return list;
  }

  private static Text resultOf(Attempt attempt) {
    CourseMsg verdict = attempt.wasPassed() ? CourseMsg.ATTEMPT_PASSED : CourseMsg.ATTEMPT_FAILED;
    return Text.of(
        attempt.wasCompleted() ? verdict : CourseMsg.ATTEMPT_ENDED_EARLY, attempt.percent());
  }

  private void open() {
    if (!isOpening) {
      isOpening = true;
      link.setText(course.i18n().text(CourseMsg.DEBRIEF_OPENING));
      course.drills().findDebrief(attempt, this::show);
    }
  }

  private void show(DebriefArchive.Result result) {
    isOpening = false;
    link.setText(course.i18n().text(DrillMsg.PAGE_DEBRIEF));
    Labels.setShown(problem, false);
    switch (result) {
      case DebriefArchive.Found(Debrief debrief) -> {
        course.details().close();
        course.onDebrief().accept(attempt, debrief);
      }
      case DebriefArchive.Missing(Text reason) -> Labels.showOrHide(problem, course.i18n(), reason);
    }
  }
}
