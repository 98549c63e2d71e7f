package io.lifeboat.console.ui.side.node;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.narration.NodeFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The selected node's name, state and actions, for a tab that has no room for its details. */
public final class SelectedNodeBar extends VBox {
  private final Display display;
  private final I18n i18n;
  private final Label name = Labels.wrapping("selected-node-name");
  private final NodeActions buttons;

  public SelectedNodeBar(ViewContext context, Consumer<NodeId> openFaultForm) {
    display = context.display();
    i18n = context.i18n();
    setId("selected-node");
    name.setId("selected-node-name");
    buttons = new NodeActions("selected-", context, openFaultForm, () -> {});
    Label howTo = Labels.line(i18n.bind(UiMsg.SELECT_ANOTHER), "muted");
    display.addPickListener(_ -> Labels.setShown(howTo, false));
    getChildren().addAll(Boxes.centredRow(8, Boxes.stretched(name), Boxes.uncut(howTo)), buttons);
  }

  public void show(ConsoleState state) {
    Optional<ObservedNode> node = Optional.ofNullable(display.selected()).flatMap(state::node);
    Labels.showOrHide(
        name,
        i18n,
        node.map(it -> Text.of(UiMsg.SELECTED_NODE, it.node(), NodeFormatter.role(it)))
            .orElse(null));
    Labels.setShown(buttons, node.isPresent());
    buttons.show();
  }
}
