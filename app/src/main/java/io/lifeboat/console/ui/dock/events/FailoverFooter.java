package io.lifeboat.console.ui.dock.events;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.failover.FailoverTable;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.FailoverMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Map;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.HBox;

/**
 * The line below the list of failovers: their median, and ways to the timeline and a spreadsheet.
 */
final class FailoverFooter extends HBox {
  private final I18n i18n;
  private final Label summary = Labels.wrapping("muted");
  private final Button timeline;
  private final Button copy;
  private FailoverTable table = FailoverTable.of(ConsoleState.BLANK);

  FailoverFooter(I18n i18n, Runnable showInTimeline) {
    super(8);
    this.i18n = i18n;
    getStyleClass().add("failover-foot");
    summary.setId("failover-spread");
    timeline =
        Buttons.of(
            "failover-timeline", i18n.bind(FailoverMsg.SHOW_IN_TIMELINE), showInTimeline, "small");
    copy = Buttons.of("failover-copy", i18n.bind(FailoverMsg.COPY), this::copyToClipboard, "small");
    getChildren().addAll(Boxes.stretched(summary), Boxes.uncut(timeline), Boxes.uncut(copy));
  }

  void show(ConsoleState state, boolean hasSelection) {
    table = FailoverTable.of(state);
    summary.setText(FailoverSentences.summary(table).map(i18n::text).orElse(""));
    timeline.setDisable(!hasSelection);
    copy.setDisable(table.rows().isEmpty());
  }

  void copyToClipboard() {
    Clipboard.getSystemClipboard()
        .setContent(Map.of(DataFormat.PLAIN_TEXT, new FailoverSpreadsheet(i18n).format(table)));
  }
}
