package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.console.application.state.narration.ConflictFormatter;
import io.lifeboat.console.application.text.HtmlTable;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.List;

/** The part of an HTML page that explains a conflict with its diagram and its operations. */
public record ConflictHtml(
    Text key, Text description, ConflictSvg diagram, MessageKey legend, HtmlTable table) {
  public static ConflictHtml of(
      HistoryConflict conflict,
      List<ClientHistory.FaultBand> faults,
      ConflictFormatter formatter,
      Messages messages) {
    HtmlTable table =
        new HtmlTable(
            column -> "",
            LinearizabilityMsg.COLUMN_ORDER,
            LinearizabilityMsg.COLUMN_CLIENT,
            LinearizabilityMsg.COLUMN_OPERATION,
            LinearizabilityMsg.COLUMN_CALLED,
            LinearizabilityMsg.COLUMN_ANSWERED);
    for (ClientOperation operation : conflict.operations()) {
      int order = conflict.legalOrder().indexOf(operation) + 1;
      table.addRow(
          "",
          operation.equals(conflict.culprit()) ? "✗" : order == 0 ? "" : String.valueOf(order),
          operation.client(),
          formatter.label(operation),
          formatter.formatTime(operation.calledMicros()),
          formatter.formatEndTime(operation));
    }
    return new ConflictHtml(
        Text.of(LinearizabilityMsg.KEY, conflict.key()),
        formatter.describe(conflict),
        ConflictSvg.of(ConflictLayout.of(conflict, faults, formatter, messages)),
        LinearizabilityMsg.LEGEND,
        table);
  }
}
