package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;

/** A toggle for each endpoint. The caller owns the selection. */
final class EndpointToggles extends FlowPane {
  private final String id;
  private final NemesisMsg what;
  private final I18n i18n;
  private final BiConsumer<NodeId, Boolean> onPressed;
  private final Map<NodeId, ToggleButton> buttons = new LinkedHashMap<>();

  /**
   * @param id the prefix of the buttons' ids, as in "from-n1"
   * @param what the meaning of a selected toggle, for screen readers
   */
  EndpointToggles(String id, NemesisMsg what, I18n i18n, BiConsumer<NodeId, Boolean> onPressed) {
    this.id = id;
    this.what = what;
    this.i18n = i18n;
    this.onPressed = onPressed;
    setId(id);
    getStyleClass().add("endpoint-toggles");
    i18n.languageProperty().addListener((o, was, is) -> buttons.forEach(this::updateLabel));
  }

  /** Shows these endpoints and which of them are selected. */
  void show(List<NodeId> offered, Set<NodeId> in) {
    if (!offered.equals(List.copyOf(buttons.keySet()))) {
      rebuild(offered);
    }
    buttons.forEach((endpoint, button) -> button.setSelected(in.contains(endpoint)));
  }

  private void rebuild(List<NodeId> offered) {
    buttons.clear();
    getChildren().clear();
    for (NodeId endpoint : offered) {
      ToggleButton button = new ToggleButton();
      button.setId(id + "-" + endpoint);
      button.setMnemonicParsing(false);
      button.getStyleClass().add("chip");
      button.setOnAction(e -> onPressed.accept(endpoint, button.isSelected()));
      buttons.put(endpoint, button);
      updateLabel(endpoint, button);
      getChildren().add(button);
    }
  }

  private void updateLabel(NodeId endpoint, ToggleButton button) {
    String name = endpoint.isClient() ? i18n.text(UiMsg.CLIENT_MARK) : i18n.nameOf(endpoint);
    button.setText(name);
    button.setAccessibleText(i18n.text(what) + " " + name);
  }
}
