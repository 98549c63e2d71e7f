package io.lifeboat.console.ui.kit.panel;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.control.Lazy;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/**
 * A page, or a tab of the dock or the side. Its view is created when it is first shown.
 *
 * @param id its name in preferences and demonstrations
 * @param help what F1 says about it, or null
 */
public record Panel(
    String id,
    MessageKey name,
    @Nullable MessageKey help,
    Lazy<? extends Node> view,
    Painter painter) {

  /** Draws a state; called ten times a second at most, with the time of the frame. */
  @FunctionalInterface
  public interface Painter {
    void show(ConsoleState state, long nowNanos);
  }

  public static <T extends Node> Panel of(
      String id, MessageKey name, Supplier<T> create, BiConsumer<T, ConsoleState> paint) {
    Lazy<T> view = new Lazy<>(create);
    return new Panel(id, name, null, view, (state, _) -> paint.accept(view.get(), state));
  }

  /** A panel whose view keeps itself up to date. */
  public static Panel of(String id, MessageKey name, Supplier<? extends Node> create) {
    return new Panel(id, name, null, new Lazy<>(create), (_, _) -> {});
  }

  public Panel withHelp(MessageKey text) {
    return new Panel(id, name, text, view, painter);
  }
}
