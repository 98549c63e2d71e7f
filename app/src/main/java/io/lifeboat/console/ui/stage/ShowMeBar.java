package io.lifeboat.console.ui.stage;

import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import java.util.List;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/** Above the stage during <em>Show me</em>: where the user is, and the ways on and back. */
final class ShowMeBar extends HBox {
  private final I18n i18n;
  private final Button pause;
  private final Button next;

  ShowMeBar(I18n i18n, Runnable onPause, Runnable onNext, Runnable onBack) {
    this.i18n = i18n;
    setId("show-me");
    pause = Buttons.of("show-me-pause", onPause);
    next = Buttons.of("show-me-next", i18n.bind(PresentMsg.SHOW_NEXT), onNext);
    Button back = Buttons.of("show-me-back", i18n.bind(PresentMsg.SHOW_BACK), onBack, "accent");
    getChildren().add(Boxes.stretched(Labels.bound(i18n.bind(PresentMsg.SHOW_WHERE))));
    for (Button button : List.of(pause, next, back)) {
      // Each names its key. With the focus, it would take Space from the pause.
      button.setFocusTraversable(false);
      getChildren().add(Boxes.uncut(button));
    }
    setMaxHeight(USE_PREF_SIZE);
    StackPane.setAlignment(this, Pos.TOP_CENTER);
    setVisible(false);
  }

  /** Shows the bar. It lies on top of the stage and the closing card, which both make room. */
  void showAbove(BorderPane stage, Node card) {
    Region spacer = new Region();
    spacer.minHeightProperty().bind(heightProperty());
    stage.setTop(spacer);
    heightProperty()
        .subscribe(px -> StackPane.setMargin(card, new Insets(px.doubleValue(), 0, 0, 0)));
    setVisible(true);
  }

  void show(Talk talk) {
    pause.setText(
        i18n.text(talk.run().isPaused() ? PresentMsg.SHOW_RESUME : PresentMsg.SHOW_PAUSE));
    pause.setDisable(talk.phase() != Talk.Phase.SCRIPT);
    next.setDisable(talk.phase() != Talk.Phase.SCRIPT && talk.phase() != Talk.Phase.IMPROVISING);
  }
}
