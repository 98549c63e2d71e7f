package io.lifeboat.console.ui.pages.comparison;

import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.scenario.comparison.RingTimeline;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Mark;
import io.lifeboat.console.ui.kit.control.RoleMark;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The nodes of one compared algorithm at a chosen time, each with its term or ballot. */
final class SmallRing extends VBox {
  private static final double RADIUS = 70;
  private static final double MARK = 36;
  private static final double WIDER = 1.5;

  private final RingTimeline timeline;
  private final I18n i18n;
  private final StackPane ring = new StackPane();
  private final Label sentence = Labels.plain("panel-heading");

  SmallRing(RingTimeline timeline, I18n i18n) {
    this.timeline = timeline;
    this.i18n = i18n;
    Label rule = Labels.of(i18n.text(timeline.eligibilityRule()));
    ring.setMinHeight(2 * (RADIUS + MARK));
    sentence.setId("compare-ring-" + timeline.algorithm().word());
    setAlignment(Pos.BOTTOM_CENTER);
    setPrefWidth(4 * RADIUS);
    HBox.setHgrow(this, Priority.ALWAYS);
    getChildren().addAll(rule, ring, sentence);
  }

  void show(long ms) {
    List<RingTimeline.NodeSample> nodes = timeline.nodesAt(ms);
    long leading = timeline.leaderAt(ms).map(RingTimeline.NodeSample::term).orElse(0L);
    ring.getChildren().clear();
    for (int i = 0; i < nodes.size(); i++) {
      RingTimeline.NodeSample node = nodes.get(i);
      RoleMark mark = new RoleMark(node.node().toString(), MARK);
      mark.setMark(
          Mark.of(
              node.status(),
              node.role(),
              node.role() == Role.LEADER && node.term() < leading,
              node.cutOff()));
      Label card = new Label(String.valueOf(node.term()), mark);
      card.setContentDisplay(ContentDisplay.TOP);
      card.setGraphicTextGap(0);
      double angle = 2 * Math.PI * i / nodes.size();
      card.setTranslateX(WIDER * RADIUS * Math.sin(angle));
      card.setTranslateY(-RADIUS * Math.cos(angle));
      ring.getChildren().add(card);
    }
    sentence.setText(i18n.text(timeline.describeAt(ms)));
  }
}
