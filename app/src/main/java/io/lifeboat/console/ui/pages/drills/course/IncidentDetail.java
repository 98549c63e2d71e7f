package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.CaseResults;
import io.lifeboat.console.application.training.incident.Incident;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** What the operators of a real incident saw. The answer shows after a pass, or on request. */
final class IncidentDetail extends VBox {
  private static final String PLAY = "incident-play";

  private final I18n i18n;
  private final Incident incident;
  private final VBox sections = Boxes.column("incident-sections");
  private final Label source = Labels.wrapping();
  private final ActionButton reveal = new ActionButton("incident-reveal", this::reveal);

  private IncidentDetail(
      CourseContext course, Incident incident, @Nullable Consumer<Demo> onDemonstrate) {
    this.incident = incident;
    i18n = course.i18n();
    CaseResults results = course.drills().resultsOf(incident.drill());
    StartBar start = new StartBar(course);
    start.addStart(PLAY, IncidentMsg.PLAY, IncidentMsg.PLAY_MEANS, null, incident.drill());
    if (onDemonstrate != null) {
      ActionButton demonstrate =
          new ActionButton(
              "incident-demonstrate",
              () -> {
                course.details().close();
                onDemonstrate.accept(incident.demo());
              });
      demonstrate.show(i18n, IncidentMsg.DEMONSTRATE, IncidentMsg.DEMONSTRATE_MEANS, true);
      start.add(demonstrate);
    }
    reveal.show(i18n, IncidentMsg.REVEAL, IncidentMsg.REVEAL_MEANS, true);
    start.add(reveal);
    ActionButton copy = new ActionButton("incident-copy", this::copyAddress);
    copy.show(i18n, IncidentMsg.COPY_ADDRESS, IncidentMsg.COPY_ADDRESS_MEANS, true);
    sections.setId("incident-sections");
    source.setId("incident-source");
    getStyleClass().add("course-detail-body");
    getChildren()
        .addAll(
            new VBox(
                Labels.of(i18n.text(incident.origin()), "muted"),
                DrillDetail.facts(incident.drill(), results, i18n)),
            start,
            AttemptRow.listOf(course, results.attempts(), false),
            sections,
            new VBox(Labels.of(i18n.text(IncidentMsg.SOURCE), "drill-state"), source),
            Boxes.flow(
                "drill-tools",
                copy,
                Labels.of(i18n.text(IncidentMsg.SCENARIO_HINT, incident.id()), "muted")));
    show(results.isPassed());
  }

  /**
   * The row of a list that opens this detail.
   *
   * @param onDemonstrate null in a window that cannot give a demonstration
   */
  static Node row(CourseContext course, Incident incident, @Nullable Consumer<Demo> onDemonstrate) {
    Drill drill = incident.drill();
    Text title = Text.of(DeploymentMsg.PLAIN, drill.title());
    DrillRow row =
        new DrillRow(
            rowId(incident),
            drill,
            course.drills().resultsOf(drill).standing(),
            course.i18n(),
            id ->
                course
                    .details()
                    .open(
                        title,
                        () -> new IncidentDetail(course, incident, onDemonstrate),
                        PLAY,
                        id));
    Label year = Labels.line(String.valueOf(incident.date().getYear()), "course-year");
    return Boxes.centredRow(0, Boxes.stretched(row), Boxes.uncut(year));
  }

  static String rowId(Incident incident) {
    return "incident-" + incident.id();
  }

  private void copyAddress() {
    Clipboard.getSystemClipboard()
        .setContent(Map.of(DataFormat.PLAIN_TEXT, incident.source().url()));
  }

  private void reveal() {
    // The focus stays in the detail, where the arrow keys scroll, and starts nothing by accident.
    requestFocus();
    show(true);
  }

  private void show(boolean isRevealed) {
    Labels.setShown(reveal, !isRevealed);
    sections
        .getChildren()
        .setAll(
            incident.sections().stream()
                .filter(each -> isRevealed || each.heading() == IncidentMsg.SAW)
                .map(this::paragraph)
                .toList());
    // An address often spells out the cause.
    source.setText(incident.source().title() + (isRevealed ? "\n" + incident.source().url() : ""));
  }

  private Node paragraph(Incident.Section section) {
    VBox box =
        new VBox(
            Labels.of(i18n.text(section.heading()), "drill-state"),
            Labels.of(section.words().in(i18n.language())));
    if (section.heading() == IncidentMsg.LESSON) {
      box.getStyleClass().add("lesson");
    }
    return box;
  }
}
