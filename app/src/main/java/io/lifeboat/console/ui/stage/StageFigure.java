package io.lifeboat.console.ui.stage;

import io.lifeboat.console.application.state.headline.WriteCount;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Measure;
import io.lifeboat.console.application.training.demo.PartFigure;
import io.lifeboat.console.ui.dock.clients.ServiceFormatter;
import io.lifeboat.console.ui.kit.control.DurationFormatter;
import io.lifeboat.console.ui.kit.control.Figure;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A figure of a demonstration. */
final class StageFigure extends Figure {
  private static final String NONE = "–";

  private static final KeysByName<Measure> NAMES =
      KeysByName.of(Measure.class, PresentMsg.class, "measure-*");

  private final I18n i18n;

  StageFigure(String id, I18n i18n) {
    super(id);
    this.i18n = i18n;
    getStyleClass().add("stage-figure");
  }

  /** Shows a part's figure, after the one that it is compared with, if any. */
  void show(@Nullable PartFigure before, PartFigure reading) {
    String value = format(reading);
    if (before != null) {
      String earlier = format(before);
      // A common unit is named once: "50 → 100 %".
      String unit = value.replaceFirst("^[\\d.,]+", "");
      value = earlier.replaceFirst(Pattern.quote(unit) + "$", "") + " → " + value;
    }
    show(value, NAMES.text(reading.measure()));
  }

  private String format(PartFigure reading) {
    if (reading.value().isEmpty()) {
      return NONE;
    }
    double value = reading.value().getAsDouble();
    return switch (reading.measure()) {
      case FOUND, UNSERVED, WRITE -> DurationFormatter.of((long) value, i18n);
      case CRITICAL, SERVED -> ServiceFormatter.percent(value, i18n);
      case FAILED, TERM, LOST -> i18n.number(value, 0);
      case NODES -> i18n.text(PresentMsg.NODES_OF, (int) value, reading.voters());
    };
  }

  void showTime(@Nullable Long micros, MessageKey name) {
    show(micros == null ? NONE : DurationFormatter.of(micros, i18n), Text.of(name));
  }

  private void showCount(long count, Text name) {
    show(i18n.number((double) count, 0), name);
  }

  void showWritten(@Nullable WriteCount writes) {
    show(
        writes == null ? NONE : i18n.number((double) writes.written(), 0),
        Text.of(PresentMsg.FIGURE_WRITTEN));
  }

  void showLost(@Nullable WriteCount writes) {
    Long lost = writes == null ? null : writes.lost();
    if (lost == null) {
      show("?", Text.of(PresentMsg.FIGURE_LOST_NOT_KNOWN));
    } else {
      showCount(lost, Text.of(PresentMsg.FIGURE_LOST));
    }
    setTroubled(lost != null && lost > 0);
  }

  private void show(String text, Text name) {
    show(text, i18n.text(name));
  }
}
