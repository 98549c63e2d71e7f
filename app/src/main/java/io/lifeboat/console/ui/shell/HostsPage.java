package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.control.Lazy;
import io.lifeboat.console.ui.display.Display;
import io.lifeboat.console.ui.etcd.EtcdPanel;
import io.lifeboat.console.ui.hosts.ProcessesOffer;
import io.lifeboat.console.ui.hosts.SurroundingsPanel;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.function.Supplier;
import javafx.scene.layout.BorderPane;

/** Shows where the nodes run, in the way that suits the cluster's engine. */
final class HostsPage extends BorderPane {
  private final Lazy<SurroundingsPanel> hosts;
  private final Lazy<EtcdPanel> etcd;

  HostsPage(Display display, Actions actions, I18n i18n, Supplier<ProcessesOffer> processes) {
    hosts =
        new Lazy<>(
            () ->
                new SurroundingsPanel(
                    SurroundingsPanel.Topic.HOSTS, display, actions, i18n, processes));
    etcd = new Lazy<>(() -> new EtcdPanel(display, actions, i18n));
    show(display.shown());
  }

  void show(ConsoleState state) {
    switch (state.run().engine()) {
      case ATOMIX, PAXOS -> {
        setCenter(hosts.get());
        hosts.get().show(state);
      }
      case ETCD -> {
        setCenter(etcd.get());
        etcd.get().show(state);
      }
    }
  }
}
