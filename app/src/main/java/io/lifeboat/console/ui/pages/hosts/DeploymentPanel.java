package io.lifeboat.console.ui.pages.hosts;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.Hazard;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DeploymentRows;
import io.lifeboat.console.application.state.DeploymentState;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/**
 * The panel for hosts or security: buttons for the selected node, a summary, and a table of all
 * nodes. While the cluster does not use the subject, it offers to turn it on.
 */
public final class DeploymentPanel extends ScrollPane {
  private static final List<MessageKey> COLUMNS =
      List.of(
          DeploymentMsg.HOST,
          DeploymentMsg.PROCESS,
          DeploymentMsg.MEMORY,
          DeploymentMsg.PAUSES,
          DeploymentMsg.FINGERPRINT,
          DeploymentMsg.EXPIRES,
          DeploymentMsg.CLOCK,
          DeploymentMsg.CONNECTIONS);

  private static final String EXPIRE_ALL = "expire-all";
  private static final Command ENCRYPT = new SwitchCommand.SetTolerance(ToleranceLevel.HIGH);
  private final Topic topic;
  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final ActionGrid grid;
  private final Label preview = Labels.wrapping("deployment-preview");
  private final Label summary = Labels.wrapping("deployment-summary");
  private final Label role = Labels.wrapping("muted");
  private final NodeTable table;
  private final VBox body;
  private final FeatureOffer offer;
  private final Supplier<ProcessesOffer> processes;

  /** The subject of the panel. */
  public enum Topic {
    HOSTS,
    SECURITY
  }

  public DeploymentPanel(
      Topic topic,
      Display display,
      Actions actions,
      I18n i18n,
      Supplier<ProcessesOffer> processes) {
    this.topic = topic;
    this.processes = processes;
    this.display = display;
    this.actions = actions;
    this.i18n = i18n;
    table = new NodeTable(display, i18n, COLUMNS);
    grid = new ActionGrid(i18n, preview, this::items, this::runAction);
    setId(topic.name().toLowerCase(Locale.ROOT));
    summary.setId(getId() + "-summary");

    offer =
        new FeatureOffer(
            getId(),
            topic == Topic.HOSTS ? MaterialDesignS.SERVER : MaterialDesignS.SHIELD_LOCK_OUTLINE,
            this::turnOn);
    body = new VBox(10, summary, grid, preview, table, role);
    body.getStyleClass().add("deployment");
    getStyleClass().add("detection-scroll");

    setFitToWidth(true);
  }

  public void show(ConsoleState state) {
    DeploymentState around = state.run().deployment();
    boolean inUse =
        topic == Topic.HOSTS ? around.placement() != Placement.THREADS : around.isSecure();
    setContent(inUse ? body : offer);
    setFitToHeight(!inUse);
    if (inUse) {
      showNodes(state);
    } else {
      showOffer();
    }
  }

  private void showOffer() {
    if (topic == Topic.HOSTS) {
      ProcessesOffer way = processes.get();
      offer.show(
          i18n.text(DeploymentMsg.IN_THREADS),
          i18n.text(DeploymentMsg.HOSTS_TURN_ON),
          i18n.text(way.note()),
          way.open() != null);
    } else {
      Text refusal = actions.item("encrypt", ENCRYPT).refusal();
      offer.show(
          i18n.text(DeploymentMsg.NOT_SECURE),
          i18n.text(DeploymentMsg.SECURITY_TURN_ON),
          i18n.text(refusal == null ? Text.of(DeploymentMsg.SECURITY_TURN_ON_MEANS) : refusal),
          refusal == null);
    }
  }

  private void turnOn() {
    if (topic == Topic.HOSTS) {
      Optional.ofNullable(processes.get().open()).ifPresent(Runnable::run);
    } else {
      // This keeps the focus from moving to a button that changes certificates.
      requestFocus();
      actions.submit(ENCRYPT);
    }
  }

  private void showNodes(ConsoleState state) {
    Map<NodeId, Map<DeploymentMsg, Text>> rows = new LinkedHashMap<>();
    state.members().all().stream()
        .sorted()
        .forEach(
            node ->
                rows.put(
                    node,
                    topic == Topic.HOSTS
                        ? DeploymentRows.process(state, node)
                        : DeploymentRows.identity(state, node)));
    if (topic == Topic.HOSTS) {
      summary.setText(i18n.text(DeploymentRows.placement(state)));
    } else {
      rows.put(NodeId.CLIENT, DeploymentRows.identity(state, NodeId.CLIENT));
      summary.setText(i18n.text(DeploymentMsg.SECURE));
      role.setText(i18n.text(DeploymentMsg.ROLE_COURTESY, roleName()));
    }
    table.show(rows);
    grid.show();
  }

  private DeploymentMsg roleName() {
    return switch (actions.role()) {
      case VIEWER -> DeploymentMsg.VIEWER;
      case OPERATOR -> DeploymentMsg.OPERATOR;
      case INSTRUCTOR -> DeploymentMsg.INSTRUCTOR;
    };
  }

  private List<ActionItem> items() {
    NodeId node = Objects.requireNonNullElse(display.selected(), NodeId.of(1));
    if (topic == Topic.HOSTS) {
      return List.of(
          actions.fault(CommandKind.LOSE_HOST, node),
          actions.fault(CommandKind.EXHAUST_MEMORY, node),
          actions.fault(CommandKind.FILL_DISK, node),
          actions.fault(CommandKind.SLOW_DISK, node),
          actions.fault(CommandKind.WIPE_DISK, node),
          actions.fault(CommandKind.REFUSE_CONNECTIONS, node));
    }
    ActionItem expire = actions.fault(CommandKind.EXPIRE_CERTIFICATE, node);
    return List.of(
        actions.item("renew-certificates", new OperatorCommand.RenewCertificates()),
        expire,
        new ActionItem(
            EXPIRE_ALL,
            Text.of(DeploymentMsg.ACTION_EXPIRE_ALL),
            expire.command(),
            expire.refusal(),
            Text.of(DeploymentMsg.PREVIEW_EXPIRE_ALL, Hazard.EXPIRE_CERTIFICATE.usualSeconds())),
        actions.fault(CommandKind.REPLACE_KEY, node),
        actions.fault(CommandKind.SKEW_CLOCK, node),
        actions.fault(CommandKind.STRANGER, node));
  }

  private void runAction(ActionItem asked) {
    Stream<ActionItem> chosen =
        asked.id().equals(EXPIRE_ALL)
            ? display.latest().members().all().stream()
                .map(node -> actions.fault(CommandKind.EXPIRE_CERTIFICATE, node))
            : Stream.of(asked);
    chosen.forEach(item -> actions.submit(item.command()));
  }
}
