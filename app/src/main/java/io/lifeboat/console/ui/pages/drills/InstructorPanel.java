package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.instructor.ClusterCheckpoint;
import io.lifeboat.console.application.training.instructor.InstructorController;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.time.Instant;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.control.cell.TextFieldListCell;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/** The instructor's controls for the trainee, the exercise and checkpoints. */
public final class InstructorPanel extends BorderPane {
  private static final int ROWS = 4;
  private static final String DRAFT = "my-drill";

  private final InstructorController instructor;
  private final DrillController drills;
  private final I18n i18n;
  private final Label trainee = Labels.wrapping();
  private final Label team = Labels.wrapping("drill-state");
  private final Label shared;
  private final ActionButton show;
  private final ActionButton hold;
  private final Label exercise = Labels.wrapping();
  private final ActionButton choose;
  private final ActionButton make;
  private final ActionButton leave;
  private final ListView<ClusterCheckpoint> list = new ListView<>();
  private final Label detail = Labels.wrapping("muted");
  private final Label unreadable = Labels.wrapping("drill-wrong");
  private final TextField name = new TextField();
  private final ActionButton take;
  private final ActionButton back;
  private final ActionButton delete;
  private final Confirmation confirmation;
  private final Label note = Labels.wrapping("drill-state");
  private List<ClusterCheckpoint> shown = List.of();
  private String proposed = "";

  /**
   * @param choosing opens the list of drills
   * @param editing opens the drill editor with the given text
   */
  public InstructorPanel(
      InstructorController instructor,
      DrillController drills,
      I18n i18n,
      Runnable choosing,
      Consumer<String> editing) {
    this.instructor = instructor;
    this.drills = drills;
    this.i18n = i18n;
    setId("instructor");
    getStyleClass().add("drill-panel");
    setMinSize(280, 150);
    trainee.setId("instructor-trainee");
    team.setId("instructor-team");
    shared = Labels.bound(i18n.bind(InstructorMsg.TEAM_SHARED), "muted");
    show = new ActionButton("instructor-show", instructor::showTrainee);
    hold = new ActionButton("instructor-hold", this::togglePause);
    exercise.setId("instructor-exercise");
    choose = new ActionButton("instructor-choose", choosing);
    make = new ActionButton("instructor-make", () -> instructor.draftDrill(DRAFT, editing));
    Confirmation leaveQuestion = new Confirmation("instructor-leave", i18n);
    leave =
        new ActionButton(
            "instructor-leave",
            () ->
                leaveQuestion.ask(
                    Text.of(InstructorMsg.LEAVE_ASK),
                    InstructorMsg.LEAVE_REALLY,
                    instructor::leave));
    list.setId("instructor-conditions");
    list.setCellFactory(view -> createCell());
    list.accessibleTextProperty().bind(i18n.bind(InstructorMsg.CONDITIONS));
    list.setPlaceholder(Labels.bound(i18n.bind(InstructorMsg.CONDITIONS_NONE), "muted"));
    list.setMinHeight(110);
    list.setPrefHeight(ROWS * 36);
    list.getSelectionModel().selectedItemProperty().addListener((o, was, is) -> refresh());
    detail.setId("instructor-condition");
    name.setId("instructor-name");
    Inputs.setPrompt(name, i18n.bind(InstructorMsg.NAME));
    name.textProperty().addListener((o, was, is) -> refresh());
    take = new ActionButton("instructor-take", this::saveCheckpoint);
    back =
        new ActionButton(
            "instructor-backtrack", () -> withSelectedCheckpoint(instructor::backtrack));
    delete = new ActionButton("instructor-delete", () -> withSelectedCheckpoint(this::askToDelete));
    confirmation = new Confirmation("instructor-delete", i18n);
    note.setId("instructor-note");
    VBox content =
        Boxes.column(
            "drill-content",
            Labels.bound(i18n.bind(InstructorMsg.TAB), "panel-heading"),
            Labels.bound(i18n.bind(InstructorMsg.ABOUT), "muted"),
            note,
            Labels.bound(i18n.bind(InstructorMsg.TRAINEE), "column-head"),
            team,
            shared,
            trainee,
            Boxes.flow("drill-tools", show, hold),
            Labels.bound(i18n.bind(InstructorMsg.EXERCISE), "column-head"),
            exercise,
            Boxes.flow("drill-tools", choose, make, leave),
            leaveQuestion,
            Labels.bound(i18n.bind(InstructorMsg.CONDITIONS), "column-head"),
            Labels.bound(i18n.bind(InstructorMsg.CONDITIONS_ABOUT), "muted"),
            list,
            detail,
            unreadable,
            Boxes.flow("drill-tools", back, delete),
            confirmation,
            name,
            Boxes.flow("drill-tools", take));
    ScrollPane scroll = LiveScrollPane.vertical(content);
    setCenter(scroll);
    i18n.languageProperty()
        .addListener(
            (o, was, is) -> {
              list.refresh();
              refresh();
            });
    refresh();
  }

  /** Suggest a name unless the user has typed one. */
  private void suggestName() {
    String next = i18n.text(InstructorMsg.NAME_FIRST, instructor.checkpoints().size() + 1);
    if (name.getText().equals(proposed)) {
      name.setText(next);
    }
    proposed = next;
  }

  private void togglePause() {
    instructor.hold(!instructor.isTraineePaused());
    refresh();
  }

