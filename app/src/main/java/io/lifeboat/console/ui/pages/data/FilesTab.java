package io.lifeboat.console.ui.pages.data;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionGroup;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.CommandButton;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.ResponsiveColumns;
import io.lifeboat.console.ui.kit.control.Sheet;
import io.lifeboat.console.ui.kit.control.Tiles;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Region;

/** The files of all nodes side by side, as the scans found them. */
final class FilesTab extends Sheet {
  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final Tiles tiles = new Tiles();
  private final CommandButton scanAll;
  private final ToggleButton journal;
  private List<NodeId> nodes = List.of();
  private List<FilesCard> cards = List.of();

  FilesTab(ViewContext context) {
    super("files");
    this.display = context.display();
    this.actions = context.actions();
    this.i18n = context.i18n();
    scanAll = new CommandButton("files-scan-all", actions, i18n);
    addTools(scanAll);
    addPicture(tiles);
    JournalView records = new JournalView(context);
    journal =
        addDetail("journal", i18n.bind(DetectionPanelMsg.DETAIL_JOURNAL), records, records::show);
    List<AutomaticSwitch> switches =
        Stream.of(SwitchName.SCAN_BEFORE_START, SwitchName.SCRUBBING, SwitchName.AUTO_REPAIR)
            .map(name -> new AutomaticSwitch(name, actions, i18n))
            .toList();
    addDetail(
        "automatic",
        i18n.bind(DetectionPanelMsg.DETAIL_AUTOMATIC),
        new ResponsiveColumns(235, switches.toArray(Region[]::new)),
        state -> switches.forEach(each -> each.show(state)));
    RepairHistory history = new RepairHistory(i18n);
    addDetail("repairs", i18n.bind(DetectionPanelMsg.DETAIL_REPAIRS), history, history::show);
  }

  void show(ConsoleState state) {
    List<FilesModel> models = FilesModel.of(state);
    List<NodeId> present = models.stream().map(model -> model.node().node()).toList();
    if (!present.equals(nodes)) {
      nodes = present;
      cards =
          nodes.stream()
              .map(node -> new FilesCard(node, actions, i18n, () -> inspect(node)))
              .toList();
      tiles.setTiles(cards);
    }
    for (int i = 0; i < cards.size(); i++) {
      cards.get(i).show(models.get(i), state);
    }
    showSentence(
        i18n.text(FilesModel.summary(state)),
        models.stream().anyMatch(model -> model.condition().isTrouble()));
    List<Command> scans = actions.scanAll();
    Labels.setShown(scanAll, !scans.isEmpty());
    if (!scans.isEmpty()) {
      ActionGroup group = actions.group(scans);
      scanAll.show(
          Text.of(DetectionPanelMsg.SCRUB_ALL),
          group.isPossible() ? Text.of(DetectionPanelMsg.SCRUB_ALL_LINE) : group.statusText(),
          group.possible());
    }
    journal.setDisable(FilesModel.parts(state).isEmpty());
    showDetail(state);
  }

  private void inspect(NodeId node) {
    display.selectedProperty().set(node);
    journal.setSelected(true);
    journal.requestFocus();
    scrollToDetails();
  }
}
