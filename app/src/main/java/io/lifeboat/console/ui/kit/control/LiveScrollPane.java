package io.lifeboat.console.ui.kit.control;

import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Skin;
import javafx.scene.control.skin.ScrollPaneSkin;

/**
 * A scroll pane for live content. The standard one caches its viewport and repaints all of it on
 * every change.
 */
public final class LiveScrollPane extends ScrollPane {

  public LiveScrollPane() {}

  public LiveScrollPane(Node content) {
    super(content);
  }

  /** Fits its content to its width, and scrolls only up and down. */
  public static ScrollPane vertical(Node content, String... styles) {
    ScrollPane scroll = fitted(content, styles);
    scroll.setHbarPolicy(ScrollBarPolicy.NEVER);
    return scroll;
  }

  /** Fits its content to its width, and scrolls sideways if the content cannot be that narrow. */
  public static ScrollPane fitted(Node content, String... styles) {
    ScrollPane scroll = new LiveScrollPane(content);
    scroll.setFitToWidth(true);
    scroll.getStyleClass().addAll(styles);
    return scroll;
  }

  @Override
  protected Skin<?> createDefaultSkin() {
    ScrollPaneSkin skin = new ScrollPaneSkin(this);
    getChildrenUnmodifiable().forEach(part -> part.setCache(false));
    return skin;
  }
}
