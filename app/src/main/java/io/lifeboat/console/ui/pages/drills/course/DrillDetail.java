package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.CaseResults;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** A drill's story, its button to start, and the trainee's attempts. */
final class DrillDetail extends VBox {
  private DrillDetail(CourseContext course, DrillController.ListEntry entry) {
    I18n i18n = course.i18n();
    Drill drill = entry.drill();
    CaseResults results = course.drills().resultsOf(drill);
    StartBar start = new StartBar(course);
    start.addStart(startId(drill), DrillMsg.START, DrillMsg.START_MEANS, entry.obstacle(), drill);
    Label obstacle = Labels.withId(Labels.wrapping("course-problem"), "drill-obstacle");
    Labels.showOrHide(
        obstacle, i18n, entry.obstacle() == null ? course.startObstacle() : entry.obstacle());
    getStyleClass().add("course-detail-body");
    getChildren()
        .addAll(
            facts(drill, results, i18n),
            Labels.withId(Labels.of(drill.story().in(i18n.language())), "drill-offer"),
            obstacle,
            start);
    if (results.isPassed()) {
      getChildren()
          .add(
              Boxes.column(
                  "lesson",
                  Labels.of(i18n.text(IncidentMsg.LESSON), "drill-state"),
                  Labels.withId(
                      Labels.of(drill.rule().words().in(i18n.language())), "drill-lesson")));
    }
    getChildren().add(AttemptRow.listOf(course, results.attempts(), false));
  }

  /** The row of a list that opens this detail. */
  static Node row(CourseContext course, DrillController.ListEntry entry) {
    Drill drill = entry.drill();
    return new DrillRow(
        (entry.own() ? "drill-own-" : "drill-offer-") + drill.id(),
        drill,
        entry.results().standing(),
        course.i18n(),
        row ->
            course
                .details()
                .open(
                    Text.of(DeploymentMsg.PLAIN, drill.title()),
                    () -> new DrillDetail(course, entry),
                    startId(drill),
                    row));
  }

  private static String startId(Drill drill) {
    return "drill-start-" + drill.id();
  }

  /** Level, duration, size and best score. */
  static Label facts(Drill drill, CaseResults results, I18n i18n) {
    Text facts =
        Text.of(
            CourseMsg.FACTS,
            Text.of(drill.grade().label()),
            CourseContext.minutesOf(drill),
            drill.initialCluster().nodes());
    DrillMsg verdict = results.isPassed() ? DrillMsg.CARD_BEST : DrillMsg.CARD_NOT_PASSED;
    Text line =
        results
            .best()
            .map(best -> Text.of(CourseMsg.ATTEMPT_LINE, facts, Text.of(verdict, best)))
            .orElse(facts);
    return Labels.withId(Labels.of(i18n.text(line.capitalised()), "muted"), "drill-facts");
  }
}
