package io.lifeboat.console.ui.stage;

import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.application.training.demo.TalkFigures;
import io.lifeboat.console.application.training.demo.TalkLesson;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The lessons of a demonstration that has run to its end. It stays until the speaker leaves. */
final class ClosingCard extends VBox {
  private static final PseudoClass CROWDED = PseudoClass.getPseudoClass("crowded");

  private final I18n i18n;
  private List<Object> drawn = List.of();

  ClosingCard(I18n i18n) {
    this.i18n = i18n;
    setId("closing-card");
    new TextFit(62, 32).apply(this, widthProperty());
    setVisible(false);
  }

  void show(Talk talk) {
    TalkFigures figures = talk.figures();
    List<Object> wanted = List.of(figures, i18n.language());
    if (wanted.equals(drawn)) {
      return;
    }
    drawn = wanted;
    Demo demo = talk.demo();
    HBox columns = Boxes.row("closing-lessons");
    for (TalkLesson lesson : TalkLesson.allOf(demo, figures)) {
      columns.getChildren().add(createColumn(lesson, columns.getChildren().size() + 1));
    }
    columns.pseudoClassStateChanged(CROWDED, columns.getChildren().size() > 3);
    Label writes = Labels.withId(Labels.wrapping(), "closing-writes");
    writes.setText(figures.written() == 0 ? "" : i18n.text(describeLosses(figures)));
    Labels.setTroubled(writes, figures.lost() > 0);
    Text measured = Text.of(PresentMsg.CLOSING_MEASURED, figures.written(), figures.clusters());
    String line =
        i18n.text(
            demo.mode() == Demo.Mode.BOOTH ? PresentMsg.CLOSING_AUTO : PresentMsg.CLOSING_LINE,
            measured);
    getChildren()
        .setAll(
            Labels.withId(Labels.of(demo.title().in(i18n.language())), "closing-title"),
            columns,
            writes,
            Labels.withId(Labels.of(line, "muted"), "closing-line"));
  }

  private VBox createColumn(TalkLesson lesson, int number) {
    VBox column = Boxes.stretched(Boxes.column("closing-lesson"));
    if (lesson.title() != null) {
      column.getChildren().add(Labels.of(lesson.title().in(i18n.language()), "closing-chapter"));
    }
    if (lesson.figure() != null) {
      StageFigure figure = new StageFigure("closing-figure-" + number, i18n);
      figure.show(lesson.before(), lesson.figure());
      column.getChildren().add(figure);
    }
    if (lesson.rule() != null) {
      Label rule = Labels.of(lesson.rule().in(i18n.language()), "closing-rule");
      column.getChildren().add(Labels.withId(rule, "closing-rule-" + number));
    }
    return column;
  }

  /** A loss on one cluster is shown, whatever is known of the others. */
  private static Text describeLosses(TalkFigures figures) {
    if (figures.lost() > 0) {
      return Text.of(PresentMsg.CLOSING_LOST, figures.lost());
    }
    return Text.of(figures.isChecked() ? PresentMsg.CLOSING_KEPT : PresentMsg.CLOSING_UNCHECKED);
  }
}
