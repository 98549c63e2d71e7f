package io.lifeboat.console.ui.control;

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

  @Override
  protected Skin<?> createDefaultSkin() {
    ScrollPaneSkin skin = new ScrollPaneSkin(this);
    getChildrenUnmodifiable().forEach(part -> part.setCache(false));
    return skin;
  }
}
