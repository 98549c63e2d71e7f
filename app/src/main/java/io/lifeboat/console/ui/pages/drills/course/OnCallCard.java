package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.application.engine.TerminalSetUp;
import io.lifeboat.console.application.results.Achievements;
import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.play.CaseResults;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.OptionalLong;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The trainee's record on call, and the ways to take a case. */
final class OnCallCard extends HBox {
  private static final String RECORD = "drill-on-call-record";
  private static final String SHELL = "drill-on-call-shell";
  private static final String START = "drill-on-call-start";

  private final CourseContext course;
  private final I18n i18n;

  OnCallCard(CourseContext course, Achievements achieved) {
    this.course = course;
    i18n = course.i18n();
    List<CaseResults> cases = achieved.casesOnCall();
    long atOnce =
        cases.stream()
            .filter(each -> each.standing() == CaseResults.Standing.FIRST_ATTEMPT)
            .count();
    Button record = Buttons.of(RECORD, () -> openDetail(course, RECORD), "course-record");
    record.setText(
        i18n.text(
            cases.isEmpty()
                ? Text.of(CourseMsg.ON_CALL_NEW)
                : Text.of(CourseMsg.ON_CALL_RECORD, atOnce, cases.size())));
    record.setAccessibleHelp(i18n.text(CourseMsg.ON_CALL_DETAILS));
    record.setTooltip(Tooltips.bound(i18n.bind(CourseMsg.ON_CALL_DETAILS)));
    record.setWrapText(true);
    record.setMinHeight(USE_PREF_SIZE);
    ActionButton inWindow =
        new ActionButton("drill-on-call", () -> OnCall.IN_CONSOLE.startSuitable(course.drills()));
    course.showStart(inWindow, CourseMsg.IN_WINDOW, OnCallMsg.MEANS, null);
    ActionButton inShell =
        new ActionButton(
            SHELL,
            () ->
                course
                    .details()
                    .open(
                        Text.of(CourseMsg.SHELL_TITLE),
                        this::createCommands,
                        "shell-external-copy",
                        SHELL));
    inShell.show(i18n, CourseMsg.IN_SHELL, CourseMsg.IN_SHELL_MEANS, true);
    VBox words =
        Boxes.column(
            "course-words",
            Labels.of(i18n.text(OnCallMsg.TITLE), "course-eyebrow"),
            record,
            Labels.of(i18n.text(CourseMsg.ON_CALL_ABOUT), "muted"));
    getStyleClass().addAll("kit-card", "course-on-call");
    getChildren()
        .addAll(
            Boxes.stretched(words), Boxes.uncut(Boxes.column("course-choices", inWindow, inShell)));
  }

  /** Shows the seed, both kinds of cases, and the attempts on call. */
  static void openDetail(CourseContext course, String openerId) {
    course.details().open(Text.of(OnCallMsg.TITLE), () -> createDetail(course), START, openerId);
  }

  private static Node createDetail(CourseContext course) {
    I18n i18n = course.i18n();
    Text obstacle = course.drills().terminalObstacle().orElse(null);
    StartBar start = new StartBar(course);
    start.addStart(
        START,
        DrillMsg.START,
        OnCallMsg.MEANS,
        null,
        seed -> start(course.drills(), OnCall.IN_CONSOLE, seed));
    start.addStart(
        "drill-on-call-terminal",
        OnCallMsg.TITLE_IN_TERMINAL,
        OnCallMsg.MEANS,
        obstacle,
        seed -> start(course.drills(), OnCall.IN_TERMINAL, seed));
    for (OnCall cases : OnCall.values()) {
      if (cases.isMixed()) {
        start.addStart(
            "drill-" + EnumNames.kebabCase(cases),
            cases.title(),
            OnCallMsg.MIXED_MEANS,
            cases.needsTerminal() ? obstacle : null,
            seed -> start(course.drills(), cases, seed));
      }
    }
    return Boxes.column(
        "course-detail-body",
        Labels.of(i18n.text(OnCallMsg.MEANS)),
        Labels.of(i18n.text(ResultMsg.FIRST_MEANS), "muted"),
        start,
        AttemptRow.listOf(course, Achievements.of(course.drills()).onCall(), true));
  }

  private static void start(DrillController drills, OnCall cases, OptionalLong seed) {
    seed.ifPresentOrElse(
        it -> drills.choose(cases.draw(it), it), () -> cases.startSuitable(drills));
  }

  private Node createCommands() {
    Label missing = Labels.withId(Labels.wrapping("course-problem"), "shell-obstacle");
    Labels.showOrHide(missing, i18n, course.drills().terminalObstacle().orElse(null));
    VBox external = createCommand("shell-external", CourseMsg.SHELL_EXTERNAL, OnCall.IN_TERMINAL);
    external.getChildren().add(missing);
    return Boxes.column(
        "course-detail-body",
        Labels.of(i18n.text(CourseMsg.SHELL_ABOUT)),
        external,
        createCommand("shell-embedded", CourseMsg.SHELL_EMBEDDED, OnCall.IN_CONSOLE));
  }

  private VBox createCommand(String id, CourseMsg heading, OnCall cases) {
    TextField line = new TextField(TerminalSetUp.onPath(cases.shellCommand()));
    line.setId(id);
    line.setEditable(false);
    line.getStyleClass().add("command-line");
    line.setAccessibleText(i18n.text(heading));
    Button copy =
        Buttons.of(
            id + "-copy",
            i18n.bind(DrillMsg.TERMINAL_COPY),
            () -> {
              line.selectAll();
              line.copy();
            });
    return Boxes.column(
        "course-section",
        Labels.of(i18n.text(heading), "drill-state"),
        Boxes.centredRow(6, Boxes.stretched(line), Boxes.uncut(copy)));
  }
}
