package io.lifeboat.console.bootstrap;

import io.lifeboat.console.ui.kit.gallery.ControlGallery;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.StyleSheetReloader;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.kit.theme.Themes;
import java.util.concurrent.CountDownLatch;
import javafx.scene.Scene;
import javafx.scene.control.ChoiceBox;
import javafx.scene.layout.BorderPane;
import javafx.stage.Stage;

/** The gallery of controls in a window, without a cluster: {@code ./lifeboat gallery}. */
public final class GalleryApplication {
  public static final String NAME = "gallery";

  private final CountDownLatch ended = new CountDownLatch(1);

  /**
   * Opens the window and returns when it has been closed.
   *
   * @return the exit code
   */
  public int run() {
    try {
      ToolkitLifecycle.startup(this::open);
      ended.await();
      return ConsoleApplication.ENDED;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return ConsoleApplication.NOT_STARTED;
  }

  private void open() {
    Fonts.load();
    Stage stage = new Stage();
    stage.setTitle(NAME);
    stage.setScene(scene());
    stage.setOnHidden(e -> {
      ToolkitLifecycle.exit();
      ended.countDown();
    });
    stage.show();
  }

  static Scene scene() {
    ChoiceBox<Theme> themes = new ChoiceBox<>();
    themes.setId("gallery-theme");
    themes.getItems().setAll(Theme.values());
    BorderPane root = new BorderPane(new ControlGallery());
    root.setTop(themes);
    Scene scene = new Scene(root, 1000, 900);
    Runnable apply = () -> Themes.apply(scene, themes.getValue(), 1);
    themes.setOnAction(e -> apply.run());
    themes.setValue(Theme.LIGHT);
    StyleSheetReloader.onChange(apply);
    return scene;
  }
}
