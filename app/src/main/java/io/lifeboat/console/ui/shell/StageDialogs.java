package io.lifeboat.console.ui.shell;

import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.function.Supplier;
import javafx.scene.control.Alert;
import javafx.scene.control.Alert.AlertType;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ButtonType;
import javafx.scene.layout.Region;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Non-blocking JavaFX dialogs. */
public final class StageDialogs implements Dialogs {
  private Supplier<@Nullable Window> owners = () -> null;
  private @Nullable I18n i18n;

  /** Dialogs open over this window and take its theme, if there is one, and speak this language. */
  public void setOwner(Supplier<@Nullable Window> window, I18n words) {
    owners = window;
    i18n = words;
  }

  @Override
  public void showError(String code, String headline, String detail, Runnable afterwards) {
    // The standard button follows the system's language.
    ButtonType close =
        i18n == null
            ? ButtonType.CLOSE
            : new ButtonType(i18n.text(UiMsg.CLOSE), ButtonData.CANCEL_CLOSE);
    Alert alert = new Alert(AlertType.ERROR, detail, close);
    alert.setTitle("Lifeboat");
    alert.setHeaderText(headline + " (" + code + ")");
    alert.getDialogPane().setMinHeight(Region.USE_PREF_SIZE);
    alert.getDialogPane().setId("error-dialog");
    Window owner = owners.get();
    if (owner != null && owner.getScene() != null) {
      alert.initOwner(owner);
      alert.getDialogPane().getStylesheets().setAll(owner.getScene().getStylesheets());
    }
    alert.setOnHidden(e -> afterwards.run());
    alert.show();
  }
}
