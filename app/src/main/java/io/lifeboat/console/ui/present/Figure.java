package io.lifeboat.console.ui.present;

import io.lifeboat.console.application.state.headline.WriteCount;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.control.DurationFormatter;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.i18n.PresentMsg;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** A large value with a caption below it. */
final class Figure extends VBox {
  private static final PseudoClass BAD = PseudoClass.getPseudoClass("bad");
  private static final String NONE = "–";

  private final I18n i18n;
  private final Label value = new Label();
  private final Label caption = new Label();

  Figure(String id, I18n i18n) {
    this.i18n = i18n;
    getStyleClass().add("stage-figure");
    value.setId(id);
    value.getStyleClass().add("stage-value");
    caption.getStyleClass().add("muted");
    getChildren().addAll(value, caption);
  }

  void showTime(@Nullable Long micros, MessageKey name) {
    show(micros == null ? NONE : DurationFormatter.of(micros, i18n), Text.of(name));
  }

  void showCount(long count, Text name) {
    show(i18n.number((double) count, 0), name);
  }

  void showWritten(@Nullable WriteCount writes) {
    show(
        writes == null ? NONE : i18n.number((double) writes.written(), 0),
        Text.of(PresentMsg.FIGURE_WRITTEN));
  }

  void showLost(@Nullable WriteCount writes) {
    Long lost = writes == null ? null : writes.lost();
    if (lost == null) {
      show("?", Text.of(PresentMsg.FIGURE_LOST_NOT_KNOWN));
    } else {
      showCount(lost, Text.of(PresentMsg.FIGURE_LOST));
    }
    value.pseudoClassStateChanged(BAD, lost != null && lost > 0);
  }

  private void show(String text, Text name) {
    value.setText(text);
    caption.setText(i18n.text(name));
  }
}
