package io.lifeboat.console.ui.dock.safety;

import io.lifeboat.console.application.recording.linearizability.ConflictDiagramModel;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The picture of operations without a legal order, with its legend; hidden when there is none. */
final class ConflictSection extends VBox {
  private final I18n i18n;
  private final ConflictDiagram diagram = new ConflictDiagram();
  private final Label legend;

  ConflictSection(I18n i18n) {
    this.i18n = i18n;
    getStyleClass().add("conflict-section");
    legend = Labels.bound(i18n.bind(LinearizabilityMsg.LEGEND), "safety-meaning");
    ScrollPane scroll = new ScrollPane(diagram);
    scroll.getStyleClass().add("conflict-scroll");
    scroll.setVbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    scroll.setMinHeight(USE_PREF_SIZE);
    getChildren().addAll(scroll, legend);
    show(null);
  }

  void show(@Nullable ConflictDiagramModel conflict) {
    Labels.setShown(this, conflict != null);
    if (conflict != null) {
      diagram.show(conflict.layout(Messages.of(i18n.language())));
    }
  }
}
