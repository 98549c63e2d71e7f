package io.lifeboat.console.ui.dock.events;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.failover.FailoverTable;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.i18n.FailoverMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Map;
import javafx.scene.control.Button;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.HBox;

/** The buttons that lead from the failovers to the timeline and to a spreadsheet. */
final class FailoverTools extends HBox {
  private final I18n i18n;
  private final Button timeline;
  private final Button copy;
  private FailoverTable table = FailoverTable.of(ConsoleState.BLANK);

  FailoverTools(I18n i18n, Runnable showInTimeline) {
    super(8);
    this.i18n = i18n;
    timeline =
        Buttons.of(
            "failover-timeline", i18n.bind(FailoverMsg.SHOW_IN_TIMELINE), showInTimeline, "small");
    copy = Buttons.of("failover-copy", i18n.bind(FailoverMsg.COPY), this::copyToClipboard, "small");
    getChildren().addAll(Boxes.uncut(timeline), Boxes.uncut(copy));
  }

  void show(FailoverTable failovers, boolean hasSelection) {
    table = failovers;
    timeline.setDisable(!hasSelection);
    copy.setDisable(table.rows().isEmpty());
  }

  void copyToClipboard() {
    Clipboard.getSystemClipboard()
        .setContent(Map.of(DataFormat.PLAIN_TEXT, new FailoverSpreadsheet(i18n).format(table)));
  }
}
