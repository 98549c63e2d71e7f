package io.lifeboat.console.ui.kit.keys;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.control.Keystrokes;
import io.lifeboat.console.ui.kit.display.Display;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.TreeView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import org.fxmisc.richtext.GenericStyledArea;
import org.jspecify.annotations.Nullable;

/**
 * Routes key presses according to the focus.
 *
 * @param enter receives Enter before the focused control and returns whether it consumed the key
 * @param commandRunner runs a window command
 * @param fault receives a single-key action on the selected node
 * @param onBack goes back a step
 * @param stageKeys receives keys first and returns whether it consumed them
 */
public record WindowKeyHandler(
    Display display,
    BooleanSupplier isPaletteOpen,
    BooleanSupplier isHelpOpen,
    Predicate<Node> enter,
    Consumer<ShellCommand> commandRunner,
    Consumer<Command> fault,
    Runnable onBack,
    Predicate<KeyEvent> stageKeys) {

  /** The scene's property for the node that was clicked last. */
  private static final String CLICKED = "clicked-last";

  /** Listens to the window's root, or to what the console shows in a separate window. */
  public void listenTo(Node root) {
    root.addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    root.addEventFilter(KeyEvent.KEY_TYPED, this::onKeyTyped);
    root.addEventFilter(KeyEvent.KEY_RELEASED, this::onKeyReleased);
    root.addEventHandler(KeyEvent.KEY_PRESSED, this::pauseOnSpace);
    root.addEventFilter(
        MouseEvent.MOUSE_RELEASED,
        e -> root.getScene().getProperties().put(CLICKED, e.getTarget()));
  }

  /**
   * Whether a click gave this control the focus. Space then pauses, and does not press it again.
   */
  private static boolean hasFocusFromClick(@Nullable Node focused) {
    return focused != null
        && !focused.isFocusVisible()
        && focused.getScene().getProperties().get(CLICKED) instanceof Node clicked
        && Stream.iterate(clicked, Objects::nonNull, Node::getParent).anyMatch(focused::equals);
  }

  private static Scene sceneOf(KeyEvent e) {
    return ((Node) e.getSource()).getScene();
  }

  private void onKeyPressed(KeyEvent e) {
    Scene scene = sceneOf(e);
    if (isPaletteOpen.getAsBoolean()) {
      return;
    }
    for (ShellCommand command : ShellCommand.values()) {
      if (command.matches(e)) {
        commandRunner.accept(command);
        e.consume();
        return;
      }
    }
    if (Keystrokes.isShortcut(e) && handleTextSizeKey(e)) {
      e.consume();
    } else if (isHelpOpen.getAsBoolean()) {
      // The help needs the arrows and Tab, also on the stage.
      if (e.getCode() == KeyCode.ESCAPE) {
        onBack.run();
        e.consume();
      }
    } else if (e.getCode() == KeyCode.ENTER
        && !isTyping(scene)
        && enter.test(scene.getFocusOwner())) {
      e.consume();
    } else if (!isTyping(scene) && stageKeys.test(e)) {
      e.consume();
    } else if (e.getCode() == KeyCode.ESCAPE) {
      onBack.run();
    } else if (swallowsSpace(scene.getFocusOwner()) || hasFocusFromClick(scene.getFocusOwner())) {
      pauseOnSpace(e);
    }
  }

  /** Space goes to the focused control first, and pauses if that has no use for it. */
  private void pauseOnSpace(KeyEvent e) {
    Node focused = sceneOf(e).getFocusOwner();
    if (e.getCode() == KeyCode.SPACE
        && !isPaletteOpen.getAsBoolean()
        && !isHelpOpen.getAsBoolean()
        && !isTyping(sceneOf(e))
        && (!isPressedBySpace(focused) || hasFocusFromClick(focused))) {
      commandRunner.accept(ShellCommand.PAUSE);
      e.consume();
    }
  }

  private boolean handleTextSizeKey(KeyEvent e) {
    switch (Keystrokes.normalisedCode(e)) {
      case PLUS -> commandRunner.accept(ShellCommand.LARGER);
      case MINUS -> commandRunner.accept(ShellCommand.SMALLER);
      case DIGIT0, NUMPAD0 -> commandRunner.accept(ShellCommand.NORMAL_SIZE);
      default -> {
        return false;
      }
    }
    return true;
  }

  private void onKeyReleased(KeyEvent e) {
    Node focused = sceneOf(e).getFocusOwner();
    if (stageKeys.test(e)
        || (e.getCode() == KeyCode.SPACE
            && !isHelpOpen.getAsBoolean()
            && isPressedBySpace(focused)
            && hasFocusFromClick(focused))) {
      e.consume();
    }
  }

  private void onKeyTyped(KeyEvent e) {
    if (isPaletteOpen.getAsBoolean() || isTyping(sceneOf(e)) || !Keystrokes.isSingleKey(e)) {
      return;
    }
    String character = e.getCharacter();
    if (character.equals(" ")) {
      return;
    }
    if (stageKeys.test(e)) {
      e.consume();
      return;
    }
    ConsoleState state = display.latest();
    Optional<NodeId> node = KeyMap.node(character, state);
    Optional<ShellCommand> command = KeyMap.command(character);
    Optional<Command> wanted =
        KeyMap.fault(character, state, display.selected(), display.faultDurationMsProperty().get());
    if (node.isPresent()) {
      display.pick(node.get());
    } else if (command.isPresent()) {
      commandRunner.accept(command.get());
    } else if (wanted.isPresent()) {
      fault.accept(wanted.get());
    } else {
      return;
    }
    e.consume();
  }

  /** Whether a text field has the focus. */
  public static boolean isTyping(Scene scene) {
    return scene.getFocusOwner() instanceof TextInputControl
        || scene.getFocusOwner() instanceof GenericStyledArea<?, ?, ?>;
  }

  /** These take the focus at any click, and consume Space for what other keys do as well. */
  private static boolean swallowsSpace(Node focused) {
    return focused instanceof ScrollPane
        || focused instanceof ListView<?>
        || focused instanceof TableView<?>
        || focused instanceof TreeView<?>;
  }

  /** These act when the key is released, so they need not consume its press. */
  private static boolean isPressedBySpace(Node focused) {
    return focused instanceof ButtonBase
        || focused instanceof ChoiceBox<?>
        || focused instanceof org.controlsfx.control.ToggleSwitch;
  }
}
