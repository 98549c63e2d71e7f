package io.lifeboat.console.ui.kit.keys;

import java.util.Objects;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.input.KeyEvent;

/** Gives keys to a part of a window, wherever the focus is. */
public final class KeyForwarding {
  private KeyForwarding() {}

  /** Sends a key to the focused node of this part, unless it is on its way there already. */
  public static void send(KeyEvent key, Node part) {
    if (key.getTarget() instanceof Node aimed && contains(part, aimed)) {
      return;
    }
    key.consume();
    Node target = focusedIn(part);
    Event.fireEvent(target, key.copyFor(target, target));
  }

  /** The node of this part that has its scene's focus, or else the part itself. */
  public static Node focusedIn(Node part) {
    Node focused = part.getScene() == null ? null : part.getScene().getFocusOwner();
    return focused != null && contains(part, focused) ? focused : part;
  }

  private static boolean contains(Node part, Node node) {
    return Stream.iterate(node, Objects::nonNull, Node::getParent).anyMatch(part::equals);
  }
}