  private void saveCheckpoint() {
    instructor.saveCheckpoint(name.getText());
    proposed = name.getText();
    refresh();
  }

  private void askToDelete(ClusterCheckpoint chosen) {
    confirmation.ask(
        Text.of(InstructorMsg.DELETE_ASK, chosen.name()),
        InstructorMsg.DELETE_REALLY,
        () -> {
          instructor.deleteCheckpoint(chosen);
          refresh();
        });
  }

  private void withSelectedCheckpoint(Consumer<ClusterCheckpoint> use) {
    ClusterCheckpoint chosen = list.getSelectionModel().getSelectedItem();
    if (chosen != null) {
      use.accept(chosen);
      refresh();
    }
  }

  /** Updates the panel several times a second while it is visible. */
  public void show() {
    instructor.refresh();
    refresh();
  }

  private void refresh() {
    if (!instructor.checkpoints().equals(shown)) {
      ClusterCheckpoint chosen = list.getSelectionModel().getSelectedItem();
      shown = instructor.checkpoints();
      list.getItems().setAll(shown);
      if (chosen == null) {
        list.getSelectionModel().selectFirst();
      } else {
        shown.stream()
            .filter(each -> each.id().equals(chosen.id()))
            .findFirst()
            .ifPresentOrElse(
                list.getSelectionModel()::select, list.getSelectionModel()::clearSelection);
      }
    }
    suggestName();
    Labels.showOrHide(note, i18n, instructor.statusMessage());
    List<String> names = instructor.team();
    team.setText(
        names.isEmpty()
            ? i18n.text(InstructorMsg.TEAM_NOBODY)
            : i18n.text(InstructorMsg.TEAM_MEMBERS, names));
    Labels.setShown(shared, names.size() > 1);
    boolean open = instructor.isTraineeShown();
    trainee.setText(i18n.text(open ? InstructorMsg.TRAINEE_SHOWN : InstructorMsg.TRAINEE_HIDDEN));
    show.show(i18n, InstructorMsg.SHOW_TRAINEE, InstructorMsg.SHOW_TRAINEE_MEANS, true);
    boolean held = instructor.isTraineePaused();
    hold.show(
        i18n,
        held ? InstructorMsg.GO_ON : InstructorMsg.HOLD,
        held ? InstructorMsg.GO_ON_MEANS : InstructorMsg.HOLD_MEANS,
        true);
    DrillStatus drill = drills.status();
    exercise.setText(
        drill == null
            ? i18n.text(InstructorMsg.EXERCISE_FREE)
            : i18n.text(
                InstructorMsg.EXERCISE_DRILL,
                drill.title().in(i18n.language()),
                String.valueOf(drill.seed())));
    choose.show(i18n, InstructorMsg.EXERCISE_CHOOSE, InstructorMsg.EXERCISE_CHOOSE_MEANS, true);
    boolean recorded = instructor.isRecorded();
    make.show(
        i18n,
        InstructorMsg.MAKE_DRILL,
        recorded ? InstructorMsg.MAKE_DRILL_MEANS : InstructorMsg.NOTE_NOT_RECORDED,
        recorded);
    leave.show(i18n, InstructorMsg.LEAVE, InstructorMsg.LEAVE_MEANS, true);
    showCheckpoints();
  }

  private void showCheckpoints() {
    ClusterCheckpoint chosen = list.getSelectionModel().getSelectedItem();
    Labels.showOrHide(
        detail,
        chosen == null
            ? ""
            : i18n.text(
                InstructorMsg.CONDITION_DETAIL,
                chosen.size(),
                chosen.running().size(),
                chosen.term(),
                chosen.commitIndex()));
    int bad = instructor.unreadableCount();
    Labels.showOrHide(unreadable, bad == 0 ? "" : i18n.text(InstructorMsg.UNREADABLE, bad));
    boolean can = chosen != null && !instructor.isBusy();
    InstructorMsg cannot = instructor.isBusy() ? InstructorMsg.BUSY : InstructorMsg.CHOOSE_ONE;
    back.show(i18n, InstructorMsg.BACKTRACK, can ? InstructorMsg.BACKTRACK_MEANS : cannot, can);
    delete.show(i18n, InstructorMsg.DELETE, can ? InstructorMsg.DELETE_MEANS : cannot, can);
    if (!can) {
      confirmation.close();
    }
    boolean named = !name.getText().isBlank();
    Text obstacle = instructor.refusalReason();
    String line =
        obstacle != null
            ? i18n.text(obstacle)
            : i18n.text(named ? InstructorMsg.TAKE_MEANS : InstructorMsg.TAKE_UNNAMED);
    take.show(i18n.text(InstructorMsg.TAKE), line, obstacle == null && named);
  }

  private ListCell<ClusterCheckpoint> createCell() {
    ListCell<ClusterCheckpoint> cell = new TextFieldListCell<>(Converters.of(this::describe));
    // Long names wrap.
    cell.setWrapText(true);
    cell.setPrefWidth(0);
    return cell;
  }

  private String describe(ClusterCheckpoint checkpoint) {
    String takenAt = i18n.dateTime(Instant.parse(checkpoint.takenAt()), FormatStyle.SHORT);
    return i18n.text(InstructorMsg.CONDITION_LINE, checkpoint.name(), takenAt);
  }
}
