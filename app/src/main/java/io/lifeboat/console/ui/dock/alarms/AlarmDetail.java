package io.lifeboat.console.ui.dock.alarms;

import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmState;
import io.lifeboat.console.application.state.alarm.AlarmSummary;
import io.lifeboat.console.application.state.alarm.ShelvingPeriod;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The details of one alarm: its state, times, actions and catalogue texts. */
final class AlarmDetail extends VBox {
  private static final int PAST_LINES = 12;

  private final AlarmOperator operator;
  private final I18n i18n;
  private final LongFunction<String> time;
  private final AlarmMark mark = new AlarmMark();
  private final Label title = Labels.wrapping("detail-title");
  private final Label state = Labels.wrapping("muted");
  private final ActionButton acknowledge;
  private final ActionButton unshelve;
  private final Map<ShelvingPeriod, ActionButton> shelve = new EnumMap<>(ShelvingPeriod.class);
  private final AlarmAdvice advice;
  private final Label past = Labels.wrapping();
  private @Nullable AlarmKey alarm;

  AlarmDetail(AlarmOperator operator, I18n i18n, LongFunction<String> time, Runnable close) {
    this.operator = operator;
    this.i18n = i18n;
    this.time = time;
    setId("alarm-detail");
    getStyleClass().addAll("occurrence-detail");
    Boxes.stretched(title);
    state.setId("alarm-detail-state");
    past.setId("alarm-detail-past");
    acknowledge =
        new ActionButton("alarm-acknowledge", () -> submit(AlarmAction.Acknowledge::new), "small");
    unshelve = new ActionButton("alarm-unshelve", () -> submit(AlarmAction.Unshelve::new), "small");
    advice = new AlarmAdvice(operator, i18n);
    Label history = Labels.line(i18n.bind(AlarmBoardMsg.HISTORY_OF_IT), "column-head");
    HBox head = new HBox(8, mark, title, Buttons.close("alarm-detail-close", i18n, close));
    getChildren().addAll(head, state, actions(), advice, history, past);
  }

  private FlowPane actions() {
    FlowPane row = new FlowPane(6, 6, acknowledge);
    row.setAlignment(Pos.CENTER_LEFT);
    for (ShelvingPeriod each : ShelvingPeriod.values()) {
      ActionButton button =
          new ActionButton(
              "shelve-" + each.minutes(),
              () -> submit(key -> new AlarmAction.Shelve(key, each)),
              "small");
      shelve.put(each, button);
      row.getChildren().add(button);
    }
    row.getChildren().addAll(unshelve, Labels.line(i18n.bind(AlarmBoardMsg.SHELVE_MEANS), "muted"));
    return row;
  }

  private void submit(Function<AlarmKey, AlarmAction> action) {
    AlarmKey key = alarm;
    if (key != null) {
      operator.submit(action.apply(key));
    }
  }

  void show(AlarmKey key, AlarmSummary alarms) {
    alarm = key;
    AlarmLine line =
        alarms.activeAndShelved().filter(each -> each.key().equals(key)).findFirst().orElse(null);
    AlarmState now = line == null ? AlarmState.NORMAL : line.state();
    mark.show(line == null ? key.kind().priority() : line.priority(), now, i18n);
    title.setText(i18n.text(line == null ? key.title() : line.title()));
    state.setText(describeState(key, line));
    showActions(now);
    advice.show(key, line);
    past.setText(describeHistory(key, alarms));
  }

  private void showActions(AlarmState now) {
    boolean waits = now.needsAcknowledgement();
    acknowledge.show(
        i18n,
        AlarmBoardMsg.ACKNOWLEDGE,
        waits ? AlarmBoardMsg.ACKNOWLEDGE_LINE : AlarmBoardMsg.ACKNOWLEDGE_NOT,
        waits);
    shelve.forEach((each, button) ->
        button.show(
            i18n.text(AlarmFormatter.shelveLabel(each)),
            i18n.text(AlarmBoardMsg.SHELVE_LINE, each.minutes()),
            true));
    boolean shelved = now == AlarmState.SHELVED;
    unshelve.show(
        i18n,
        AlarmBoardMsg.UNSHELVE,
        shelved ? AlarmBoardMsg.UNSHELVE_LINE : AlarmBoardMsg.UNSHELVE_NOT,
        shelved);
  }

  private String describeState(AlarmKey key, @Nullable AlarmLine line) {
    List<String> words = new ArrayList<>();
    words.add(
        i18n.text(
            AlarmFormatter.describePriority(
                line == null ? key.kind().priority() : line.priority())));
    if (line == null) {
      words.add(i18n.text(AlarmState.NORMAL.label()));
      return String.join(" · ", words);
    }
    words.add(i18n.text(line.state().label()));
    if (line.raises() > 0) {
      words.add(i18n.text(AlarmBoardMsg.RAISED_AT, time.apply(line.raisedMicros())));
    }
    add(words, AlarmBoardMsg.GONE_AT, line.clearedMicros());
    add(words, AlarmBoardMsg.ACKNOWLEDGED_AT, line.acknowledgedMicros());
    add(words, AlarmBoardMsg.SHELVED_UNTIL, line.shelvedUntilMicros());
    String repeats = AlarmFormatter.describeRepeats(line, i18n);
    if (!repeats.isEmpty()) {
      words.add(repeats);
    }
    return String.join(" · ", words);
  }

  private void add(List<String> words, AlarmBoardMsg key, @Nullable Long atMicros) {
    if (atMicros != null) {
      words.add(i18n.text(key, time.apply(atMicros)));
    }
  }

  private String describeHistory(AlarmKey key, AlarmSummary alarms) {
    List<String> lines =
        alarms.history().reversed().stream()
            .filter(each -> each.alarm().equals(key))
            .limit(PAST_LINES)
            .map(each ->
                time.apply(each.atMicros())
                    + "  "
                    + i18n.text(AlarmFormatter.transitionLabel(each.reason())))
            .toList();
    return lines.isEmpty() ? i18n.text(AlarmBoardMsg.HISTORY_NONE) : String.join("\n", lines);
  }
}
