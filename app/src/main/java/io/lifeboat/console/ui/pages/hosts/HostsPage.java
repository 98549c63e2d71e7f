package io.lifeboat.console.ui.pages.hosts;

import io.lifeboat.cluster.model.Placement;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.kit.panel.Panel;
import io.lifeboat.console.ui.pages.hosts.etcd.EtcdPanel;
import javafx.scene.layout.BorderPane;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** The Hosts page: where the nodes run, in the way that suits the cluster's engine. */
public final class HostsPage extends BorderPane {
  static final String ID = "hosts";

  private final Lazy<ProcessesPanel> hosts;
  private final Lazy<EtcdPanel> etcd;

  private HostsPage(ViewContext context, ProcessesOffer offer) {
    hosts = new Lazy<>(() -> new ProcessesPanel(context, offer));
    etcd = new Lazy<>(() -> new EtcdPanel(context));
    show(context.display().shown());
  }

  public static Page page(ViewContext context, ProcessesOffer offer) {
    Panel panel =
        Panel.of(ID, DeploymentMsg.HOSTS, () -> new HostsPage(context, offer), HostsPage::show);
    return new Page(panel.withHelp(GlossaryMsg.ABOUT_HOSTS), MaterialDesignS.SERVER)
        .withSideAndDock()
        .onlyWhile(HostsPage::isInUse);
  }

  static boolean isInUse(ConsoleState state) {
    return state.run().deployment().placement() != Placement.THREADS
        || state.run().engine().isExternal();
  }

  private void show(ConsoleState state) {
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
