package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.layout.StackPane;

/** The replicas as the stage shows them: their checksums and first values, without controls. */
public final class ReplicasPicture extends StackPane {
  private static final int ROWS = 4;

  private final ReplicaTable table;

  public ReplicasPicture(Actions actions, I18n i18n) {
    setId("stage-replicas");
    table = new ReplicaTable(ROWS, actions, i18n, () -> {}, key -> {});
    getChildren().add(table);
    setMinSize(0, 0);
  }

  public void show(ConsoleState state) {
    table.show(state, ColumnHead.all(state));
  }
}
