package io.lifeboat.console.ui.replicas;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.display.Display;
import io.lifeboat.console.ui.i18n.I18n;
import javafx.scene.layout.Region;

/** The first tab of the Data page. */
public final class ReplicasTab extends Region {
  public ReplicasTab(Display display, Actions actions, I18n i18n) {
    setId("replicas");
  }

  public void show(ConsoleState state) {}
}
