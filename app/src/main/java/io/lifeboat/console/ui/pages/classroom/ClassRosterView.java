package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.ClassFormatter;
import io.lifeboat.console.application.classroom.ClassPlan;
import io.lifeboat.console.application.classroom.ClassRow;
import io.lifeboat.console.application.classroom.ClassServer;
import io.lifeboat.console.application.classroom.InstructorClassController;
import io.lifeboat.console.application.classroom.JoinLine;
import io.lifeboat.console.application.classroom.Roster;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.TabGroup;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The instructor's view of one class: the line for the board, the trainees and the controls. */
final class ClassRosterView extends BorderPane {
  private static final String BOARD = "class-board";
  private static final String PROGRESS = "class-progress";
  private static final String SCORES = "class-scores";

  private final InstructorClassController instructor;
  private final I18n i18n;

  private final TitleBar title;
  private final DrillBar drillBar;
  private final AddressBar addressBar;
  private final TraineeBar traineeBar;
  private final TabGroup tabs = new TabGroup("class");
  private final JoinBoard board;
  private final RosterColumns columns;
  private final RosterTable progress;
  private final RosterTable scores;
  private final Label state = Labels.wrapping("drill-state");
  private final Label wrong = Labels.wrapping("drill-state");
  private final Label legend = Labels.wrapping("muted");
  private final Label note = Labels.wrapping("muted");
  private final VBox top;
  private final VBox bottom;

  private int rounds;
  private @Nullable ClassToolbar toolbar;

  ClassRosterView(
      InstructorClassController instructor, DrillController drills, FilePicker files, I18n i18n) {
    this.instructor = instructor;
    this.i18n = i18n;
    Confirmation confirmation = new Confirmation("class", i18n);
    title = new TitleBar(instructor, files, confirmation, i18n);
    drillBar = new DrillBar(instructor, drills, confirmation, i18n);
    addressBar = new AddressBar(instructor, i18n);
    traineeBar = new TraineeBar(instructor, i18n);
    board = new JoinBoard(i18n);
    columns = new RosterColumns(i18n);
    progress = new RosterTable("class-table", i18n, state.fontProperty(), instructor::watch);
    progress.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
    scores = new RosterTable("class-score-table", i18n, state.fontProperty(), instructor::watch);
    state.setId("class-state");
    wrong.setId("class-wrong");
    legend.setId("class-legend");
    note.setId("class-note");
    tabs.add(BOARD, i18n.bind(ClassMsg.TAB_BOARD), board);
    tabs.add(PROGRESS, i18n.bind(ClassMsg.TAB_PROGRESS), tab(progress, wrong));
    tabs.add(SCORES, i18n.bind(ClassMsg.TAB_SCORES), tab(scores, legend));
    top = new VBox(title, drillBar, confirmation, state);
    bottom = new VBox(traineeBar, note);
    Stream.of(top, bottom).forEach(part -> part.getStyleClass().add("class-part"));
    setTop(top);
    setCenter(tabs);
    setBottom(bottom);
  }

  private static Node tab(RosterTable table, Label below) {
    below.getStyleClass().add("class-below");
    below.setMaxWidth(Double.MAX_VALUE);
    VBox.setVgrow(table, Priority.ALWAYS);
    return new VBox(table, below);
  }

  void show(InstructorClassController.Shown shown) {
    ClassPlan plan = shown.roster().plan();
    List<ClassRow> rows = shown.roster().rows();
    JoinLine line = shown.line();
    if (line == null) {
      tabs.remove(BOARD);
    } else if (plan.rounds().size() > rounds) {
      tabs.select(PROGRESS);
    }
    rounds = plan.rounds().size();
    List<ClassRow> selected = showTab(plan, rows, line);
    title.show(shown, rows);
    drillBar.show(shown.roster(), selected);
    traineeBar.show(shown.isOpen(), selected);
    // The board is for the projector, and an incident's title names its fault.
    boolean projected = tabs.selected().equals(BOARD) && !plan.rounds().isEmpty();
    Labels.setShown(drillBar, shown.isOpen() && !projected);
    Labels.setShown(traineeBar, !tabs.selected().equals(BOARD));
    Labels.setShown(addressBar, line != null && (addressBar.isUrgent() || !traineeBar.isVisible()));
    if (line != null) {
      addressBar.show(line, shown.server());
      VBox place = addressBar.isUrgent() ? top : bottom;
      if (!place.getChildren().contains(addressBar)) {
        place.getChildren().add(1, addressBar);
      }
    }
    moveFocusTo(shown.isOpen() ? drillBar : line == null ? title : addressBar);
    showText(state, projected ? List.of() : describe(shown, plan));
    showText(note, Stream.ofNullable(instructor.statusMessage()).toList());
  }

  /** The button that opened, resumed or ended the class is gone, and its focus would stray. */
  private void moveFocusTo(ClassToolbar next) {
    if (!next.equals(toolbar) && next.getScene() != null) {
      toolbar = next;
      next.requestFocus();
    }
  }

  /** Returns the trainees who are selected in the visible table. */
  private List<ClassRow> showTab(ClassPlan plan, List<ClassRow> rows, @Nullable JoinLine line) {
    if (line != null && tabs.selected().equals(BOARD)) {
      board.show(line, rows);
      return List.of();
    }
    String empty = i18n.text(line == null ? ClassMsg.EMPTY_PAST : ClassMsg.EMPTY);
    Stream.of(progress, scores).forEach(table -> table.setEmptyText(empty));
    if (tabs.selected().equals(PROGRESS)) {
      progress.show(rows, columns.progress(plan));
      boolean isSecret = plan.latest().filter(round -> plan.conceals(round.drill())).isPresent();
      showText(
          wrong, isSecret ? List.of() : ClassFormatter.wrongAnswer(rows, plan).stream().toList());
      return progress.selectedRows();
    }
    scores.show(rows, columns.scores(plan));
    legend.setText(
        String.join(
            "\n",
            columns.legend(plan),
            i18n.text(ResultMsg.PARTIAL),
            i18n.text(ResultMsg.FIRST_MEANS)));
    Labels.setShown(legend, !plan.rounds().isEmpty());
    return scores.selectedRows();
  }

  private static List<Text> describe(InstructorClassController.Shown shown, ClassPlan plan) {
    Roster roster = shown.roster();
    if (shown.hasEnded()) {
      return List.of(Text.of(ClassMsg.ENDED, roster.folder().path().toString()));
    }
    List<Text> parts = new ArrayList<>();
    plan.latest()
        .ifPresent(round -> {
          Text text = ClassFormatter.round(round, plan);
          parts.add(plan.hasEnded(round) ? Text.of(ClassMsg.ROUND_ENDED, text) : text);
        });
    if (roster.isHeld()) {
      parts.add(Text.of(ClassMsg.HELD));
    }
    ClassServer server = shown.server();
    if (server != null && server.wrongSecrets() > 0) {
      parts.add(Text.of(ClassMsg.WRONG_SECRETS, server.wrongSecrets()));
    }
    roster
        .saveFailure()
        .ifPresent(e -> parts.add(Text.of(ClassMsg.NOT_STORED, ClassFormatter.reason(e))));
    return List.copyOf(parts);
  }

  private void showText(Label label, List<Text> parts) {
    Labels.showOrHide(label, parts.stream().map(i18n::text).collect(Collectors.joining(" · ")));
  }
}
