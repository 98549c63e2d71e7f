package io.lifeboat.console.ui.dock.links;

import io.lifeboat.cluster.command.NemesisCommand.CatchMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.narration.KindNames;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.side.faults.Choice;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;

/**
 * The bar that intercepts a message: "The next vote request from n1 to n2: drop, hold, duplicate."
 */
final class InterceptBar extends FlowPane {
  private static final List<MessageAction> ACTIONS =
      List.of(MessageAction.DROP, MessageAction.HOLD, MessageAction.DUPLICATE);

  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final Choice<MessageKind> kind;
  private final Choice<NodeId> from;
  private final Choice<NodeId> to;
  private final Map<MessageAction, ActionButton> buttons = new EnumMap<>(MessageAction.class);
  private List<NodeId> endpoints = List.of();
  private MessageKind wanted = MessageKind.APPEND;
  private NodeId sender = NodeId.of(1);
  private NodeId receiver = NodeId.of(2);

  InterceptBar(ViewContext context) {
    this.display = context.display();
    this.actions = context.actions();
    this.i18n = context.i18n();
    setId("catch-bar");
    getStyleClass().add("catch-bar");
    kind =
        new Choice<>(
            "catch-kind",
            NemesisMsg.FIELD_KIND,
            i18n,
            k -> Text.of(KindNames.of(k).label()),
            k -> {
              wanted = k;
              show();
            });
    from = createEndpointChoice("catch-from", NemesisMsg.FIELD_FROM, n -> sender = n);
    to = createEndpointChoice("catch-to", NemesisMsg.FIELD_TO, n -> receiver = n);
    getChildren()
        .addAll(
            label(NemesisMsg.CATCH_NEXT),
            kind,
            label(NemesisMsg.CATCH_FROM),
            from,
            label(NemesisMsg.CATCH_TO),
            to);
    for (MessageAction action : ACTIONS) {
      ActionButton button =
          new ActionButton(
              "catch-" + action.name().toLowerCase(Locale.ROOT),
              () -> actions.submit(command(action)),
              "small");
      buttons.put(action, button);
      getChildren().add(button);
    }
  }

  private Choice<NodeId> createEndpointChoice(
      String id, NemesisMsg what, java.util.function.Consumer<NodeId> chosen) {
    return new Choice<>(
        id,
        what,
        i18n,
        n -> n.isClient() ? Text.of(UiMsg.CLIENT_MARK) : Text.of(UiMsg.PLAIN, n),
        n -> {
          chosen.accept(n);
          show();
        });
  }

  private Label label(NemesisMsg key) {
    return Boxes.uncut(Labels.line(i18n.bind(key)));
  }

  private CatchMessage command(MessageAction action) {
    return new CatchMessage(
        sender, receiver, wanted, action, display.faultDurationMsProperty().get());
  }

  /** Sets the sender and receiver to the ends of the selected link. */
  void setTargetLink(Link link) {
    sender = link.from();
    receiver = link.to();
    show();
  }

  void show(List<NodeId> offered) {
    endpoints = offered;
    show();
  }

  private void show() {
    if (endpoints.isEmpty()) {
      setVisible(false);
      return;
    }
    setVisible(true);
    kind.show(List.of(MessageKind.values()), wanted);
    from.show(endpoints, sender);
    to.show(endpoints, receiver);
    for (MessageAction action : ACTIONS) {
      ActionButton button = buttons.get(action);
      ActionItem item = actions.item("catch", command(action));
      if (button != null) {
        button.show(i18n, KindNames.button(action), item);
      }
    }
  }
}
