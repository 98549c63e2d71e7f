package io.lifeboat.console.ui.pages.data;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand.InspectRecords;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.JournalRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.CommandButton;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.geometry.VPos;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * Lists journal records with their checksums and shows one as a hex dump. Finds wrong bytes by
 * comparing with an intact copy on another node.
 */
final class RecordInspector extends VBox {
  private static final int COUNT = 20;

  private final Actions actions;
  private final I18n i18n;
  private final TextField index = new TextField();
  private final CommandButton read;
  private final CommandButton compare;
  private final ListView<JournalRecord> list = new ListView<>();
  private final Label facts = Labels.wrapping();
  private final Label placeholder = Labels.wrapping("muted");
  private final HexDump dump = new HexDump();
  private @Nullable NodeId node;
  private @Nullable ConsoleState shown;
  private Fact.@Nullable JournalRecords listed;
  private @Nullable DumpContent last;

  private record DumpContent(@Nullable JournalRecord record, @Nullable JournalRecord copy) {}

  RecordInspector(Actions actions, I18n i18n) {
    this.actions = actions;
    this.i18n = i18n;
    getStyleClass().add("record-inspector");
    i18n.languageProperty()
        .addListener((o, was, is) -> {
          last = null;
          list.refresh();
        });
    index.setId("record-index");
    index.setPrefColumnCount(8);
    Inputs.setPrompt(index, i18n.bind(DetectionPanelMsg.RECORD_INDEX));
    index.setOnAction(e -> read());
    index.textProperty().addListener((o, was, is) -> showItems());
    read = new CommandButton("read-records", actions, i18n);
    compare = new CommandButton("compare-record", actions, i18n);
    Label hint = Inputs.numberHint(index, Long.MAX_VALUE, i18n.bind(DetectionPanelMsg.BAD_INDEX));
    FlowPane bar = new FlowPane(6, 4, index, read, compare, hint);
    list.setId("record-list");
    list.getStyleClass().add("record-list");
    list.setCellFactory(view -> new RecordCell());
    list.setPrefHeight(190);
    list.setPlaceholder(placeholder);
    list.getSelectionModel().selectedItemProperty().addListener((o, was, is) -> showRecord());
    facts.setId("record-facts");
    VBox right = Boxes.column("record-bytes", facts, dump);
    // A line of the dump cannot wrap, so in a narrow page the dump goes below the list.
    FlowPane records = new FlowPane(12, 6, list, right);
    records.setRowValignment(VPos.TOP);
    getChildren().addAll(bar, records);
  }

  private void read() {
    if (node != null && startIndex() > 0) {
      actions.submit(request(node));
    }
  }

  private Command request(NodeId of) {
    return new InspectRecords(of, Math.max(1, startIndex()), COUNT);
  }

  /** Requests the records from this position on. */
  void inspect(long from) {
    index.setText(Long.toString(Math.max(1, from)));
    read();
  }

  /**
   * Shows the records that were read.
   *
   * @param state the latest state, so that responses appear even while the display is frozen
   */
  void show(ConsoleState state, NodeId of) {
    shown = state;
    if (!of.equals(node)) {
      node = of;
      last = null;
    }
    Fact.JournalRecords records = state.detection().records().get(of);
    placeholder.setText(
        i18n.text(
            records == null ? DetectionPanelMsg.RECORDS_NONE : DetectionPanelMsg.RECORDS_ABSENT));
    if (!Objects.equals(records, listed)) {
      showRecordList(records);
    }
    showItems();
    showRecord();
  }

  /** Select the first damaged record, which is what the user is looking for. */
  private void showRecordList(Fact.@Nullable JournalRecords records) {
    listed = records;
    list.getItems().setAll(records == null ? List.of() : records.records());
    list.getItems().stream()
        .filter(record -> !record.isSound())
        .findFirst()
        .or(() -> list.getItems().stream().findFirst())
        .ifPresent(record -> {
          list.getSelectionModel().select(record);
          list.scrollTo(Math.max(0, list.getSelectionModel().getSelectedIndex() - 2));
        });
  }

