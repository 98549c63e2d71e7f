package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState.TraceEntry;
import io.lifeboat.console.application.state.narration.DecisionCause;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.display.Clock;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.function.LongConsumer;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Lists the decisions on request handling, newest first. */
final class DecisionsTab extends BorderPane {
  /** Older decisions are in the event log. */
  private static final int SHOWN = 50;

  private final I18n i18n;
  private final LongConsumer onOpen;
  private final Label empty;
  private final VBox rows = Boxes.column("decision-trace");
  private List<TraceEntry> shown = List.of();

  DecisionsTab(I18n i18n, LongConsumer onOpen) {
    this.i18n = i18n;
    this.onOpen = onOpen;
    empty = Labels.line(i18n.bind(DegradationPanelMsg.TRACE_EMPTY), "empty-words");
    empty.setId("trace-empty");
    rows.setId("decision-trace");
    VBox content = Boxes.column("sheet-body", empty, rows);
    ScrollPane scroll = LiveScrollPane.fitted(content, "sheet");
    setCenter(scroll);
    i18n.languageProperty().subscribe((was, is) -> render());
  }

  void show(ConsoleState state) {
    List<TraceEntry> all = state.degradation().trace();
    List<TraceEntry> latest =
        List.copyOf(all.subList(Math.max(0, all.size() - SHOWN), all.size())).reversed();
    if (!latest.equals(shown)) {
      shown = latest;
      render();
    }
  }

  private void render() {
    Labels.setShown(empty, shown.isEmpty());
    rows.getChildren().setAll(shown.stream().map(this::row).toList());
  }

  private Region row(TraceEntry entry) {
    Label time = Labels.line(Clock.formatAbsolute(entry.atMicros()), "trace-time");
    time.setMinWidth(USE_PREF_SIZE);
    Hyperlink what = new Hyperlink(i18n.text(describeChanges(entry)));
    what.setId("decision-" + entry.sequence());
    what.getStyleClass().add("told-title");
    what.setWrapText(true);
    what.setMinHeight(USE_PREF_SIZE);
    what.setOnAction(e -> onOpen.accept(entry.sequence()));
    Label why = Labels.of(i18n.text(DecisionCause.of(entry)), "trace-why");
    why.setId("decision-why-" + entry.sequence());
    VBox words = new VBox(what, why);
    HBox.setHgrow(words, Priority.ALWAYS);
    words.setMinWidth(0);
    return Boxes.row("trace-row", time, words);
  }

  private static Text describeChanges(TraceEntry entry) {
    return entry.changes().isEmpty()
        ? Text.of(DegradationPanelMsg.TRACE_SAME)
        : Text.of(DegradationPanelMsg.TRACE_CHANGES, DegradationFormatter.changes(entry.changes()));
  }
}
