package io.lifeboat.console.ui.side.node;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.ActionMenuItem;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.GridPane;
import org.jspecify.annotations.Nullable;

/** The common actions on the selected node in fixed places, and a menu with the others. */
final class NodeActions extends GridPane {
  private static final List<String> COMMON =
      List.of("kill", "start", "freeze", "isolate", "repair");
  private static final Set<String> DESTRUCTIVE = Set.of("kill", "freeze", "isolate");
  private static final int COLUMNS = 3;

  private final String idPrefix;
  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final Consumer<NodeId> openFaultForm;
  private final Runnable onPointed;
  private final Map<String, ActionButton> buttons = new LinkedHashMap<>();
  private final MenuButton more = new MenuButton();
  private List<ActionItem> items = List.of();
  private @Nullable String pointed;

  /**
   * Creates the buttons.
   *
   * @param idPrefix tells these buttons from those in another tab
   * @param onPointed called when the pointer or the focus reaches or leaves a button
   */
  NodeActions(
      String idPrefix, ViewContext context, Consumer<NodeId> openFaultForm, Runnable onPointed) {
    this.idPrefix = idPrefix;
    display = context.display();
    actions = context.actions();
    i18n = context.i18n();
    this.openFaultForm = openFaultForm;
    this.onPointed = onPointed;
    getStyleClass().add("action-grid");
    getColumnConstraints().setAll(Boxes.grid("action-grid", COLUMNS).getColumnConstraints());
    for (int i = 0; i < COMMON.size(); i++) {
      add(createButton(COMMON.get(i)), i % COLUMNS, i / COLUMNS);
    }
    Buttons.withText(more, idPrefix + "more-actions", i18n.bind(UiMsg.MORE_ACTIONS));
    more.setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);
    more.setOnShowing(_ -> fillMenu());
    more.setOnMouseEntered(_ -> point(null));
    // A menu without items does not open.
    more.getItems().add(new MenuItem());
    add(more, COMMON.size() % COLUMNS, COMMON.size() / COLUMNS);
    setOnMouseExited(_ -> point(null));
    focusWithinProperty().subscribe((_, hasFocus) -> point(hasFocus ? pointed : null));
    display.selectedProperty().subscribe((_, _) -> pointed = null);
    i18n.languageProperty().subscribe(this::showButtons);
  }

  private ActionButton createButton(String id) {
    ActionButton button = new ActionButton(idPrefix + "action-" + id, () -> run(id));
    button.setOnPreview(() -> point(id));
    button
        .hoverProperty()
        .subscribe(
            (_, isHovered) -> display.previewedProperty().set(isHovered ? command(id) : null));
    if (DESTRUCTIVE.contains(id)) {
      button.button().getStyleClass().add("destructive");
    }
    buttons.put(id, button);
    return button;
  }

  private void point(@Nullable String id) {
    pointed = id;
    onPointed.run();
  }

  /** The action under the pointer or with the focus. */
  Optional<ActionItem> pointedAction() {
    return find(pointed);
  }

  /** The action's command, or null while it is not possible. */
  private @Nullable Command command(String id) {
    return find(id).filter(ActionItem::isPossible).map(ActionItem::command).orElse(null);
  }

  private void run(String id) {
    display.previewedProperty().set(null);
    find(id).ifPresent(item -> actions.submit(item.command()));
    point(null);
  }

  private Optional<ActionItem> find(@Nullable String id) {
    // A frozen node cannot be started, so that button offers its way back.
    String wanted = "start".equals(id) && isKnownToBeFrozen() ? "unfreeze" : id;
    return items.stream().filter(item -> item.id().equals(wanted)).findFirst();
  }

  private boolean isKnownToBeFrozen() {
    return Optional.ofNullable(display.selected())
        .flatMap(display.latest()::node)
        .filter(node -> node.status() == NodeStatus.FROZEN)
        .isPresent();
  }

  /** Fills the menu when it opens, so that it does not change under the pointer. */
  private void fillMenu() {
    List<MenuItem> entries = new ArrayList<>();
    for (ActionItem item : items) {
      if (!COMMON.contains(item.id())) {
        entries.add(new ActionMenuItem("action-" + item.id(), item, actions, i18n));
      }
    }
    entries.add(
        Buttons.menuItem(
            "action-set-up",
            i18n.text(NemesisMsg.NODE_SET_UP),
            () -> Optional.ofNullable(display.selected()).ifPresent(openFaultForm)));
    more.getItems().setAll(entries);
  }

  void show() {
    NodeId node = display.selected();
    List<ActionItem> next = new ArrayList<>();
    if (node != null) {
      next.addAll(actions.forNode(node, display.faultDurationMsProperty().get()));
      next.add(actions.repair(node));
    }
    if (!next.equals(items)) {
      items = next;
      showButtons();
    }
  }

  private void showButtons() {
    buttons.forEach((id, button) -> find(id).ifPresent(item -> button.show(i18n, item)));
  }
}