  private void showItems() {
    NodeId of = node;
    ConsoleState state = shown;
    if (of == null || state == null) {
      return;
    }
    read.show(actions.item("read-records", request(of)));
    read.setDisable(startIndex() == 0);
    JournalRecord record = list.getSelectionModel().getSelectedItem();
    NodeId peer = findSourcePeer(state, of).orElse(null);
    Labels.setShown(compare, record != null && peer != null);
    if (record != null && peer != null) {
      compare.show(
          Text.of(DetectionPanelMsg.COMPARE_COPY, peer),
          actions.item("compare", new InspectRecords(peer, record.index(), 1)));
    }
  }

  private long startIndex() {
    return index.getText().isBlank() ? 1 : Inputs.parseNumber(index.getText(), Long.MAX_VALUE);
  }

  /** The node that supplies the copy: the leader, or the first other undamaged node. */
  static Optional<NodeId> findSourcePeer(ConsoleState state, NodeId node) {
    NodeId leader = state.service().leader();
    if (leader != null && !leader.equals(node) && !state.detection().isDamaged(leader)) {
      return Optional.of(leader);
    }
    return state.nodes().stream()
        .filter(ObservedNode::canParticipate)
        .map(ObservedNode::node)
        .filter(other -> !other.equals(node) && !state.detection().isDamaged(other))
        .findFirst();
  }

  /** An intact copy of this record among the other nodes' responses. */
  static Optional<JournalRecord> findIntactCopy(
      ConsoleState state, NodeId node, JournalRecord record) {
    return state.detection().records().entrySet().stream()
        .filter(entry -> !entry.getKey().equals(node))
        .flatMap(entry -> entry.getValue().records().stream())
        .filter(other -> other.index() == record.index() && other.isSound())
        .findFirst();
  }

  private void showRecord() {
    JournalRecord record = list.getSelectionModel().getSelectedItem();
    ConsoleState state = shown;
    NodeId of = node;
    JournalRecord copy =
        record == null || state == null || of == null
            ? null
            : findIntactCopy(state, of, record).orElse(null);
    DumpContent seen = new DumpContent(record, copy);
    if (seen.equals(last)) {
      return;
    }
    last = seen;
    Labels.setShown(dump, record != null);
    if (record == null) {
      facts.setText(i18n.text(DetectionPanelMsg.RECORD_HINT));
      dump.show(List.of());
      return;
    }
    List<HexLine> lines = HexLine.of(record.content(), copy == null ? null : copy.content());
    String checksum =
        i18n.text(
            record.isSound() ? DetectionPanelMsg.RECORD_SOUND : DetectionPanelMsg.RECORD_DAMAGED,
            record.index(),
            record.file(),
            record.offset(),
            record.length(),
            record.stored(),
            record.computed());
    String bytes =
        copy == null
            ? record.isSound() ? "" : i18n.text(DetectionPanelMsg.WRONG_NOT_KNOWN)
            : i18n.text(DetectionPanelMsg.WRONG_BYTES, HexLine.countCorruptedBytes(lines));
    facts.setText(bytes.isEmpty() ? checksum : checksum + " " + bytes);
    dump.show(lines);
  }

  /** One record in the list. A damaged one shows both checksums. */
  private final class RecordCell extends ListCell<JournalRecord> {
    @Override
    protected void updateItem(@Nullable JournalRecord record, boolean empty) {
      super.updateItem(record, empty);
      Labels.setTroubled(this, record != null && !record.isSound());
      setText(
          record == null
              ? null
              : i18n.text(
                  record.isSound()
                      ? DetectionPanelMsg.RECORD_LINE
                      : DetectionPanelMsg.RECORD_LINE_DAMAGED,
                  record.index(),
                  record.stored(),
                  record.computed()));
    }
  }
}
