package io.lifeboat.console.ui.shell.frame;

import io.lifeboat.console.ui.kit.control.Labels;
import java.util.function.DoubleSupplier;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;

/**
 * Shows a message above the footer for a few seconds. It is an overlay, so the layout does not
 * change.
 */
public final class MessageLine extends Label {
  private static final PseudoClass PRESENTED = PseudoClass.getPseudoClass("presented");
  private static final long SHOWN_NANOS = 8_000_000_000L;

  private long untilNanos;
  private DoubleSupplier barHeight = () -> 0;

  public MessageLine() {
    setId("message");
    getStyleClass().add("message-line");
    setWrapText(true);
    setMaxWidth(820);
    setMaxHeight(USE_PREF_SIZE);
    setMouseTransparent(true);
    StackPane.setAlignment(this, Pos.BOTTOM_CENTER);
    clear();
  }

  /** On the stage, a message covers the small line below the caption, and not the picture. */
  public void setPresenting(boolean on) {
    setMaxWidth(on ? Double.MAX_VALUE : 820);
    pseudoClassStateChanged(PRESENTED, on);
  }

  /** Raises the message by the height of a bar, such as that of a replay. */
  public void keepAbove(DoubleSupplier height) {
    barHeight = height;
  }

  public void showMessage(String text) {
    setText(text);
    StackPane.setMargin(this, new Insets(0, 0, Math.max(0, barHeight.getAsDouble()), 0));
    Labels.setShown(this, true);
    untilNanos = System.nanoTime() + SHOWN_NANOS;
  }

  /** Hides the message after its timeout. */
  public void tick(long nowNanos) {
    if (untilNanos != 0 && nowNanos > untilNanos) {
      clear();
    }
  }

  /** Hides the message. */
  public void clear() {
    Labels.setShown(this, false);
    untilNanos = 0;
  }
}
