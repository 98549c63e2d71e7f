package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;

/** The buttons below the legend: follow the present, zoom out, zoom in and show the whole run. */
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
    addWord(
        Buttons.withText(follow, "timeline-follow", i18n.bind(TimelineMsg.NOW)),
        TimelineMsg.FOLLOW_NOW);
    follow
        .selectedProperty()
        .addListener((o, was, is) -> {
          if (notifiesChanges) {
            onFollow.accept(is);
          }
        });
    addWord(
        Buttons.of("timeline-all", i18n.bind(TimelineMsg.ALL), wholeRun), TimelineMsg.WHOLE_RUN);
    addButton(
        "timeline-zoom-out", TimelineMsg.ZOOM_OUT, MaterialDesignM.MAGNIFY_MINUS_OUTLINE, out);
    addButton("timeline-zoom-in", TimelineMsg.ZOOM_IN, MaterialDesignM.MAGNIFY_PLUS_OUTLINE, in);
  }

  private void addWord(ButtonBase button, TimelineMsg meaning) {
    button.getStyleClass().addAll("small", "icon-toggle");
    button.setTooltip(Tooltips.bound(i18n.bind(meaning)));
    button.accessibleTextProperty().bind(i18n.bind(meaning));
    getChildren().add(button);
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
