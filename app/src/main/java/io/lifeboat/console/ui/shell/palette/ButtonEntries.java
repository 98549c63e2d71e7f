package io.lifeboat.console.ui.shell.palette;

import io.lifeboat.console.ui.kit.control.Foldable;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Control;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import org.controlsfx.control.SegmentedButton;
import org.controlsfx.control.ToggleSwitch;
import org.jspecify.annotations.Nullable;

/**
 * Reads the buttons from the views themselves, so that a new button needs no entry. An entry opens
 * the button's page and presses it.
 */
public final class ButtonEntries {
  private final List<PaletteEntry> commands;
  private final I18n i18n;
  private final Set<Node> seen = new HashSet<>();
  private final List<PaletteEntry> found = new ArrayList<>();

  private ButtonEntries(List<PaletteEntry> commands, I18n i18n) {
    this.commands = commands;
    this.i18n = i18n;
  }

  /**
   * The buttons of these parts, except those that repeat a command.
   *
   * @param parts a view that lies in several of them belongs to the first
   */
  static List<PaletteEntry> of(List<Foldable.Part> parts, List<PaletteEntry> commands, I18n i18n) {
    ButtonEntries buttons = new ButtonEntries(commands, i18n);
    parts.forEach(part -> buttons.enter(part, List.of()));
    return buttons.found;
  }

  /** The text of a button, or the name of its icon. Empty for all other nodes. */
  public static String labelOf(Node node) {
    if (!(node instanceof ButtonBase || node instanceof ToggleSwitch)) {
      return "";
    }
    String text = orEmpty(((Labeled) node).getText());
    return text.codePoints().anyMatch(Character::isLetterOrDigit)
        ? text
        : orEmpty(node.getAccessibleText());
  }

  private static String orEmpty(@Nullable String text) {
    return Objects.requireNonNullElse(text, "").strip();
  }

  private void enter(Foldable.Part part, List<Foldable.Part> path) {
    visit(part.view(), Stream.concat(path.stream(), Stream.of(part)).toList());
  }

  private void visit(Node node, List<Foldable.Part> path) {
    if (!seen.add(node)) {
      return;
    }
    if (node instanceof Foldable view) {
      view.parts().forEach(part -> enter(part, path));
    }
    if (!labelOf(node).isEmpty()) {
      add(node, path);
    }
    childrenOf(node).stream().filter(Node::isVisible).forEach(child -> visit(child, path));
  }

  /** A control that has never been on the screen has no skin, and so no children. */
  private static List<? extends Node> childrenOf(Node node) {
    return switch (node) {
      case ScrollPane scroll -> Stream.ofNullable(scroll.getContent()).toList();
      case SplitPane split -> List.copyOf(split.getItems());
      case SegmentedButton segments -> List.copyOf(segments.getButtons());
      case Control _ -> List.of();
      case Parent parent -> List.copyOf(parent.getChildrenUnmodifiable());
      default -> List.of();
    };
  }

  private void add(Node button, List<Foldable.Part> path) {
    String label = labelOf(button);
    String help = orEmpty(button.getAccessibleHelp());
    String place =
        path.stream()
            .map(Foldable.Part::name)
            .filter(name -> !name.isEmpty())
            .collect(Collectors.joining(" › "));
    if (commands.stream()
        .anyMatch(it -> it.name().equals(label) && (place.isEmpty() || it.line().equals(help)))) {
      return;
    }
    // If a disabled button gives no reason, its page shows what is missing, such as a selection.
    boolean onlyOpens = button.isDisabled() && help.isEmpty();
    String effect = onlyOpens ? i18n.text(UiMsg.PALETTE_ONLY_OPENS) : help;
    String line =
        Stream.of(place, orEmpty(button.getAccessibleText()), effect)
            .filter(text -> !text.isEmpty() && !text.equals(label))
            .collect(Collectors.joining(" · "));
    Runnable run =
        () -> {
          path.forEach(part -> part.open().run());
          if (!onlyOpens) {
            press(button, label);
          }
        };
    found.add(new PaletteEntry(label, line, "", onlyOpens || !button.isDisabled(), run));
  }

  private static void press(Node button, String label) {
    // The cluster may have given the button another action while the palette was open.
    if (!labelOf(button).equals(label) || !button.isVisible()) {
      return;
    }
    if (button instanceof ToggleSwitch toggle) {
      toggle.fire();
    } else {
      ((ButtonBase) button).fire();
    }
  }
}
