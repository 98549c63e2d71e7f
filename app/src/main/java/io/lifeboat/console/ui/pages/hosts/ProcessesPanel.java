package io.lifeboat.console.ui.pages.hosts;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DeploymentRows;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.deployment.DeploymentPanel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** The process and the machine of each node, and the faults that only a process can have. */
final class ProcessesPanel extends DeploymentPanel {
  private static final List<MessageKey> COLUMNS =
      List.of(
          DeploymentMsg.HOST, DeploymentMsg.PROCESS, DeploymentMsg.MEMORY, DeploymentMsg.PAUSES);

  private final ProcessesOffer offer;

  ProcessesPanel(ViewContext context, ProcessesOffer offer) {
    super(context, HostsPage.ID, MaterialDesignS.SERVER, COLUMNS);
    this.offer = offer;
  }

  void show(ConsoleState state) {
    if (!HostsPage.isInUse(state)) {
      showOffer(
          DeploymentMsg.IN_THREADS,
          DeploymentMsg.HOSTS_TURN_ON,
          Text.of(offer.note()),
          offer.open() != null);
      return;
    }
    Map<NodeId, Map<DeploymentMsg, Text>> rows = new LinkedHashMap<>();
    state.members().all().stream()
        .sorted()
        .forEach(node -> rows.put(node, DeploymentRows.process(state, node)));
    showNodes(DeploymentRows.placement(state), rows, null);
  }

  @Override
  protected void turnOn() {
    Optional.ofNullable(offer.open()).ifPresent(Runnable::run);
  }

  @Override
  protected List<ActionItem> actionsFor(NodeId node) {
    return Stream.of(
            NemesisCommand.LoseHost.class,
            NemesisCommand.ExhaustMemory.class,
            NemesisCommand.FillDisk.class,
            NemesisCommand.SlowDisk.class,
            NemesisCommand.WipeDisk.class,
            NemesisCommand.RefuseConnections.class)
        .map(kind -> context.actions().fault(kind, node))
        .toList();
  }
}
