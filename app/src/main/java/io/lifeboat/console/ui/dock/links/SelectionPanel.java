package io.lifeboat.console.ui.dock.links;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LinkState;
import io.lifeboat.console.application.state.narration.LinkNames;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.side.faults.FaultForm;
import io.lifeboat.console.ui.side.faults.FaultType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Shows details and actions for the selected links. */
final class SelectionPanel extends VBox {
  private static final Map<String, NemesisMsg> FAULTS = new LinkedHashMap<>();

  static {
    FAULTS.put("cut", NemesisMsg.QUICK_CUT);
    FAULTS.put("delay", NemesisMsg.QUICK_DELAY);
    FAULTS.put("lose", NemesisMsg.QUICK_LOSE);
    FAULTS.put("hold", NemesisMsg.QUICK_HOLD);
  }

  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final Label title = Labels.wrapping("panel-heading");
  private final VBox facts = Boxes.column("link-facts");
  private final Map<String, ActionButton> buttons = new LinkedHashMap<>();
  private final Button setUp;
  private final VBox reverts = Boxes.column("link-reverts");
  private final GridPane grid = Boxes.grid("action-grid", 2);
  private Set<Link> links = Set.of();
  private List<ActionItem> items = List.of();
  private List<ActionItem> revertItems = List.of();
  private List<String> lastFacts = List.of();

  SelectionPanel(ViewContext context, Consumer<FaultForm> onSetUp) {
    this.display = context.display();
    this.actions = context.actions();
    this.i18n = context.i18n();
    setId("link-selection");
    getStyleClass().add("link-selection");
    title.setId("link-title");
    facts.setId("link-facts");
    int at = 0;
    for (String id : FAULTS.keySet()) {
      ActionButton button = new ActionButton("link-" + id, () -> runAction(id));
      buttons.put(id, button);
      grid.add(button, at % 2, at / 2);
      at++;
    }
    setUp =
        Buttons.of(
            "link-set-up",
            i18n.bind(NemesisMsg.LINK_SET_UP),
            () -> onSetUp.accept(FaultForm.of(FaultType.DELAY).withSelectedLinks(links)));
    setUp.setMaxWidth(Double.MAX_VALUE);
    getChildren().addAll(title, grid, setUp, reverts, facts);
  }

  private void runAction(String id) {
    items.stream()
        .filter(item -> item.id().equals(id))
        .findFirst()
        .ifPresent(item -> actions.submit(item.command()));
  }

  void select(Set<Link> selected, ConsoleState state) {
    links = Set.copyOf(selected);
    show(state);
  }

  void show(ConsoleState state) {
    boolean any = !links.isEmpty();
    title.setText(i18n.text(any ? LinkNames.of(links) : Text.of(NemesisMsg.SELECTION_NONE)));
    for (Region part : List.of(grid, setUp)) {
      Labels.setShown(part, any);
    }
    showDetails(state);
    items = any ? LinkActions.faults(actions, links, duration()) : List.of();
    for (ActionItem item : items) {
      ActionButton button = buttons.get(item.id());
      NemesisMsg name = FAULTS.get(item.id());
      if (button != null && name != null) {
        button.show(i18n, name, item);
      }
    }
    showReverts(state);
  }

  private long duration() {
    return display.faultDurationMsProperty().get();
  }

  private void showDetails(ConsoleState state) {
    List<String> lines = new ArrayList<>();
    if (links.isEmpty()) {
      lines.add(i18n.text(NemesisMsg.SELECTION_HINT));
    } else if (links.size() == 1) {
      Link link = links.iterator().next();
      LinkState linkState = state.links().link(link.from(), link.to());
      LinkDescriptions.describeFaults(linkState).forEach(text -> lines.add(i18n.text(text)));
      lines.add(i18n.text(LinkDescriptions.roundTrip(linkState)));
      lines.add(i18n.text(LinkDescriptions.traffic(linkState, state)));
      lines.add(i18n.text(LinkDescriptions.countsByKind(linkState)));
    } else {
      long troubled =
          links.stream()
              .filter(link -> !state.links().link(link.from(), link.to()).isHealthy())
              .count();
      lines.add(i18n.text(NemesisMsg.SELECTION_SOME, links.size(), troubled));
    }
    if (!lines.equals(lastFacts)) {
      lastFacts = List.copyOf(lines);
      facts.getChildren().setAll(lines.stream().map(line -> Labels.of(line, "link-fact")).toList());
    }
  }

  /** Reuses the buttons while the faults are unchanged, to keep the focus. */
  private void showReverts(ConsoleState state) {
    List<ActionItem> next = LinkActions.reverts(actions, links, state);
    if (next.equals(revertItems)) {
      return;
    }
    revertItems = next;
    reverts.getChildren().clear();
    for (ActionItem item : next) {
      ActionButton button =
          new ActionButton("link-" + item.id(), () -> actions.submit(item.command()));
      button.show(i18n, item);
      reverts.getChildren().add(button);
    }
  }

  /** Updates the texts after a language change. */
  void refresh(ConsoleState state) {
    lastFacts = List.of();
    revertItems = List.of();
    show(state);
  }
}
