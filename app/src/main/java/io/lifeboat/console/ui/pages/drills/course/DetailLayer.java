package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Objects;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Shows one detail above the catalogue, which takes no input until the detail is closed. */
final class DetailLayer extends Pane {
  /** Leaves room for the scroll pane's border and for rounding. */
  private static final double SCROLL_FRAME = 4;

  private final I18n i18n;
  private final Node behind;
  private final Label title = Labels.wrapping("page-title");
  private final ScrollPane scroll = LiveScrollPane.vertical(new VBox());
  private final Button close;
  private final HBox head;
  private final VBox box;
  private @Nullable Detail shown;
  private String openerId = "";

  private record Detail(Text title, Supplier<Node> content, String focusId) {}

  DetailLayer(I18n i18n, Node behind) {
    this.i18n = i18n;
    this.behind = behind;
    setId("course-layer");
    getStyleClass().add("overlay");
    title.setId("course-detail-title");
    close = Buttons.close("course-detail-close", i18n, this::close);
    scroll.setFocusTraversable(true);
    head = Boxes.row("course-detail-head", Boxes.stretched(title), close);
    head.setMinHeight(USE_PREF_SIZE);
    box = Boxes.column("course-detail", head, scroll);
    VBox.setVgrow(scroll, Priority.ALWAYS);
    box.setId("course-detail");
    getChildren().add(box);
    setMinSize(0, 0);
    setVisible(false);
    setOnMouseClicked(e -> {
      if (equals(e.getTarget())) {
        close();
      }
    });
    addEventFilter(
        KeyEvent.KEY_PRESSED,
        e -> {
          if (e.getCode() == KeyCode.ESCAPE) {
            e.consume();
            close();
          }
        });
  }

  /**
   * @param content called again whenever the results or the language change
   * @param focusId the control that takes the focus
   * @param opener the control that gets the focus back
   */
  void open(Text heading, Supplier<Node> content, String focusId, String opener) {
    shown = new Detail(heading, content, focusId);
    openerId = opener;
    setVisible(true);
    refresh();
    scroll.setVvalue(0);
    behind.setDisable(true);
  }

  void refresh() {
    Detail detail = shown;
    if (detail == null) {
      return;
    }
    title.setText(i18n.text(detail.title()));
    Node content = detail.content().get();
    if (!content.equals(scroll.getContent())) {
      scroll.setContent(content);
      // The content enters the scene when the scroll pane gets its skin.
      applyCss();
      Node first = content.lookup("#" + detail.focusId());
      (first == null || first.isDisabled() ? close : first).requestFocus();
    }
  }

  /** Fits the box to its text. A scroll pane would measure that without wrapping it. */
  @Override
  protected void layoutChildren() {
    double width =
        Math.min(box.maxWidth(-1), getWidth() - snappedLeftInset() - snappedRightInset());
    double inner = width - box.snappedLeftInset() - box.snappedRightInset() - SCROLL_FRAME;
    double wanted =
        box.snappedTopInset()
            + head.prefHeight(inner)
            + scroll.getContent().prefHeight(inner)
            + SCROLL_FRAME
            + box.snappedBottomInset();
    box.resizeRelocate(
        snapPositionX((getWidth() - width) / 2),
        snappedTopInset(),
        snapSizeX(width),
        snapSizeY(Math.min(wanted, getHeight() - snappedTopInset() - snappedBottomInset())));
  }

  void close() {
    if (shown == null) {
      return;
    }
    shown = null;
    behind.setDisable(false);
    // The opener is found by its id, because new results replace the rows.
    Objects.requireNonNullElse(behind.lookup("#" + openerId), behind).requestFocus();
    setVisible(false);
    scroll.setContent(new VBox());
  }
}
