package io.lifeboat.console.ui.shell.frame;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Themes;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/**
 * A panel that can be detached into a separate window, for a second screen. Its content is created
 * when it is first shown.
 */
final class DetachablePanel extends StackPane {
  private final Lazy<? extends Node> content;
  private final I18n i18n;
  private final Appearance appearance;
  private final MessageKey title;
  private final Consumer<Node> onDetach;
  private @Nullable Stage stage;

  DetachablePanel(
      Lazy<? extends Node> content,
      MessageKey title,
      I18n i18n,
      Appearance appearance,
      Consumer<Node> onDetach) {
    this.onDetach = onDetach;
    this.content = content;
    this.title = title;
    this.i18n = i18n;
    this.appearance = appearance;
    sceneProperty()
        .addListener((o, was, is) -> {
          if (is != null && getChildren().isEmpty()) {
            getChildren().add(content.get());
          }
        });
  }

  Node content() {
    return content.get();
  }

  /** Whether its content is in a scene, here or in its own window. */
  boolean isOnScreen() {
    return content.ifCreated().map(Node::getScene).isPresent();
  }

  /** Detaches or reattaches the panel. */
  void toggle() {
    if (stage == null) {
      detach();
    } else {
      attach();
    }
  }

  /** Brings its own window to the front; false when it has none. */
  boolean raise() {
    if (stage == null) {
      return false;
    }
    stage.toFront();
    return true;
  }

  private void detach() {
    Label away = Labels.line(i18n.bind(UiMsg.DETACHED), "empty-words");
    getChildren().setAll(away);
    BorderPane root = new BorderPane(content.get());
    root.getStyleClass().add("detached");
    Scene scene = new Scene(root, 900 * appearance.textScale(), 560 * appearance.textScale());
    WindowScene.prepare(scene);
    onDetach.accept(root);
    Themes.apply(scene, appearance.theme(), appearance.textScale());
    Stage window = new Stage();
    window.titleProperty().bind(i18n.bind(title));
    window.setScene(scene);
    window.setOnCloseRequest(e -> attach());
    stage = window;
    window.show();
    Screens.fit(window);
    // The first control may inject a fault, so a stray Enter must not reach it.
    root.requestFocus();
  }

  void attach() {
    Stage window = stage;
    if (window != null) {
      stage = null;
      window.getScene().setRoot(new StackPane());
      getChildren().setAll(content.get());
      window.close();
    }
  }

  /** Whether it has a separate window that is not minimised. */
  boolean hasVisibleWindow() {
    return stage != null && stage.isShowing() && !stage.isIconified();
  }

  /** Applies the current theme and text size to the detached window. */
  void restyle() {
    if (stage != null) {
      Themes.apply(stage.getScene(), appearance.theme(), appearance.textScale());
    }
  }
}
