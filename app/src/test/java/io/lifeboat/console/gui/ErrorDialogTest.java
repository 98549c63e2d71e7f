package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.shell.StageDialogs;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javafx.scene.control.Button;
import javafx.scene.control.DialogPane;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

@Tag("integration")
class ErrorDialogTest {
  @Test
  void buttonUsesConsoleLanguageAndClosesDialog() throws Exception {
    FxToolkit.registerPrimaryStage();
    CompletableFuture<Boolean> closed = new CompletableFuture<>();
    String label =
        WaitForAsyncUtils.asyncFx(
                () -> {
                  StageDialogs dialogs = new StageDialogs();
                  dialogs.setOwner(() -> null, new I18n(Language.CHINESE));
                  dialogs.showError("LB-001", "headline", "detail", () -> closed.complete(true));
                  DialogPane pane =
                      (DialogPane) Window.getWindows().getLast().getScene().lookup("#error-dialog");
                  Button button = (Button) pane.lookupButton(pane.getButtonTypes().getFirst());
                  button.fire();
                  return button.getText();
                })
            .get(1, TimeUnit.MINUTES);
    assertThat(label).isEqualTo("关闭");
    assertThat(closed).isCompleted();
  }
}
