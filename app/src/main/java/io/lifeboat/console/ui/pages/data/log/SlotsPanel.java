package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.SlotRow;
import io.lifeboat.cluster.model.SlotState;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.PaxosSlots;
import io.lifeboat.console.application.state.narration.PaxosEvents;
import io.lifeboat.console.application.text.PaxosMsg;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Sheet;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;

/**
 * The logs of a Paxos cluster: the latest slots with their holes, and how the last new leader
 * filled them.
 */
public final class SlotsPanel extends Sheet {

  private final I18n i18n;
  private final SlotGrid live;
  private final SlotGrid reported;
  private final Label result = Labels.wrapping();
  private final Card latest;
  private final Card takeover;

  public SlotsPanel(I18n i18n) {
    super("slots");
    this.i18n = i18n;
    live = new SlotGrid("slots-live", i18n);
    reported = new SlotGrid("slots-reported", i18n);
    result.setId("slots-result");
    takeover = new Card(Labels.bound(i18n.bind(PaxosMsg.TAKEOVER), "kit-title"), reported, result);
    FlowPane key =
        new FlowPane(
            16,
            2,
            legendEntry(SlotState.DECIDED, PaxosMsg.SLOT_DECIDED),
            legendEntry(SlotState.ACCEPTED, PaxosMsg.SLOT_ACCEPTED),
            legendEntry(SlotState.HOLE, PaxosMsg.SLOT_HOLE),
            legendEntry(SlotState.NO_OP, PaxosMsg.SLOT_NO_OP));
    // The takeover is no detail, because it is what a demonstration of Paxos shows.
    latest = new Card(live, key);
    addPicture(latest, takeover);
  }

  private Label legendEntry(SlotState state, PaxosMsg text) {
    Label label = new Label("", SlotGrid.cell(state));
    label.textProperty().bind(i18n.bind(text));
    return label;
  }

  /** Shows either the last takeover, if there was one, or the latest slots. */
  public void showOneGrid(ConsoleState state, boolean ofTakeover) {
    show(state);
    boolean showsTakeover = ofTakeover && takeover.isVisible();
    Labels.setShown(takeover, showsTakeover);
    Labels.setShown(latest, !showsTakeover);
    pseudoClassStateChanged(PseudoClass.getPseudoClass("takeover"), showsTakeover);
  }

  public void show(ConsoleState state) {
    PaxosSlots slots = state.logs().slots();
    List<SlotRow> current = SlotWindow.rows(state);
    List<NodeId> holed =
        current.stream()
            .filter(row -> row.count(SlotState.HOLE) > 0)
            .map(SlotRow::node)
            .sorted()
            .toList();
    showSentence(
        holed.isEmpty() ? i18n.text(PaxosMsg.SLOTS) : i18n.text(PaxosMsg.SLOTS_WITH_HOLES, holed),
        !holed.isEmpty());
    live.show(
        toNamedRows(current).stream().map(row -> withStatus(row, state)).toList(),
        SlotWindow.firstShown(state));
    Fact.SlotsTakenOver last = slots.takeover();
    Labels.setShown(takeover, last != null);
    if (last != null) {
      List<SlotGrid.NamedRow> rows = new ArrayList<>(toNamedRows(last.promises()));
      rows.add(new SlotGrid.NamedRow(i18n.text(PaxosMsg.PROPOSES, last.node()), last.proposals()));
      // No-ops are mostly among the last slots, which the old leader had no time to resend.
      SlotRow proposals = last.proposals();
      reported.show(rows, Math.max(proposals.first(), proposals.last() - SlotGrid.COLUMNS + 1));
      result.setText(i18n.text(PaxosEvents.title(last)));
    }
  }

  /** Explains why the row of a dead node does not grow. */
  private SlotGrid.NamedRow withStatus(SlotGrid.NamedRow named, ConsoleState state) {
    return state
        .node(named.row().node())
        .filter(node -> node.status() == NodeStatus.KILLED || node.status() == NodeStatus.STOPPED)
        .map(node -> new SlotGrid.NamedRow(i18n.text(PaxosMsg.ROW_DOWN, node.node()), named.row()))
        .orElse(named);
  }

  private List<SlotGrid.NamedRow> toNamedRows(Collection<SlotRow> rows) {
    return rows.stream()
        .sorted(Comparator.comparing(SlotRow::node))
        .map(row -> new SlotGrid.NamedRow(i18n.nameOf(row.node()), row))
        .toList();
  }
}
