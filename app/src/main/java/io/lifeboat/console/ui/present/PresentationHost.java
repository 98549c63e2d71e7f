package io.lifeboat.console.ui.present;

import javafx.scene.layout.BorderPane;

/** What the presentation mode needs from its window. */
public interface PresentationHost {

  /** Hides or restores everything but the current page, and enters or leaves full screen. */
  void setPresenting(boolean on);

  /** Shows the page with this id. */
  void showPage(String id);

  /** The pane whose centre is the current page. Its four edges belong to the presentation. */
  BorderPane stage();
}
