package io.lifeboat.console.ui.pages.data;

import io.lifeboat.cluster.command.OperatorCommand.InspectRecords;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SegmentSummary;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeScans;
import io.lifeboat.console.application.state.narration.RecoveryFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** What the last scan found on the selected node, and the records of its journal. */
final class JournalView extends VBox {
  private final Display display;
  private final I18n i18n;
  private final Label headline = Labels.wrapping("kit-title");
  private final VBox findings = new VBox(4);
  private final FlowPane segments = new FlowPane(6, 6);
  private final Label live;
  private final RecordInspector inspector;
  private List<Object> listed = List.of();

  JournalView(ViewContext context) {
    super(8);
    this.display = context.display();
    this.i18n = context.i18n();
    inspector = new RecordInspector(context.actions(), i18n);
    live = Labels.bound(i18n.bind(DetectionPanelMsg.RECORDS_LIVE), "muted");
    live.setId("records-live");
    headline.setId("journal-headline");
    getChildren().addAll(headline, findings, segments, live, inspector);
  }

  void show(ConsoleState state) {
    NodeId node = display.selected();
    if (node == null) {
      return;
    }
    NodeScans files = state.detection().filesOf(node);
    Fact.NodeScrubbed scan = files.scan();
    headline.setText(i18n.text(headline(state, node)));
    Labels.setShown(inspector, Unavailable.reason(new InspectRecords(node, 1, 1), state).isEmpty());
    Labels.setShown(live, inspector.isVisible() && !display.isLive());
    inspector.show(display.latest(), node);
    List<SegmentSummary> all = scan == null || files.isDiskEmpty() ? List.of() : scan.segments();
    List<Object> next = List.of(files.findings(), all, i18n.language());
    if (!next.equals(listed)) {
      listed = next;
      findings.getChildren().setAll(files.findings().stream().map(this::finding).toList());
      segments.getChildren().setAll(all.stream().map(this::segment).toList());
    }
  }

  static Text headline(ConsoleState state, NodeId node) {
    NodeScans files = state.detection().filesOf(node);
    Fact.NodeScrubbed scan = files.scan();
    if (files.isDiskEmpty() || (scan != null && scan.records() == 0 && scan.segments().isEmpty())) {
      return Text.of(DetectionPanelMsg.JOURNAL_EMPTY, node);
    }
    return scan == null
        ? Text.of(DetectionPanelMsg.JOURNAL_NOT_SCANNED, node)
        : Text.of(
            scan.records() == 0 && files.findings().isEmpty()
                ? DetectionPanelMsg.JOURNAL_NO_RECORDS
                : DetectionPanelMsg.JOURNAL_HEAD,
            node,
            scan.records(),
            scan.segments().size(),
            scan.firstIndex(),
            scan.lastIndex(),
            AgeFormatter.format(files.scannedMicros(), state.nowMicros()));
  }

  private Node finding(Finding finding) {
    Label label = Labels.of(i18n.text(RecoveryFormatter.of(finding)), "data-warning");
    Long index = finding.index();
    if (index != null && inspector.isVisible()) {
      label.setGraphic(reader("look-", i18n.text(DetectionPanelMsg.LOOK_AT_RECORD), index));
    }
    return label;
  }

  private Node segment(SegmentSummary segment) {
    String size = FileSizeFormatter.format(segment.bytes(), i18n);
    String text =
        segment.file()
            + " · "
            + i18n.text(
                DetectionPanelMsg.SEGMENT_FACTS, segment.firstIndex(), segment.records(), size);
    return inspector.isVisible() ? reader("segment-", text, segment.firstIndex()) : Labels.of(text);
  }

  private Button reader(String id, String text, long index) {
    Button button = Buttons.of(id + index, () -> inspector.inspect(index), "small");
    button.setText(text);
    return button;
  }
}
