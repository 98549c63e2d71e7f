package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.Measure;
import java.util.HashMap;
import java.util.Map;
import javafx.event.Event;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/** Notes the figures that the stage shows, to hold the closing card against them. */
final class SeenFigures {
  private final GuiTest window;
  private final Demo demo;
  private final Map<Integer, String> seen = new HashMap<>();

  SeenFigures(GuiTest window, Demo demo) {
    this.window = window;
    this.demo = demo;
  }

  /**
   * Reads the figure and presses a key in one frame, because a live figure may change in the next.
   * Only the first showing of a part counts.
   */
  void noteAndPress(int number, KeyCode key) throws Exception {
    Measure measure = demo.part(number).figure();
    window.pauseAsSpeaker();
    window.onFx(() -> {
      if (measure != null) {
        String id =
            window.isThere("caption-figure")
                ? "caption-figure"
                : measure == Measure.LOST ? "stage-lost" : "stage-unserved";
        seen.putIfAbsent(number, window.textOf(id));
      }
      Scene scene = window.stage().getScene();
      Event.fireEvent(
          scene.getRoot(),
          new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false));
      Event.fireEvent(
          scene.getRoot(),
          new KeyEvent(KeyEvent.KEY_RELEASED, "", "", key, false, false, false, false));
      return null;
    });
  }

  void assertCardShowsThem() throws Exception {
    int column = 0;
    String before = "";
    for (int number = 1; number <= demo.parts().size(); number++) {
      Demo.Part part = demo.part(number);
      before = part.chapter() == null ? before : "";
      column += part.lesson() == null ? 0 : 1;
      String rule = "closing-rule-" + column;
      if (part.lesson() != null) {
        assertThat(window.onFx(() -> window.textOf(rule))).isEqualTo(part.lesson().english());
      }
      if (part.lesson() != null && part.figure() != null) {
        String id = "closing-figure-" + column;
        String[] shown = window.onFx(() -> window.textOf(id)).split(" → ", -1);
        assertThat(shown[shown.length - 1])
            .as("part %d", number)
            .isEqualTo(seen.get(number))
            .containsPattern("\\d");
        if (shown.length > 1) {
          assertThat(before.split(" ", -1)[0])
              .as("before part %d", number)
              .isEqualTo(shown[0].split(" ", -1)[0]);
        }
      } else if (part.figure() != null) {
        before = seen.get(number);
      }
    }
    assertThat(column).isPositive();
  }
}
