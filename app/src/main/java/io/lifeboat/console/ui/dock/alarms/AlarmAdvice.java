package io.lifeboat.console.ui.dock.alarms;

import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.ResponsiveColumns;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/**
 * Shows an alarm's cause, consequence, guidance and related display. The parts are stacked if they
 * do not fit side by side.
 */
final class AlarmAdvice extends StackPane {
  private static final double COLUMN_WIDTH = 270;

  private final AlarmOperator operator;
  private final I18n i18n;
  private final Label cause;
  private final Label consequence;
  private final Label guidance;
  private final Label evidence = new Label();
  private final Label following;
  private final Button open;
  private @Nullable AlarmKey alarm;

  AlarmAdvice(AlarmOperator operator, I18n i18n) {
    this.operator = operator;
    this.i18n = i18n;
    getStyleClass().add("alarm-advice");
    setId("alarm-detail-advice");
    cause = Labels.withId(Labels.wrapping(), "alarm-detail-cause");
    consequence = Labels.withId(Labels.wrapping(), "alarm-detail-consequence");
    guidance = Labels.withId(Labels.wrapping(), "alarm-detail-guidance");
    following = Labels.withId(Labels.wrapping(), "alarm-detail-following");
    evidence.setId("alarm-detail-evidence");
    evidence.setWrapText(true);
    open = Buttons.of("alarm-detail-open-display", this::openDisplay, "small");
    getChildren()
        .add(
            new ResponsiveColumns(
                COLUMN_WIDTH,
                Boxes.column(
                    "alarm-advice-column",
                    Labels.line(i18n.bind(AlarmBoardMsg.CAUSE), "column-head"),
                    cause,
                    evidence),
                Boxes.column(
                    "alarm-advice-column",
                    Labels.line(i18n.bind(AlarmBoardMsg.CONSEQUENCE), "column-head"),
                    consequence,
                    following),
                Boxes.column(
                    "alarm-advice-column",
                    Labels.line(i18n.bind(AlarmBoardMsg.WHAT_TO_DO), "column-head"),
                    guidance,
                    open)));
  }

  /** Shows the catalogue's texts, and the alarm's current state, if it is listed. */
  void show(AlarmKey key, @Nullable AlarmLine line) {
    alarm = key;
    Text seen = line == null || key.kind().hasDetailsInTitle() ? null : line.evidence();
    showFollowing(line == null ? List.of() : line.consequences());
    AlarmKind kind = key.kind();
    cause.setText(i18n.text(kind.cause()));
    consequence.setText(i18n.text(kind.consequence()));
    guidance.setText(i18n.text(kind.guidance()));
    Labels.showOrHide(evidence, seen == null ? null : i18n.text(AlarmBoardMsg.EVIDENCE, seen));
    open.setText(i18n.text(AlarmBoardMsg.OPEN_DISPLAY, kind.display().label()));
  }

  private void showFollowing(List<AlarmLine> lines) {
    String titles =
        lines.stream()
            .map(AlarmFormatter::describeIncluded)
            .map(i18n::text)
            .collect(Collectors.joining("; "));
    Labels.showOrHide(
        following, titles.isEmpty() ? null : i18n.text(AlarmBoardMsg.FOLLOWING, titles));
  }

  private void openDisplay() {
    AlarmKey key = alarm;
    if (key != null) {
      operator.open(key.kind().display(), key);
    }
  }
}
