package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.command.RoleTargets;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.LabelledField;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LockNotice;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Damages one replica, and follows the damage until it is repaired. */
final class BreakCard extends Card {
  private static final PseudoClass DONE = PseudoClass.getPseudoClass("done");

  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final NodeChooser victim = new NodeChooser("break-victim");
  private final Map<ReplicasMsg, ActionButton> buttons = new EnumMap<>(ReplicasMsg.class);
  private final HBox steps = new HBox();
  private List<DamageStep> shown = List.of();

  BreakCard(ViewContext context) {
    super(context.i18n().bind(ReplicasMsg.BREAK_IT));
    this.display = context.display();
    this.actions = context.actions();
    this.i18n = context.i18n();
    setId("break-it");
    HBox form = Boxes.row("card-form", new LabelledField(i18n.bind(ReplicasMsg.VICTIM), victim));
    for (ReplicasMsg fault :
        List.of(ReplicasMsg.CHANGE_VALUE, ReplicasMsg.DAMAGE_FILE, ReplicasMsg.WIPE_DISK)) {
      ActionButton button =
          new ActionButton(
              "break-" + fault.key(),
              () -> item(fault).map(ActionItem::command).ifPresent(actions::submit),
              "destructive");
      button.setMinWidth(USE_PREF_SIZE);
      HBox.setHgrow(button, Priority.ALWAYS);
      buttons.put(fault, button);
      form.getChildren().add(button);
    }
    getChildren().addAll(form, new LockNotice("break", context), steps);
    i18n.languageProperty().subscribe(language -> shown = List.of());
  }

  private Optional<ActionItem> item(ReplicasMsg fault) {
    ConsoleState state = display.latest();
    return victim
        .chosen()
        .or(() ->
            Optional.ofNullable(state.service().leader())
                .flatMap(leader -> RoleTargets.findHealthyFollower(state, leader)))
        .map(node -> actions.item(fault.key(), command(fault, node, state)));
  }

  private static Command command(ReplicasMsg fault, NodeId node, ConsoleState state) {
    Command inStore = new NemesisCommand.CorruptStore(node, 0);
    return switch (fault) {
      case CHANGE_VALUE ->
          NotOffered.by(state.run().engine(), inStore).isEmpty()
              ? inStore
              : NemesisCommand.ChangeState.ofSample(state.system(), node, false);
      case DAMAGE_FILE -> new NemesisCommand.DamageFiles(node, FileDamage.FLIP_BITS, 0, 1, false);
      default -> new NemesisCommand.WipeDisk(node, false);
    };
  }

  void show(ConsoleState state, List<NodeId> members) {
    victim.show(i18n.text(ReplicasMsg.A_FOLLOWER), members, i18n);
    buttons.forEach((fault, button) -> {
      Optional<ActionItem> item = item(fault);
      button.show(
          i18n.text(fault),
          i18n.text(
              item.map(ActionItem::statusText).orElseGet(() -> Text.of(ReplicasMsg.NO_VICTIM))),
          item.filter(ActionItem::isPossible).isPresent());
    });
    List<DamageStep> next = DamageStep.all(state);
    if (!next.equals(shown)) {
      shown = next;
      steps.getChildren().setAll(next.stream().map(this::draw).toList());
    }
  }

  private Node draw(DamageStep step) {
    Label name = Labels.line((step.isDone() ? "✓ " : "") + i18n.text(step.name()), "step-name");
    Label detail = Labels.plain("muted");
    detail.setId(step.name().key());
    detail.setText(i18n.text(step.detail()));
    VBox box = Boxes.column("damage-step", name, detail);
    box.pseudoClassStateChanged(DONE, step.isDone());
    HBox.setHgrow(box, Priority.ALWAYS);
    return box;
  }
}
