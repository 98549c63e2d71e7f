package io.lifeboat.console.ui.shell.help;

import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;

/** The keys in their groups, side by side. */
final class KeysView extends HBox {
  KeysView(I18n i18n, boolean isOnStage) {
    setId("help-keys");
    for (List<KeyGroup> groups : KeyGroup.columns(isOnStage)) {
      getChildren().add(Boxes.stretched(createColumn(groups, i18n)));
    }
  }

  private static GridPane createColumn(List<KeyGroup> groups, I18n i18n) {
    GridPane grid = Boxes.styled(new GridPane(), "help-grid");
    for (KeyGroup group : groups) {
      grid.add(Labels.bound(i18n.bind(group.title()), "key-group"), 0, grid.getRowCount(), 2, 1);
      for (KeyGroup.Key key : group.keys()) {
        HBox caps = Boxes.uncut(Boxes.centredRow(4));
        key.each().forEach(name -> caps.getChildren().add(Labels.line(name, "key")));
        grid.addRow(grid.getRowCount(), caps, Labels.bound(i18n.bind(key.effect())));
      }
    }
    return grid;
  }
}
