package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;

/** Shows a few rows, and the others on request. */
final class FoldedList extends VBox {
  private static final int ROWS = 4;

  private final I18n i18n;
  private final List<Supplier<Node>> rows;
  private final int first;
  private final VBox shown = Boxes.column("course-rows");
  private final Button more;

  /**
   * @param row creates a row when it comes into sight, because a history can be long
   * @param important the index of a row that stays in sight
   * @param unfolded lists that share it unfold together
   */
  <T> FoldedList(
      String id,
      I18n i18n,
      List<T> items,
      Function<T, Node> row,
      int important,
      BooleanProperty unfolded) {
    this.i18n = i18n;
    rows = items.stream().<Supplier<Node>>map(item -> new Lazy<>(() -> row.apply(item))).toList();
    first = Math.max(0, important + 1 - ROWS);
    more =
        Buttons.of(id + "-more", () -> unfolded.set(!unfolded.get()), "course-row", "course-more");
    // The button would take the room of a single hidden row.
    Labels.setShown(more, rows.size() > ROWS + 1);
    getChildren().addAll(shown, more);
    show(unfolded.get());
    // The property outlives this list, and must not keep it alive once it has left the window.
    unfolded.when(sceneProperty().map(_ -> true).orElse(false)).subscribe(this::show);
  }

  private void show(boolean isUnfolded) {
    List<Supplier<Node>> wanted =
        isUnfolded || !more.isVisible() ? rows : rows.subList(first, first + ROWS);
    shown.getChildren().setAll(wanted.stream().map(Supplier::get).toList());
    more.setText(
        i18n.text(
            isUnfolded ? Text.of(CourseMsg.FEWER) : Text.of(CourseMsg.MORE, rows.size() - ROWS)));
  }
}
