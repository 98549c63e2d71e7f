package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.ClassRow;
import io.lifeboat.console.application.classroom.JoinLine;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The line of a class for the projector, as large as the page allows, and who has joined. */
final class JoinBoard extends VBox {
  private final I18n i18n;
  private final Label line = Labels.plain("class-line");
  private final Label names = Labels.plain("class-names");

  JoinBoard(I18n i18n) {
    this.i18n = i18n;
    setId("class-board");
    line.setId("class-line");
    names.setId("class-names");
    names.setWrapText(true);
    Pane enlarged =
        new Pane(line) {
          @Override
          protected void layoutChildren() {
            line.autosize();
            double scale =
                Math.min(
                    getWidth() / Math.max(1, line.getWidth()),
                    getHeight() / Math.max(1, line.getHeight()));
            line.setScaleX(scale);
            line.setScaleY(scale);
            line.relocate((getWidth() - line.getWidth()) / 2, (getHeight() - line.getHeight()) / 2);
          }
        };
    enlarged.setMinSize(0, 80);
    enlarged.setPrefSize(0, 80);
    VBox.setVgrow(enlarged, Priority.ALWAYS);
    getChildren()
        .addAll(enlarged, Labels.bound(i18n.bind(ClassMsg.BOARD_HINT), "class-hint"), names);
  }

  /** The address and the codes are about equally long, and only the first row ever changes. */
  void show(JoinLine joinLine, List<ClassRow> rows) {
    line.setText(joinLine.command().replaceFirst("/", "\n/"));
    List<String> present = rows.stream().filter(ClassRow::connected).map(ClassRow::name).toList();
    names.setText(present.isEmpty() ? i18n.text(ClassMsg.EMPTY) : String.join("  ·  ", present));
  }
}
