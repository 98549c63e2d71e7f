package io.lifeboat.console.ui.dock.alarms;

import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmPriority;
import io.lifeboat.console.application.state.alarm.AlarmState;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.text.Capitalised;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/** One alarm row: priority, time, state, name and the button to acknowledge it. */
final class AlarmCell extends ListCell<AlarmRow> {
  private final AlarmOperator operator;
  private final I18n i18n;
  private final LongFunction<String> time;
  private final BooleanSupplier compact;
  private final AlarmMark mark = new AlarmMark();
  private final Label priority = Labels.plain("alarm-cell-priority");
  private final Label when = Labels.plain("alarm-cell-time");
  private final Label state = Labels.plain("alarm-cell-state");
  private final Label title = new Label();
  private final Label remarks = Labels.plain("muted");
  private final Button acknowledge = new Button();
  private final HBox box =
      Boxes.centredRow(8, mark, priority, when, title, remarks, state, acknowledge);

  /**
   * Creates a cell.
   *
   * @param time formats a time on the fact clock
   * @param compact whether space is short because the details are shown next to it
   */
  AlarmCell(AlarmOperator operator, I18n i18n, LongFunction<String> time, BooleanSupplier compact) {
    this.operator = operator;
    this.i18n = i18n;
    this.time = time;
    this.compact = compact;
    getStyleClass().add("alarm-cell");
    remarks.setMinWidth(USE_PREF_SIZE);
    acknowledge.getStyleClass().add("small");
    acknowledge.setMinWidth(USE_PREF_SIZE);
    acknowledge.setFocusTraversable(false);
    title.setMinWidth(0);
    Boxes.stretched(title);
    setPrefWidth(0);
  }

  @Override
  protected void updateItem(@Nullable AlarmRow row, boolean empty) {
    super.updateItem(row, empty);
    setText(null);
    setGraphic(null);
    setAccessibleText(null);
    if (empty || row == null) {
      return;
    }
    switch (row) {
      case AlarmRow.Alarm(var line) -> show(line);
      case AlarmRow.HistoryEntry(var transition) -> show(transition);
      case AlarmRow.FloodSummary(var summary) ->
          setText(i18n.text(AlarmBoardMsg.FLOOD_MORE, summary) + " …");
    }
  }

  private void show(AlarmLine line) {
    show(line.priority(), line.state(), line.raisedMicros(), describeState(line), line.title());
    boolean narrow = compact.getAsBoolean();
    Labels.showOrHide(remarks, narrow ? "" : AlarmFormatter.describeRow(line, i18n));
    boolean waits = !narrow && line.state().needsAcknowledgement();
    Labels.showOrHide(acknowledge, waits ? i18n.text(AlarmBoardMsg.ACKNOWLEDGE) : "");
    acknowledge.setId("acknowledge-" + line.key().kind().id());
    acknowledge.setOnAction(e -> operator.submit(new AlarmAction.Acknowledge(line.key())));
  }

  private Text describeState(AlarmLine line) {
    Long until = line.shelvedUntilMicros();
    return line.state() == AlarmState.SHELVED && until != null
        ? Text.of(AlarmBoardMsg.SHELVED_UNTIL, time.apply(until))
        : line.state().label();
  }

  private void show(AlarmTransition transition) {
    show(
        transition.alarm().kind().priority(),
        transition.to(),
        transition.atMicros(),
        Text.of(AlarmFormatter.transitionLabel(transition.reason())),
        transition.title());
    Labels.showOrHide(remarks, "");
    Labels.showOrHide(acknowledge, "");
  }

  private void show(
      AlarmPriority urgency, AlarmState in, long atMicros, Text stateWords, Text what) {
    mark.show(urgency, in, i18n);
    priority.setText(i18n.text(AlarmFormatter.name(urgency)));
    when.setText(time.apply(atMicros));
    state.setText(Capitalised.words(i18n.text(stateWords)));
    title.setText(i18n.text(what));
    setAccessibleText(
        String.join(", ", priority.getText(), when.getText(), state.getText(), title.getText()));
    boolean narrow = compact.getAsBoolean();
    Labels.setShown(priority, !narrow);
    Labels.setShown(state, !narrow);
    setGraphic(box);
  }
}
