package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.ClassFolder;
import io.lifeboat.console.application.classroom.ClassFormatter;
import io.lifeboat.console.application.classroom.InstructorClassController;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.control.ListView;
import javafx.scene.control.cell.TextFieldListCell;
import javafx.scene.layout.HBox;

/** The classes that were opened on this machine, newest first. Hidden while there are none. */
final class PastClassList extends Card {
  private static final int MAX_VISIBLE = 6;
  private static final double ROW_EMS = 2.2;

  private final InstructorClassController instructor;
  private final I18n i18n;
  private final ListView<ClassFolder.Summary> list = new ListView<>();
  private final ActionButton view = new ActionButton("class-past-view", this::view);

  PastClassList(InstructorClassController instructor, I18n i18n) {
    super(i18n.bind(ClassMsg.PAST));
    this.instructor = instructor;
    this.i18n = i18n;
    list.setId("class-past");
    list.accessibleTextProperty().bind(i18n.bind(ClassMsg.PAST));
    i18n.languageProperty()
        .subscribe(_ ->
            list.setCellFactory(
                TextFieldListCell.forListView(
                    Converters.of(past -> i18n.text(ClassFormatter.summary(past))))));
    Inputs.setOnOpen(list, this::view);
    getChildren().addAll(list, new HBox(view));
  }

  private void view() {
    ClassFolder.Summary chosen = list.getSelectionModel().getSelectedItem();
    if (chosen != null) {
      instructor.view(chosen.folder());
    }
  }

  /**
   * @param allowed false while this console is a trainee's
   */
  void show(boolean allowed) {
    if (!list.getItems().equals(instructor.pastClasses())) {
      int chosen = list.getSelectionModel().getSelectedIndex();
      list.getItems().setAll(instructor.pastClasses());
      list.getSelectionModel().select(Math.max(0, chosen));
    }
    double row = Math.ceil(ROW_EMS * view.button().getFont().getSize());
    list.setFixedCellSize(row);
    list.setPrefHeight(row * Math.min(MAX_VISIBLE, list.getItems().size()) + 4);
    Labels.setShown(this, allowed && !list.getItems().isEmpty());
    view.show(i18n, ClassMsg.PAST_VIEW, ClassMsg.PAST_VIEW_MEANS, !instructor.isBusy());
  }
}
