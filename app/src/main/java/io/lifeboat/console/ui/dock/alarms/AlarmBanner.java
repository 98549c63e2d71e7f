package io.lifeboat.console.ui.dock.alarms;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/**
 * Marks the most urgent unacknowledged alarm in the status bar, and acknowledges it. It always uses
 * the latest state, because a frozen display or a replay must not hide an alarm.
 */
public final class AlarmBanner extends HBox {
  /** For this long after the alarm changes, a click may have been meant for the previous one. */
  private static final long GRACE_NANOS = 500_000_000L;

  private final Display display;
  private final AlarmOperator operator;
  private final I18n i18n;
  private final AlarmMark mark = new AlarmMark();
  private final ActionButton button = new ActionButton("banner-acknowledge", this::acknowledge);
  private final AlarmBlink blink = new AlarmBlink(this);
  private @Nullable AlarmKey alarm;
  private long replacedAtNanos;

  public AlarmBanner(Display display, AlarmOperator operator, I18n i18n) {
    this.display = display;
    this.operator = operator;
    this.i18n = i18n;
    setId("alarm-banner");
    getStyleClass().add("alarm-banner");
    setMinWidth(USE_PREF_SIZE);
    setFillHeight(false);
    button.button().setGraphic(mark);
    getChildren().add(Boxes.uncut(button));
    Labels.setShown(this, false);
  }

  /** Draws the alarms of this state. */
  public void show(ConsoleState latest, long nowNanos) {
    AlarmBannerModel model = AlarmBannerModel.of(latest.visibleAlarms()).orElse(null);
    AlarmKey next = model == null ? null : model.line().key();
    if (alarm != null && next != null && !alarm.equals(next)) {
      replacedAtNanos = nowNanos;
    }
    alarm = next;
    // A trainee must also acknowledge the alarms that have cleared.
    boolean waits = model != null && (model.isShown() || latest.ledger().hidden());
    if (model != null) {
      mark.show(model.line().priority(), model.line().state(), i18n);
      button.show(i18n.text(AlarmBoardMsg.ACKNOWLEDGE_KEY), describe(model), waits && isSettled());
    } else {
      // Disabling takes the focus away, so that Enter cannot trigger the next button.
      button.show("", "", false);
    }
    Labels.setShown(this, waits);
    blink.show(nowNanos, waits && !display.reduceMotionProperty().get());
  }

  private String describe(AlarmBannerModel model) {
    Text title =
        display.isLive() ? model.title() : Text.of(AlarmBoardMsg.BANNER_LIVE, model.title());
    Text priority = AlarmFormatter.describePriority(model.line().priority());
    return Stream.of(title, priority, model.more(), model.flood())
        .filter(Objects::nonNull)
        .map(i18n::text)
        .collect(Collectors.joining("\n"));
  }

  /** Acknowledges the marked alarm, unless it has only just replaced another. */
  public void acknowledge() {
    if (alarm != null && isSettled()) {
      operator.submit(new AlarmAction.Acknowledge(alarm));
    }
  }

  /** The alarm that is acknowledged next, even if it has cleared; null for none. */
  public @Nullable AlarmKey alarm() {
    return alarm;
  }

  /** An alarm that has just replaced another one cannot have been read yet. */
  private boolean isSettled() {
    return replacedAtNanos == 0 || System.nanoTime() - replacedAtNanos > GRACE_NANOS;
  }
}
