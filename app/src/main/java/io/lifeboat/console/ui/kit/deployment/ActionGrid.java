package io.lifeboat.console.ui.kit.deployment;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;

/** Buttons in three columns. A label previews the one that was last hovered over or focused. */
public final class ActionGrid extends GridPane {
  private static final int COLUMNS = 3;

  private final I18n i18n;
  private final Label preview;
  private final Supplier<List<ActionItem>> items;
  private final Consumer<ActionItem> run;
  private final Map<String, ActionButton> buttons = new HashMap<>();
  private String lookedAt = "";

  /**
   * @param items always the same ids, in the same order
   */
  public ActionGrid(
      I18n i18n, Label preview, Supplier<List<ActionItem>> items, Consumer<ActionItem> run) {
    this.i18n = i18n;
    this.preview = preview;
    this.items = items;
    this.run = run;
    getStyleClass().add("action-grid");
    Boxes.divideEqually(this, COLUMNS);
  }

  public void show() {
    List<ActionItem> current = items.get();
    if (lookedAt.isEmpty()) {
      // A refusal below all buttons would seem to concern them all.
      lookedAt =
          current.stream()
              .filter(ActionItem::isPossible)
              .findFirst()
              .orElse(current.getFirst())
              .id();
    }
    for (ActionItem item : current) {
      buttons.computeIfAbsent(item.id(), id -> button(item)).show(i18n, item);
      if (item.id().equals(lookedAt)) {
        preview.setText(i18n.text(item.statusText()));
      }
    }
  }

  private ActionButton button(ActionItem first) {
    String id = first.id();
    ActionButton button =
        new ActionButton(
            "action-" + id,
            () -> items.get().stream().filter(item -> item.id().equals(id)).forEach(run));
    button.setOnPreview(() -> {
      lookedAt = id;
      show();
    });
    if (first.command() instanceof NemesisCommand) {
      button.button().getStyleClass().add("destructive");
    }
    int place = getChildren().size();
    add(button, place % COLUMNS, place / COLUMNS);
    return button;
  }
}
