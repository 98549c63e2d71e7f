package io.lifeboat.console.ui.stage;

import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import java.util.Collection;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Covers the stage before a talk, and while its cluster is brought to the situation of a part. */
final class TitleCard extends VBox {
  private final I18n i18n;
  private final Label title = Labels.wrapping();
  private final Label chapters = Labels.wrapping();
  private final Label newCluster;
  private final Label line = Labels.of("", "muted");

  TitleCard(I18n i18n) {
    this.i18n = i18n;
    setId("title-card");
    title.setId("title-card-title");
    chapters.setId("title-card-chapters");
    line.setId("title-card-line");
    newCluster = Labels.bound(i18n.bind(PresentMsg.TITLE_NEW_CLUSTER), "new-cluster");
    newCluster.setId("title-card-new-cluster");
    getChildren().addAll(title, chapters, newCluster, line);
    setVisible(false);
  }

  void show(Talk talk) {
    Demo demo = talk.demo();
    title.setText(demo.title().in(i18n.language()));
    Collection<Demo.Chapter> shown =
        talk.number() == 0
            ? demo.chapters().values()
            : demo.chapters().headMap(talk.number(), true).sequencedValues().reversed().stream()
                .limit(1)
                .toList();
    chapters.setText(
        shown.stream()
            .map(each -> each.title().in(i18n.language()))
            .collect(Collectors.joining("  ·  ")));
    Labels.setShown(newCluster, talk.hasJustChangedCluster());
    if (talk.phase() == Talk.Phase.TITLE || talk.number() == 0) {
      line.setText(i18n.text(demo.isAuto() ? PresentMsg.TITLE_AUTO : PresentMsg.TITLE_LINE));
    } else {
      line.setText(i18n.text(PresentMsg.DEMO_PREPARING, talk.number(), demo.parts().size()));
    }
  }
}
