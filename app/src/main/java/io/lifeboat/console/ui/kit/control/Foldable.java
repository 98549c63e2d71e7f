package io.lifeboat.console.ui.kit.control;

import java.util.List;
import javafx.scene.Node;

/** A view with parts that are hidden until they are opened. The palette searches these, too. */
public interface Foldable {

  /**
   * One part.
   *
   * @param name the label of its tab, or empty
   * @param open puts it on the screen
   */
  record Part(String name, Node view, Runnable open) {}

  /** Creates and draws all parts, and opens none. */
  List<Part> parts();
}
