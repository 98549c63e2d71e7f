package io.lifeboat.console.ui.kit.theme;

import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleObjectProperty;

/** The current theme and text size. */
public final class Appearance {
  public static final double SMALLEST = 0.8;
  public static final double LARGEST = 2.0;
  private static final double STEP = 0.1;

  /** The text scale in a presentation, legible from the back row. */
  private static final double PRESENTED = 1.5;

  /** In a smaller window than this, a presentation's text shrinks in proportion. */
  private static final double STAGE_WIDTH = 1280;

  private static final double STAGE_HEIGHT = 720;

  private final ObjectProperty<Theme> theme;
  private final DoubleProperty textScale;
  private double ordinaryScale;
  private boolean presenting;

  /** The text scale of a presentation in a window that is large enough. */
  private double presentedScale = PRESENTED;

  private double windowShare = 1;

  public Appearance(Theme theme, double textScale) {
    this.theme = new SimpleObjectProperty<>(this, "theme", theme);
    this.textScale =
        new SimpleDoubleProperty(this, "textScale", Math.clamp(textScale, SMALLEST, LARGEST));
  }

  public ObjectProperty<Theme> themeProperty() {
    return theme;
  }

  public Theme theme() {
    return theme.get();
  }

  public DoubleProperty textScaleProperty() {
    return textScale;
  }

  public double textScale() {
    return textScale.get();
  }

  /**
   * Uses large text and high contrast during a presentation. Changes made in that time are not
   * kept.
   */
  public void setPresenting(boolean on) {
    if (on == presenting) {
      return;
    }
    if (on) {
      ordinaryScale = textScale.get();
    }
    presenting = on;
    theme.set(theme.get().withContrast(on));
    presentedScale = Math.max(PRESENTED, ordinaryScale);
    textScale.set(on ? fittedScale() : ordinaryScale);
  }

  /** Fits a presentation's text to its window, so that the caption leaves room for the picture. */
  public void setWindowSize(double width, double height) {
    double share = Math.min(1, Math.min(width / STAGE_WIDTH, height / STAGE_HEIGHT));
    if (share > 0 && share != windowShare) {
      windowShare = share;
      if (presenting) {
        textScale.set(fittedScale());
      }
    }
  }

  /** It changes in steps, because each change styles the whole window again. */
  private double fittedScale() {
    return rounded(presentedScale * windowShare);
  }

  /** The text size outside of a presentation. */
  public double normalTextScale() {
    return presenting ? ordinaryScale : textScale.get();
  }

  public void switchTheme() {
    theme.set(theme.get().opposite());
  }

  public void increaseTextSize() {
    scaleTo(textScale.get() + STEP);
  }

  public void decreaseTextSize() {
    scaleTo(textScale.get() - STEP);
  }

  public void resetTextSize() {
    scaleTo(1);
  }

  private void scaleTo(double scale) {
    presentedScale = rounded(scale) / windowShare;
    textScale.set(rounded(scale));
  }

  private static double rounded(double scale) {
    return Math.clamp(Math.round(scale * 10) / 10.0, SMALLEST, LARGEST);
  }
}
