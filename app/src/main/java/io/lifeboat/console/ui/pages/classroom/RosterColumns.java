package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.ClassFormatter;
import io.lifeboat.console.application.classroom.ClassPlan;
import io.lifeboat.console.application.classroom.ClassRow;
import io.lifeboat.console.application.classroom.TraineeProgress;
import io.lifeboat.console.application.results.CourseNumbers;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.ProgressFormatter;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.classroom.RosterTable.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The columns of the instructor's two tables. */
record RosterColumns(I18n i18n) {
  private static final String WORDS = "class-words";
  private static final String FIGURE = "class-figure";

  private Column name() {
    return column(ClassMsg.COLUMN_NAME, 150, "class-name", row -> Optional.of(row.name()));
  }

  /** Where each trainee is in their current drill. */
  List<Column> progress(ClassPlan plan) {
    Map<String, String> headings = headings(plan);
    return List.of(
        name(),
        column(
            ClassMsg.COLUMN_DRILL,
            50,
            FIGURE,
            row -> Optional.ofNullable(row.round()).map(round -> headings.get(round.drill().id()))),
        column(
            ClassMsg.COLUMN_STATE,
            190,
            WORDS,
            row -> Optional.of(i18n.text(ClassFormatter.state(row)))),
        column(
            ClassMsg.COLUMN_TIME,
            60,
            FIGURE,
            row ->
                started(row).map(now -> ProgressFormatter.formatTime(now.seconds() * 1_000_000L))),
        column(ClassMsg.COLUMN_SCORE, 85, FIGURE, row -> ClassFormatter.score(row).map(i18n::text)),
        column(
            ClassMsg.COLUMN_HINTS,
            60,
            FIGURE,
            row -> started(row).map(now -> String.valueOf(now.hints()))),
        column(
            ClassMsg.COLUMN_STUCK,
            120,
            "class-stuck",
            row -> ClassFormatter.stuck(row).map(i18n::text)),
        column(
            ClassMsg.COLUMN_TASK,
            340,
            WORDS,
            row -> ClassFormatter.task(row).map(text -> text.in(i18n.language()))));
  }

  /** Each trainee's best score in each drill so far, and the cases passed at the first attempt. */
  List<Column> scores(ClassPlan plan) {
    Messages messages = Messages.of(i18n.language());
    Map<String, String> headings = headings(plan);
    List<Column> columns = new ArrayList<>(List.of(name()));
    for (Drill drill : plan.drills()) {
      columns.add(
          new Column(
              i18n.text(ClassMsg.COLUMN_NUMBERED, Objects.requireNonNull(headings.get(drill.id()))),
              80,
              FIGURE,
              row -> Optional.of(row.best(drill).map(best -> best.format(messages)).orElse("–"))));
    }
    columns.add(
        new Column(
            i18n.text(ResultMsg.FIRST),
            300,
            WORDS,
            row ->
                Optional.of(
                    ClassFormatter.firstAttempts(row, headings).map(i18n::text).orElse("–"))));
    return columns;
  }

  /** What the headings of the scores stand for. */
  String legend(ClassPlan plan) {
    Map<String, String> headings = headings(plan);
    return plan.drills().stream()
        .map(
            drill -> headings.get(drill.id()) + ".\u00a0" + plan.titleOf(drill).in(i18n.language()))
        .collect(Collectors.joining("  ·  "));
  }

  private static Map<String, String> headings(ClassPlan plan) {
    return CourseNumbers.headings(plan.drills().stream().map(Drill::id).toList());
  }

  private static Optional<TraineeProgress> started(ClassRow row) {
    return Optional.ofNullable(row.progress()).filter(TraineeProgress::hasScore);
  }

  private Column column(
      ClassMsg title, double width, String style, Function<ClassRow, Optional<String>> text) {
    return new Column(i18n.text(title), width, style, text);
  }
}
