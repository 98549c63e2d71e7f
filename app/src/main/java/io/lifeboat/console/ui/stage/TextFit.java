package io.lifeboat.console.ui.stage;

import java.util.List;
import javafx.beans.value.ObservableDoubleValue;
import javafx.css.PseudoClass;
import javafx.scene.layout.Region;

/**
 * Gives a view the largest text with which it fits. A projector has few pixels or many, and the
 * audience sits equally far from it.
 *
 * @param widthEms the room that the view needs, in units of its text size
 */
record TextFit(double widthEms, double heightEms) {
  /** The text sizes that the style sheet has, in pixels. */
  private static final List<Integer> SIZES =
      List.of(11, 12, 13, 15, 16, 18, 20, 22, 26, 30, 36, 44);

  <T extends Region> T apply(T view, ObservableDoubleValue width) {
    Runnable fit =
        () -> {
          double px = Math.min(width.get() / widthEms, view.getHeight() / heightEms);
          int size = SIZES.stream().filter(each -> each <= px).reduce(SIZES.getFirst(), Math::max);
          for (int each : SIZES) {
            view.pseudoClassStateChanged(PseudoClass.getPseudoClass("px" + each), each == size);
          }
        };
    view.setMinSize(0, 0);
    view.getStyleClass().add("stage-picture");
    view.heightProperty().subscribe(fit);
    width.subscribe(fit);
    return view;
  }
}
