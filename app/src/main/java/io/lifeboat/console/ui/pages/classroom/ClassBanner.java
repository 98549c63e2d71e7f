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
  private final TraineeClassController trainee;
  private final I18n i18n;
  private final Label label = Labels.wrapping("drill-state");
  private final ActionButton dismiss;

  public ClassBanner(TraineeClassController trainee, I18n i18n) {
    this.trainee = trainee;
    this.i18n = i18n;
    setId("class-banner");
    label.setId("class-banner-words");
    Boxes.stretched(label);
    dismiss = new ActionButton("class-dismiss", trainee::dismissBanner);
    dismiss.setMinWidth(USE_PREF_SIZE);
    getChildren().addAll(label, dismiss);
    show();
  }

  /** Empty while the banner is hidden. */
  public ObservableValue<String> text() {
    return label.textProperty();
  }

  public void show() {
    Text text = trainee.banner();
    Labels.setShown(this, text != null);
    label.setText(text == null ? "" : i18n.text(text));
    if (text != null) {
      dismiss.show(i18n, ClassMsg.DISMISS, ClassMsg.DISMISS_MEANS, true);
    }
  }
}
