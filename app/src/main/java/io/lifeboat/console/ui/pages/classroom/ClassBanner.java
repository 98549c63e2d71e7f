package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.TraineeClassController;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/** The instructor's message, or the loss of the connection, above every page of a trainee. */
public final class ClassBanner extends HBox {
  private final TraineeClassController attending;
  private final I18n i18n;
  private final Label words = Labels.wrapping("drill-state");
  private final ActionButton dismiss;

  public ClassBanner(TraineeClassController attending, I18n i18n) {
    this.attending = attending;
    this.i18n = i18n;
    setId("class-banner");
    words.setId("class-banner-words");
    Boxes.stretched(words);
    dismiss = new ActionButton("class-dismiss", attending::dismissBanner);
    dismiss.setMinWidth(USE_PREF_SIZE);
    getChildren().addAll(words, dismiss);
    show();
  }

  /** Empty while the banner is hidden. */
  public ObservableValue<String> text() {
    return words.textProperty();
  }

  public void show() {
    Text text = attending.banner();
    Labels.setShown(this, text != null);
    words.setText(text == null ? "" : i18n.text(text));
    if (text != null) {
      dismiss.show(i18n, ClassMsg.DISMISS, ClassMsg.DISMISS_MEANS, true);
    }
  }
}
