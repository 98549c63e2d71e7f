package io.lifeboat.console.ui.shell.frame;

import io.lifeboat.console.ui.kit.keys.KeyForwarding;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * Holds the overlays and routes the messages that are meant for the user and not for an audience.
 * They appear in the console's window, or in the speaker's view while that is open.
 */
public final class OverlayLayer {
  private final StackPane inConsole = new StackPane();
  private final StackPane inView = new StackPane();
  private final List<Node> overlays;
  private final MessageLine consoleLine;
  private final ObjectProperty<@Nullable Consumer<String>> viewLine = new SimpleObjectProperty<>();

  /** Takes overlays from bottom to top. Each is open while it is visible. */
  public OverlayLayer(MessageLine consoleLine, List<Node> overlays) {
    this.consoleLine = consoleLine;
    this.overlays = List.copyOf(overlays);
    for (StackPane pane : List.of(inConsole, inView)) {
      pane.setPickOnBounds(false);
      pane.setMinSize(0, 0);
    }
    inConsole.getChildren().setAll(overlays);
    overlays.forEach(overlay -> overlay.visibleProperty().subscribe((_, is) -> raiseWindow(is)));
  }

  /** The key that opens an overlay may have been pressed in another window. */
  private void raiseWindow(boolean hasOpened) {
    if (hasOpened && window() instanceof Stage window) {
      window.setIconified(false);
      window.requestFocus();
    }
  }

  /** The pane for the console's window. */
  public Node inConsole() {
    return inConsole;
  }

  /** The pane for the speaker's view. */
  public Node inView() {
    return inView;
  }

  public BooleanExpression isInView() {
    return viewLine.isNotNull();
  }

  public boolean isAnyOpen() {
    return overlays.stream().anyMatch(Node::isVisible);
  }

  /** The window over which dialogs open; null while the console is in none. */
  public @Nullable Window window() {
    Scene scene = pane().getScene();
    return scene == null ? null : scene.getWindow();
  }

  private StackPane pane() {
    return viewLine.get() == null ? inConsole : inView;
  }

  /** Moves the overlays, also open ones, and all further messages to the speaker's view. */
  public void moveToView(Consumer<String> showMessage) {
    move(showMessage);
  }

  public void moveToConsole() {
    move(null);
  }

  private void move(@Nullable Consumer<String> line) {
    StackPane from = pane();
    Node focused = KeyForwarding.focusedIn(from);
    viewLine.set(line);
    if (!from.equals(pane())) {
      pane().getChildren().setAll(overlays);
      if (!focused.equals(from)) {
        focused.requestFocus();
      }
    }
  }

  public void showMessage(String text) {
    Consumer<String> line = viewLine.get();
    if (line == null) {
      consoleLine.showMessage(text);
    } else {
      line.accept(text);
    }
  }
}
