package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillFormMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Difficulty;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.form.DraftPart;
import io.lifeboat.console.application.training.form.DrillDraft;
import io.lifeboat.console.application.training.form.FormField;
import io.lifeboat.console.application.training.form.HintDraft;
import io.lifeboat.console.application.training.form.MalfunctionDraft;
import io.lifeboat.console.application.training.form.NumberEntry;
import io.lifeboat.console.application.training.form.TaskDraft;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.ResponsiveColumns;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The fields of one draft in one language: the drill, its malfunctions and its tasks. */
final class DraftFields extends VBox {
  private static final PseudoClass REMOVED = PseudoClass.getPseudoClass("removed");
  private static final double LEAST_COLUMN = 400;

  private final DrillDraft draft;
  private final I18n i18n;
  private final Runnable onEdited;
  private final List<FormFieldBox> boxes = new ArrayList<>();
  private final List<Runnable> updates = new ArrayList<>();

  DraftFields(DrillDraft draft, I18n i18n, Runnable onEdited) {
    this.draft = draft;
    this.i18n = i18n;
    this.onEdited = onEdited;
    VBox drill = column(createDrill(), createMalfunctions(), createLesson());
    VBox tasks = column();
    for (TaskDraft task : draft.tasks()) {
      tasks.getChildren().add(createTask(task, "form-task-" + (tasks.getChildren().size() + 1)));
    }
    getStyleClass().add("drill-columns");
    getChildren().add(new ResponsiveColumns(LEAST_COLUMN, drill, tasks));
    updates.forEach(Runnable::run);
  }

  /** The first field that keeps the drill from being saved. */
  Optional<FormFieldBox> firstMistake() {
    return boxes.stream()
        .filter(box -> !box.isDisabled() && box.field().mistake() != null)
        .findFirst();
  }

  void focusTitle() {
    boxes.getFirst().focusInput();
  }

  private void edited() {
    updates.forEach(Runnable::run);
    onEdited.run();
  }

  private Node createDrill() {
    ChoiceBox<String> choice = new ChoiceBox<>();
    choice.setId("form-difficulty");
    for (Difficulty each : Difficulty.values()) {
      choice.getItems().add(i18n.text(Text.of(each.label()).capitalised()));
    }
    choice.getSelectionModel().select(List.of(Difficulty.values()).indexOf(draft.difficulty()));
    choice
        .getSelectionModel()
        .selectedIndexProperty()
        .addListener((o, was, is) -> {
          draft.setDifficulty(Difficulty.values()[is.intValue()]);
          edited();
        });
    Label name = Labels.of(i18n.text(DrillFormMsg.DIFFICULTY), "muted");
    name.setLabelFor(choice);
    return card(
        field("form-title", DrillFormMsg.TITLE, draft.title(), 1),
        field("form-story", DrillFormMsg.STORY, draft.story(), 4),
        row(
            Boxes.column("form-field", name, choice),
            field("form-time-limit", DrillFormMsg.TIME_LIMIT, draft.timeLimit(), 1)));
  }

  private Node createLesson() {
    return card(
        field("form-lesson", DrillFormMsg.LESSON, draft.lesson(), 3),
        field("form-reference", DrillFormMsg.REFERENCE, draft.reference(), 1));
  }

  private Node createMalfunctions() {
    VBox list = column();
    draft.malfunctions().forEach(each -> addMalfunction(list, each));
    MenuButton add = new MenuButton(i18n.text(DrillFormMsg.ADD_MALFUNCTION));
    add.setId("form-add-malfunction");
    for (MalfunctionKind kind : DrillDraft.ADDABLE) {
      MenuItem item = new MenuItem(i18n.text(Text.of(kind.label()).capitalised()));
      item.setId("form-add-" + kind.word());
      item.setOnAction(e -> {
        addMalfunction(list, draft.addMalfunction(kind)).focusInput();
        edited();
      });
      add.getItems().add(item);
    }
    updates.add(() -> add.setDisable(!draft.canAddMalfunction()));
    return card(heading(Text.of(DrillFormMsg.MALFUNCTIONS), "drill-card-title"), list, add);
  }

  private FormFieldBox addMalfunction(VBox list, MalfunctionDraft malfunction) {
    String id = "form-malfunction-" + (list.getChildren().size() + 1);
    Label label = heading(malfunction.description(), "form-malfunction");
    label.setId(id);
    FormFieldBox start = field(id + "-start", DrillFormMsg.START, malfunction.start(), 1);
    list.getChildren().add(row(label, start, removeButton(id, malfunction, label, start)));
    return start;
  }

