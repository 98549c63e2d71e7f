package io.lifeboat.console.ui.pages.data;

import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.ScrubNode;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Integrity;
import io.lifeboat.console.application.healing.NodeRepair;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.RecoveryFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.CommandButton;
import io.lifeboat.console.ui.kit.control.Figure;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.data.FilesModel.Condition;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** The files of one node, with the checksums of a damaged one and the actions that apply. */
final class FilesCard extends Card {
  private static final PseudoClass ABSENT = PseudoClass.getPseudoClass("absent");

  /** A larger cluster needs two rows of cards, which have room for damaged files only. */
  private static final int MAX_WITH_ALL_FILES = 5;

  private final Actions actions;
  private final I18n i18n;
  private final Figure verdict;
  private final Figure stored;
  private final Figure computed;
  private final VBox checksums;
  private final Map<FilePart, Label> parts = new EnumMap<>(FilePart.class);
  private final Label memory;
  private final Button inspect;
  private final CommandButton scan;
  private final CommandButton repair;
  private final CommandButton recover;

  FilesCard(NodeId node, Actions actions, I18n i18n, Runnable onInspect) {
    this.actions = actions;
    this.i18n = i18n;
    getStyleClass().add("data-card");
    verdict = new Figure("files-" + node);
    stored = new Figure("stored-" + node);
    computed = new Figure("computed-" + node);
    computed.setTroubled(true);
    checksums = Boxes.column("checksum-pair", stored, computed);
    memory = Labels.bound(i18n.bind(DetectionPanelMsg.FILES_MEMORY), "data-warning");
    scan = new CommandButton("files-scan-" + node, actions, i18n, "small");
    repair = new CommandButton("files-repair-" + node, actions, i18n, "kit-primary");
    recover = new CommandButton("recover-quorum-" + node, actions, i18n, "destructive");
    inspect =
        Buttons.of(
            "files-inspect-" + node,
            i18n.bind(DetectionPanelMsg.FILES_INSPECT),
            onInspect,
            "small");
    inspect.accessibleTextProperty().bind(inspect.textProperty().concat(" " + i18n.nameOf(node)));
    Label name = Labels.of(i18n.nameOf(node), "data-name");
    // The buttons move below a long name.
    FlowPane head = new FlowPane(4, 4, name, Boxes.centredRow(4, scan, inspect));
    head.setPrefWrapLength(0);
    getChildren().addAll(head, verdict);
    for (FilePart part : FilePart.values()) {
      Label file = Labels.bound(i18n.bind(RecoveryFormatter.of(part).key()), "data-file");
      file.setId("part-" + node + "-" + part.name().toLowerCase(Locale.ROOT));
      file.setGraphic(Labels.plain("data-sign"));
      parts.put(part, file);
      getChildren().add(file);
    }
    getChildren().addAll(checksums, memory, repair, recover);
  }

  void show(FilesModel model, ConsoleState state) {
    boolean trouble = model.condition().isTrouble();
    Labels.setTroubled(this, trouble);
    verdict.setTroubled(trouble);
    verdict.show(i18n.text(model.condition().word), i18n.text(model.activity(state)));
    List<FilePart> kept = FilesModel.parts(state);
    boolean all = state.members().voters().size() <= MAX_WITH_ALL_FILES;
    parts.forEach((part, file) -> {
      Labels.setShown(
          file, kept.contains(part) && (all || model.condition(part) == Condition.DAMAGED));
      showFile(file, model.condition(part));
    });
    Finding mismatch = model.mismatch().orElse(null);
    Labels.setShown(checksums, mismatch != null);
    if (mismatch != null) {
      Label file = parts.get(mismatch.part());
      if (getChildren().indexOf(checksums) != getChildren().indexOf(file) + 1) {
        getChildren().remove(checksums);
        getChildren().add(getChildren().indexOf(file) + 1, checksums);
      }
      stored.show(String.valueOf(mismatch.stored()), i18n.text(DetectionPanelMsg.CHECKSUM_STORED));
      computed.show(
          String.valueOf(mismatch.computed()), i18n.text(DetectionPanelMsg.CHECKSUM_COMPUTED));
    }
    NodeId node = model.node().node();
    Labels.setShown(memory, state.detection().stateOf(node).integrity() == Integrity.DAMAGED);
    inspect.setDisable(kept.isEmpty());
    scan.show(Text.of(DetectionPanelMsg.FILES_SCAN), actions.item("scrub", new ScrubNode(node)));
    // Without a scan, only the way in which a member has exited shows that it needs a repair.
    boolean exited = kept.isEmpty() && NodeRepair.of(node, state) instanceof RebuildNode;
    offer(repair, trouble || memory.isVisible() || exited, () -> actions.repair(node));
    boolean lost = state.service().margin() < 0 && !state.run().isStarting();
    offer(
        recover,
        lost && (model.node().canParticipate() || actions.recoverQuorum(node).isPossible()),
        () -> actions.recoverQuorum(node));
  }

  private static void offer(CommandButton button, boolean applies, Supplier<ActionItem> item) {
    Labels.setShown(button, applies);
    if (applies) {
      button.show(item.get());
    }
  }

  private void showFile(Label file, Condition condition) {
    ((Label) file.getGraphic())
        .setText(
            switch (condition) {
              case INTACT -> "✓";
              case DAMAGED -> "✗";
              case MISSING, NONE_YET -> "–";
              case NOT_KNOWN -> "?";
            });
    Labels.setTroubled(file, condition == Condition.DAMAGED);
    file.pseudoClassStateChanged(
        ABSENT, condition != Condition.INTACT && condition != Condition.DAMAGED);
    file.setAccessibleText(file.getText() + ": " + i18n.text(condition.word));
  }
}
