package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeLog;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.LogMsg;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Shows the selected log entry and the other nodes' entries at the same index. */
final class EntryPanel extends VBox {
  private final I18n i18n;
  private final Label title = Labels.wrapping("kit-title");
  private final Label facts = Labels.wrapping();
  private final Label summary = Labels.wrapping("log-summary");
  private final Label others = Labels.wrapping();

  EntryPanel(I18n i18n) {
    this.i18n = i18n;
    setId("log-entry");
    getStyleClass().add("log-section");
    title.setId("log-entry-title");
    facts.setId("log-entry-facts");
    summary.setId("log-entry-summary");
    others.setId("log-entry-others");
    getChildren().addAll(title, facts, summary, others);
  }

  /**
   * Shows the entry as it was in the shown state.
   *
   * @param latest the latest state, so that responses appear even while the display is frozen
   * @param node the selected node, or null if there is none
   * @param index the selected index, or 0 if there is none
   */
  void show(ConsoleState shown, ConsoleState latest, @Nullable NodeId node, long index) {
    if (node == null || index < 1 || shown.node(node).isEmpty()) {
      Labels.showOrHide(title, "");
      Labels.showOrHide(facts, i18n.text(LogMsg.ENTRY_HINT));
      Labels.showOrHide(summary, "");
      Labels.showOrHide(others, "");
      return;
    }
    NodeLog log = shown.logOf(node);
    LogEntry entry = LogEntryLookup.find(log, latest.logOf(node), index).orElse(null);
    Labels.showOrHide(title, i18n.text(LogMsg.ENTRY_TITLE, index, node));
    if (entry == null) {
      Labels.showOrHide(facts, describeTermAndStatus(log, index));
      Labels.showOrHide(summary, i18n.text(LogEntryLookup.status(log, latest, index)));
    } else {
      Labels.showOrHide(
          facts,
          i18n.text(
              LogMsg.ENTRY_FACTS,
              entry.term(),
              entry.type(),
              entry.bytes(),
              commitStatus(log, index)));
      Labels.showOrHide(summary, entry.summary());
    }
    Labels.showOrHide(others, describeOtherNodes(shown, log, index));
  }

  private String describeTermAndStatus(NodeLog log, long index) {
    OptionalLong term = log.termAt(index);
    return term.isPresent()
        ? i18n.text(LogMsg.ENTRY_TERM, term.getAsLong(), commitStatus(log, index))
        : "";
  }

  private static Text commitStatus(NodeLog log, long index) {
    if (index <= log.appliedIndex()) {
      return Text.of(LogMsg.FATE_APPLIED);
    }
    return Text.of(log.isCommitted(index) ? LogMsg.FATE_COMMITTED : LogMsg.FATE_UNCOMMITTED);
  }

  private String describeOtherNodes(ConsoleState shown, NodeLog log, long index) {
    List<String> lines =
        shown.nodes().stream()
            .map(ObservedNode::node)
            .filter(node -> !node.equals(log.node()))
            .map(node -> i18n.text(describeComparison(shown.logOf(node), log, index)))
            .toList();
    return String.join("\n", lines);
  }

  /** Another node's entry at this index. */
  static Text describeComparison(NodeLog other, NodeLog log, long index) {
    NodeId node = other.node();
    if (index > other.lastIndex()) {
      return Text.of(LogMsg.OTHER_NOT_THERE, node, other.lastIndex());
    }
    if (other.isShapeKnown() && index < other.firstIndex()) {
      return Text.of(LogMsg.OTHER_COMPACTED, node);
    }
    OptionalLong its = other.termAt(index);
    OptionalLong own = log.termAt(index);
    if (its.isEmpty()) {
      return Text.of(LogMsg.OTHER_NOT_KNOWN, node);
    }
    if (own.isEmpty()) {
      return Text.of(LogMsg.OTHER_TERM, node, its.getAsLong());
    }
    return Text.of(
        Objects.equals(its, own) ? LogMsg.OTHER_SAME : LogMsg.OTHER_DIFFERS, node, its.getAsLong());
  }
}
