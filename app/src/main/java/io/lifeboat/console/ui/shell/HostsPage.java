package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.hosts.DeploymentPanel;
import io.lifeboat.console.ui.pages.hosts.ProcessesOffer;
import io.lifeboat.console.ui.pages.hosts.etcd.EtcdPanel;
import java.util.function.Supplier;
import javafx.scene.layout.BorderPane;

/** Shows where the nodes run, in the way that suits the cluster's engine. */
final class HostsPage extends BorderPane {
  private final Lazy<DeploymentPanel> hosts;
  private final Lazy<EtcdPanel> etcd;

  HostsPage(Display display, Actions actions, I18n i18n, Supplier<ProcessesOffer> processes) {
    hosts =
        new Lazy<>(
            () ->
                new DeploymentPanel(
                    DeploymentPanel.Topic.HOSTS, display, actions, i18n, processes));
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
