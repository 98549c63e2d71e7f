package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The checklist of a drill. Each state has its own shape. */
final class ChecklistView extends VBox {
  private final I18n i18n;
  private final List<Row> rows;

  ChecklistView(String id, Node heading, I18n i18n) {
    this.i18n = i18n;
    setId(id);
    getStyleClass().add("checklist");
    rows = Stream.of(Checklist.Kind.values()).map(kind -> new Row(id, kind)).toList();
    getChildren().add(heading);
    getChildren().addAll(rows);
  }

  /**
   * Updates the rows.
   *
   * @param hasDetail the states whose detail is shown; the others have it in a tooltip
   */
  void show(Checklist list, Predicate<Checklist.State> hasDetail) {
    for (Row row : rows) {
      Optional<Checklist.Item> item = list.item(row.kind);
      Labels.setShown(row, item.isPresent());
      item.ifPresent(shown -> row.show(shown, hasDetail.test(shown.state()), i18n));
    }
  }

  /** Leaves only the heading. */
  void fold() {
    rows.forEach(row -> Labels.setShown(row, false));
  }

  private static final class Row extends HBox {
    private final Checklist.Kind kind;
    private final Label title = Labels.wrapping("checklist-title");
    private final Label detail = Labels.wrapping("checklist-detail");
    private final Tooltip whole = Tooltips.wrapping();

    Row(String list, Checklist.Kind kind) {
      this.kind = kind;
      setId(list + "-" + EnumNames.kebabCase(kind));
      getStyleClass().add("checklist-item");
      setAccessibleRole(AccessibleRole.TEXT);
      accessibleTextProperty().bind(whole.textProperty());
      Tooltip.install(this, whole);
      StackPane mark = new StackPane(Boxes.styled(new Region(), "checklist-sign"));
      getChildren()
          .addAll(Boxes.styled(mark, "checklist-mark"), Boxes.stretched(new VBox(title, detail)));
    }

    void show(Checklist.Item item, boolean hasDetail, I18n i18n) {
      title.setText(i18n.text(item.title()));
      Labels.showOrHide(detail, i18n, hasDetail ? item.detail() : null);
      whole.setText(i18n.text(item.describe()));
      for (Checklist.State state : Checklist.State.values()) {
        pseudoClassStateChanged(
            PseudoClass.getPseudoClass(EnumNames.kebabCase(state)), state == item.state());
      }
    }
  }
}