  private Node createTask(TaskDraft task, String id) {
    Label start = heading(task.start(), "muted");
    start.setId(id + "-start");
    updates.add(() -> start.setText(i18n.text(task.start())));
    Node instruction = field(id + "-cue", DrillFormMsg.CUE, task.cue(), 2);
    HBox figures = row();
    NumberEntry time = task.time();
    if (time != null) {
      DrillFormMsg name = task.limitsOutage() ? DrillFormMsg.OUTAGE : DrillFormMsg.TIME_LIMIT;
      figures.getChildren().add(field(id + "-time", name, time, 1));
    }
    figures.getChildren().add(field(id + "-points", DrillFormMsg.POINTS, task.points(), 1));
    HBox feedback =
        row(
            field(id + "-met", DrillFormMsg.MET, task.met(), 2),
            field(id + "-not-met", DrillFormMsg.NOT_MET, task.notMet(), 2));
    VBox body = column(start, instruction, figures, feedback, createHints(task, id));
    Label title = heading(task.heading(), "drill-card-title");
    return card(Boxes.styled(row(title, removeButton(id, task, title, body)), "form-head"), body);
  }

  private Node createHints(TaskDraft task, String id) {
    VBox list = column();
    task.hints().forEach(each -> addHint(list, each, id));
    ActionButton add =
        new ActionButton(
            id + "-add-hint",
            () -> {
              FormFieldBox added = addHint(list, task.addHint(), id);
              edited();
              added.focusInput();
            });
    updates.add(() -> {
      Labels.setShown(list, !task.hints().isEmpty());
      add.show(
          i18n.text(DrillFormMsg.ADD_HINT),
          i18n.text(DrillFormMsg.ADD_HINT_MEANS, DrillParser.MAX_HINTS),
          task.canAddHint());
    });
    return column(list, row(add));
  }

  private FormFieldBox addHint(VBox list, HintDraft hint, String task) {
    int number = list.getChildren().size() + 1;
    String id = task + "-hint-" + number;
    Text name = Text.of(DrillFormMsg.HINT, number);
    FormFieldBox text = field(id, name, hint.text(), 2);
    HBox body = row(text, field(id + "-cost", DrillFormMsg.COST, hint.cost(), 1));
    HBox.setHgrow(body, Priority.ALWAYS);
    Label title = heading(name, "muted");
    updates.add(() -> Labels.setShown(title, hint.isRemoved()));
    list.getChildren().add(row(title, body, removeButton(id, hint, title, body)));
    return text;
  }

  /** The button that removes a part and restores it. A removed part shows only its title. */
  private ActionButton removeButton(String id, DraftPart part, Label title, Node body) {
    ActionButton button =
        new ActionButton(
            id + "-remove",
            () -> {
              part.setRemoved(!part.isRemoved());
              edited();
            });
    button.setMinWidth(USE_PREF_SIZE);
    button.setMaxHeight(USE_PREF_SIZE);
    updates.add(() -> {
      boolean removed = part.isRemoved();
      boolean possible = removed || draft.canRemove(part);
      DrillFormMsg means = removed ? DrillFormMsg.RESTORE_MEANS : DrillFormMsg.REMOVE_MEANS;
      String name = i18n.text(removed ? DrillFormMsg.RESTORE : DrillFormMsg.REMOVE);
      button.show(name, i18n.text(possible ? means : DrillFormMsg.REMOVE_LAST), possible);
      button.button().setAccessibleText(name + " " + title.getText());
      button.pseudoClassStateChanged(REMOVED, removed);
      title.pseudoClassStateChanged(REMOVED, removed);
      Labels.setShown(body, !removed);
      body.setDisable(removed);
    });
    return Boxes.styled(button, "form-remove");
  }

  private FormFieldBox field(String id, DrillFormMsg name, FormField field, int rows) {
    return field(id, Text.of(name), field, rows);
  }

  private FormFieldBox field(String id, Text name, FormField field, int rows) {
    FormFieldBox box = new FormFieldBox(id, name, field, rows, i18n, this::edited);
    boxes.add(box);
    updates.add(box::showMistake);
    return box;
  }

  private Label heading(Text text, String style) {
    return Boxes.stretched(Labels.of(i18n.text(text), style));
  }

  private static VBox card(Node... children) {
    return Boxes.styled(column(children), "form-card");
  }

  private static VBox column(Node... children) {
    return Boxes.column("drill-column", children);
  }

  private static HBox row(Node... children) {
    return Boxes.row("form-row", children);
  }
}
