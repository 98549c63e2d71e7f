package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.instructor.ClusterCheckpoint;
import io.lifeboat.console.application.training.instructor.InstructorController;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.time.Instant;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.cell.TextFieldListCell;
import javafx.scene.layout.VBox;

/** The instructor's checkpoints: save one, go back to one, or delete one. */
final class CheckpointsView extends VBox {
  private static final int ROWS = 4;

  private final InstructorController instructor;
  private final I18n i18n;
  private final Runnable onChange;
  private final ListView<ClusterCheckpoint> list = new ListView<>();
  private final Label detail = Labels.wrapping("muted");
  private final Label unreadable = Labels.wrapping("drill-wrong");
  private final TextField name = new TextField();
  private final ActionButton take;
  private final ActionButton back;
  private final ActionButton delete;
  private final Confirmation confirmation;
  private List<ClusterCheckpoint> shown = List.of();
  private String proposed = "";

  CheckpointsView(InstructorController instructor, I18n i18n, Runnable onChange) {
    this.instructor = instructor;
    this.i18n = i18n;
    this.onChange = onChange;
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
    getStyleClass().add("instructor-section");
    getChildren()
        .addAll(
            Labels.bound(i18n.bind(InstructorMsg.CONDITIONS), "column-head"),
            Labels.bound(i18n.bind(InstructorMsg.CONDITIONS_ABOUT), "muted"),
            list,
            detail,
            unreadable,
            Boxes.flow("drill-tools", back, delete),
            confirmation,
            name,
            Boxes.flow("drill-tools", take));
    i18n.languageProperty().addListener((o, was, is) -> list.refresh());
  }

  /** Suggest a name unless the user has typed one. */
  private void suggestName() {
    String next = i18n.text(InstructorMsg.NAME_FIRST, instructor.checkpoints().size() + 1);
    if (name.getText().equals(proposed)) {
      name.setText(next);
    }
    proposed = next;
  }

  private void saveCheckpoint() {
    instructor.saveCheckpoint(name.getText());
    proposed = name.getText();
    onChange.run();
  }

  private void askToDelete(ClusterCheckpoint chosen) {
    confirmation.ask(
        Text.of(InstructorMsg.DELETE_ASK, chosen.name()),
        InstructorMsg.DELETE_REALLY,
        () -> {
          instructor.deleteCheckpoint(chosen);
          onChange.run();
        });
  }

  private void withSelectedCheckpoint(Consumer<ClusterCheckpoint> use) {
    ClusterCheckpoint chosen = list.getSelectionModel().getSelectedItem();
    if (chosen != null) {
      use.accept(chosen);
      onChange.run();
    }
  }

  void refresh() {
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
    showSelection();
  }

  private void showSelection() {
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
