package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Lazy;
import javafx.scene.layout.BorderPane;

/** Shows the logs in the way that suits the cluster's algorithm. */
public final class LogTab extends BorderPane {
  private final Lazy<LogPanel> raft;
  private final Lazy<SlotsPanel> paxos;

  public LogTab(ViewContext context) {
    raft = new Lazy<>(() -> new LogPanel(context));
    paxos = new Lazy<>(() -> new SlotsPanel(context.i18n()));
    show(context.display().shown());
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
