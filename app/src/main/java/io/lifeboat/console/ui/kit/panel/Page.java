package io.lifeboat.console.ui.kit.panel;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.control.TabbedPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;

/** A panel that the rail leads to. */
public final class Page {
  private final Panel panel;
  private final Ikon icon;
  private final List<Shortcut> shortcuts = new ArrayList<>();
  private Predicate<ConsoleState> isInUse = _ -> true;
  private ToLongFunction<ConsoleState> badge = _ -> 0;
  private @Nullable TabbedPage tabs;
  private boolean hasSideAndDock;

  /** An entry of the palette that opens the page and then runs an action in it. */
  public record Shortcut(MessageKey name, Runnable action) {}

  public Page(Panel panel, Ikon icon) {
    this.panel = panel;
    this.icon = icon;
  }

  /** Keeps the page out of the rail until it has been opened. The palette still finds it. */
  public Page onlyOnceOpened() {
    return onlyWhile(_ -> false);
  }

  /** Like {@link #onlyOnceOpened}, but the rail also lists the page while this holds. */
  public Page onlyWhile(Predicate<ConsoleState> condition) {
    isInUse = condition;
    return this;
  }

  /** Shows a count in the rail while it is not zero. */
  public Page withBadge(ToLongFunction<ConsoleState> count) {
    badge = count;
    return this;
  }

  /** Lets the window open these tabs by name, and remember the open one. */
  public Page withTabs(TabbedPage content) {
    tabs = content;
    return this;
  }

  /** Starts with the side and the dock, which other pages show only on request. */
  public Page withSideAndDock() {
    hasSideAndDock = true;
    return this;
  }

  public Page withShortcut(MessageKey name, Runnable action) {
    shortcuts.add(new Shortcut(name, action));
    return this;
  }

  public String id() {
    return panel.id();
  }

  public Panel panel() {
    return panel;
  }

  public Ikon icon() {
    return icon;
  }

  public boolean isInUse(ConsoleState state) {
    return isInUse.test(state);
  }

  public long badge(ConsoleState state) {
    return badge.applyAsLong(state);
  }

  public Optional<TabbedPage> tabs() {
    return Optional.ofNullable(tabs);
  }

  public boolean hasSideAndDock() {
    return hasSideAndDock;
  }

  public List<Shortcut> shortcuts() {
    return List.copyOf(shortcuts);
  }
}
