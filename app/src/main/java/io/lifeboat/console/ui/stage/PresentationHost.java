package io.lifeboat.console.ui.stage;

import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import org.jspecify.annotations.Nullable;

/** What the presentation mode needs from its window. */
public interface PresentationHost {

  /** Hides or restores everything but the picture, and enters or leaves full screen. */
  void setPresenting(boolean on);

  /** Shows a picture in place of the ring, or the ring if it is null. */
  void showPicture(@Nullable Node picture);

  /** The pane whose centre is the picture. Its four edges belong to the presentation. */
  BorderPane stage();
}
