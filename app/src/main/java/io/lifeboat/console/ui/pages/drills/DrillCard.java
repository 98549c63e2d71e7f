package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * One drill in the catalogue: its title, duration and best score, and the button that starts it.
 */
final class DrillCard extends HBox {
  private static final PseudoClass NEXT = PseudoClass.getPseudoClass("next");
  private static final double MS_PER_MINUTE = 60_000;

  private final I18n i18n;
  private final ActionButton start;

  /**
   * Creates a card.
   *
   * @param isNext whether the course continues with this drill
   * @param onLook called when the user points at it, or moves the focus to it
   */
  DrillCard(
      DrillController.ListEntry offer,
      boolean isNext,
      I18n i18n,
      Runnable onLook,
      Runnable onStart) {
    this.i18n = i18n;
    Drill drill = offer.drill();
    setId("drill-offer-" + drill.id());
    getStyleClass().add("drill-card");
    pseudoClassStateChanged(NEXT, isNext);
    Integer best = offer.best();
    Text result =
        best == null
            ? Text.of(
                DrillCluster.missingProgram(drill).isPresent()
                    ? DrillMsg.CARD_NEEDS_PROGRAM
                    : DrillMsg.CARD_NEW)
            : Text.of(offer.isPassed() ? DrillMsg.CARD_BEST : DrillMsg.CARD_NOT_PASSED, best);
    Text facts =
        Text.of(
            DrillMsg.CARD_FACTS,
            drill.limits().timeMs() / MS_PER_MINUTE,
            drill.initialCluster().nodes(),
            result);
    Label title = Labels.of(drill.title().in(i18n.language()), "drill-card-title");
    Label line =
        Labels.of(
            i18n.text(offer.own() ? Text.of(DrillMsg.CARD_OWN, facts) : facts),
            offer.isPassed() ? "drill-right" : "muted");
    line.setId("drill-facts-" + drill.id());
    VBox words = new VBox(title, line);
    words.setAlignment(Pos.CENTER_LEFT);
    words.setMinWidth(0);
    HBox.setHgrow(words, Priority.ALWAYS);
    start = new ActionButton("drill-start-" + drill.id(), onStart);
    start.setMinWidth(USE_PREF_SIZE);
    start.setOnPreview(onLook);
    start.button().setAccessibleText(i18n.text(DrillMsg.START_NAMED, title.getText()));
    setOnMouseEntered(e -> onLook.run());
    getChildren().addAll(words, start);
  }

  void setStartEnabled(boolean hasSeed) {
    start.show(i18n, DrillMsg.START, hasSeed ? DrillMsg.START_MEANS : DrillMsg.START_SEED, hasSeed);
  }
}
