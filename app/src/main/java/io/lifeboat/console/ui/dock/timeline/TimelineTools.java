package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/**
 * The buttons below the lane names: follow the present, zoom out, zoom in and show the whole run.
 */
final class TimelineTools extends HBox {
  private final I18n i18n;
  private final ToggleButton follow = new ToggleButton();
  private boolean notifiesChanges = true;

  TimelineTools(
      I18n i18n, Consumer<Boolean> onFollow, Runnable in, Runnable out, Runnable wholeRun) {
    this.i18n = i18n;
    setId("timeline-tools");
    getStyleClass().add("timeline-tools");
    setAlignment(Pos.CENTER_LEFT);
    Buttons.withIcon(
        follow,
        "timeline-follow",
        MaterialDesignA.ARROW_COLLAPSE_RIGHT,
        i18n.bind(TimelineMsg.FOLLOW_NOW),
        "small",
        "icon-toggle");
    getChildren().add(follow);
    follow
        .selectedProperty()
        .addListener(
            (o, was, is) -> {
              if (notifiesChanges) {
                onFollow.accept(is);
              }
            });
    addButton("timeline-zoom-out", TimelineMsg.ZOOM_OUT, MaterialDesignM.MINUS, out);
    addButton("timeline-zoom-in", TimelineMsg.ZOOM_IN, MaterialDesignP.PLUS, in);
    addButton(
        "timeline-all", TimelineMsg.WHOLE_RUN, MaterialDesignA.ARROW_EXPAND_HORIZONTAL, wholeRun);
  }

  private void addButton(String id, TimelineMsg name, Ikon icon, Runnable run) {
    getChildren().add(Buttons.icon(id, icon, i18n.bind(name), run, "small", "icon-toggle"));
  }

  /** Updates the follow button without triggering it. */
  void setFollowing(boolean on) {
    notifiesChanges = false;
    follow.setSelected(on);
    notifiesChanges = true;
  }
}
