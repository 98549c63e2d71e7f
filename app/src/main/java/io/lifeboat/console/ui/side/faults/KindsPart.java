package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.KindNames;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** Selects the affected message kinds. No selection means all. */
final class KindsPart extends FormPart {
  private final Map<MessageKind, ToggleButton> buttons = new EnumMap<>(MessageKind.class);
  private final Label all;

  KindsPart(I18n i18n, Editor editor) {
    super(i18n, editor);
    FlowPane pane = Boxes.flow("endpoint-toggles");
    for (MessageKind kind : MessageKind.values()) {
      ToggleButton button =
          chip(
              "kind-" + kind.name().toLowerCase(Locale.ROOT),
              i18n.bind(KindNames.of(kind).label()),
              () -> editor.change(f -> f.withKinds(toggleKind(f.kinds(), kind))));
      buttons.put(kind, button);
      pane.getChildren().add(button);
    }
    all = Labels.bound(i18n.bind(NemesisMsg.KINDS_ALL), "muted");
    HBox head = row(NemesisMsg.FIELD_KINDS, all);
    HBox.setHgrow(all, Priority.NEVER);
    getChildren().addAll(head, pane);
  }

  private static Set<MessageKind> toggleKind(Set<MessageKind> kinds, MessageKind kind) {
    Set<MessageKind> next = EnumSet.noneOf(MessageKind.class);
    next.addAll(kinds);
    if (!next.remove(kind)) {
      next.add(kind);
    }
    return next;
  }

  @Override
  boolean appliesTo(FaultType type) {
    return type.targets() == Targets.LINKS;
  }

  @Override
  void show(FaultForm form, ConsoleState state) {
    buttons.forEach((kind, button) -> button.setSelected(form.kinds().contains(kind)));
    all.setVisible(form.kinds().isEmpty());
  }
}
