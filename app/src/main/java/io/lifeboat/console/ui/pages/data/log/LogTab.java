package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import javafx.scene.layout.BorderPane;

/** Shows the logs in the way that suits the cluster's algorithm. */
public final class LogTab extends BorderPane {
  private final Lazy<LogPanel> raft;
  private final Lazy<SlotsPanel> paxos;

  public LogTab(Display display, Actions actions, I18n i18n, Appearance appearance) {
    raft = new Lazy<>(() -> new LogPanel(display, actions, i18n, appearance));
    paxos = new Lazy<>(() -> new SlotsPanel(i18n));
    show(display.shown());
  }

  public void show(ConsoleState state) {
    switch (state.run().algorithm()) {
      case RAFT -> {
        setCenter(raft.get());
        raft.get().show(state);
      }
      case PAXOS -> {
        setCenter(paxos.get());
        paxos.get().show(state);
      }
    }
  }
}
