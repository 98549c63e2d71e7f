package io.lifeboat.console.ui.shell.status;

import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/** The quiet line below the headline: who leads, the reserve, and the writes. */
final class StatusLine extends HBox {
  private static final PseudoClass CROWDED = PseudoClass.getPseudoClass("crowded");

  private final I18n i18n;
  private final Label leader = part("status-leader");
  private final Label quorum = part("status-quorum");
  private final Label writeTime = part("status-write-time");
  private final Label writes = part("status-writes");
  private final Label tolerance = part("status-tolerance");
  private final Label clock = Labels.withId(Labels.plain(), "status-clock");
  private boolean isClockAlone;
  private @Nullable StatusModel shown;

  StatusLine(I18n i18n) {
    this.i18n = i18n;
    getStyleClass().add("status-line");
    setMinWidth(0);
    leader.setGraphic(null);
    writes.setTooltip(Tooltips.bound(i18n.bind(FrameMsg.WRITES_MEANS)));
    getChildren().addAll(clock, leader, quorum, writeTime, writes, tolerance);
    Labels.setShown(clock, false);
    widthProperty().subscribe(this::fit);
  }

  private static Label part(String id) {
    return Boxes.uncut(Labels.withId(new Label("", new Label("·")), id));
  }

  void show(StatusModel model, ClockLine aboutClock) {
    String text = aboutClock.parts().stream().map(i18n::text).collect(Collectors.joining(" · "));
    if (!text.equals(clock.getText())) {
      Labels.showOrHide(clock, text);
      isClockAlone = aboutClock.isAlone();
      clock.setMinWidth(isClockAlone ? 0 : USE_PREF_SIZE);
      fit();
    }
    if (model.equals(shown) && i18n.text(model.leader()).equals(leader.getText())) {
      return;
    }
    shown = model;
    int length = textLength();
    leader.setText(i18n.text(model.leader()));
    quorum.setText(i18n.text(model.quorum()));
    writeTime.setText(model.writeTime() == null ? "" : i18n.text(model.writeTime()));
    writes.setText(i18n.text(model.writes()));
    Labels.setTroubled(writes, model.writesTone() == StatusModel.Tone.DOWN);
    tolerance.setText(model.tolerance() == null ? "" : i18n.text(model.tolerance()));
    // Fitting applies styles, which is too costly for every new count of writes.
    if (textLength() != length) {
      fit();
    }
  }

  private int textLength() {
    return Stream.of(leader, quorum, writeTime, writes, tolerance)
        .mapToInt(part -> part.getText().length())
        .sum();
  }

  /** A line that is too long gets smaller type, and then loses what the pages also show. */
  private void fit() {
    Stream.of(quorum, writes).forEach(part -> Labels.setShown(part, !isClockAlone));
    Labels.setShown(tolerance, !isClockAlone && !tolerance.getText().isEmpty());
    Labels.setShown(writeTime, !isClockAlone && !writeTime.getText().isEmpty());
    showLeader(!isClockAlone);
    pseudoClassStateChanged(CROWDED, false);
    pseudoClassStateChanged(CROWDED, isTooLong());
    showLeader(!isClockAlone && !isTooLong());
    if (isTooLong()) {
      Labels.setShown(tolerance, false);
      boolean isNeeded = !clock.isVisible() && !writeTime.isVisible();
      Labels.setShown(writes, isNeeded || (!isClockAlone && !isTooLong()));
      Labels.setShown(writeTime, writeTime.isVisible() && !isTooLong());
    }
  }

  /** No dot stands before the first part. */
  private void showLeader(boolean isShown) {
    Labels.setShown(leader, isShown);
    quorum.setContentDisplay(isShown ? ContentDisplay.LEFT : ContentDisplay.TEXT_ONLY);
  }

  private boolean isTooLong() {
    applyCss();
    return getWidth() > 0 && computePrefWidth(-1) > getWidth();
  }
}
