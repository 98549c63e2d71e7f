package io.lifeboat.console.ui.surroundings;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.Hazard;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.SurroundingsRows;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.SurroundingsMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.action.ActionItem;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.display.Display;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/**
 * The panel for hosts or security: buttons for the selected node, a summary, and a table of all
 * nodes.
 */
public final class SurroundingsPanel extends ScrollPane {
  private static final List<MessageKey> COLUMNS =
      List.of(
          SurroundingsMsg.HOST,
          SurroundingsMsg.PROCESS,
          SurroundingsMsg.MEMORY,
          SurroundingsMsg.PAUSES,
          SurroundingsMsg.FINGERPRINT,
          SurroundingsMsg.EXPIRES,
          SurroundingsMsg.CLOCK,
          SurroundingsMsg.CONNECTIONS);

  private static final String EXPIRE_ALL = "expire-all";
  private final Topic topic;
  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final ActionGrid grid;
  private final Label preview = new Label();
  private final Label summary = new Label();
  private final Label role = new Label();
  private final NodeTable table;

  /** The subject of the panel. */
  public enum Topic {
    HOSTS,
    SECURITY
  }

  public SurroundingsPanel(Topic topic, Display display, Actions actions, I18n i18n) {
    this.topic = topic;
    this.display = display;
    this.actions = actions;
    this.i18n = i18n;
    table = new NodeTable(display, i18n, COLUMNS);
    grid = new ActionGrid(i18n, preview, this::items, this::runAction);
    setId(topic.name().toLowerCase(Locale.ROOT));
    summary.setId(getId() + "-summary");
    summary.getStyleClass().add("surroundings-summary");
    preview.getStyleClass().add("surroundings-preview");
    role.getStyleClass().add("muted");
    for (Label label : List.of(preview, summary, role)) {
      label.setWrapText(true);
      label.setMinHeight(USE_PREF_SIZE);
    }

    VBox body = new VBox(10, summary, grid, preview, table, role);
    body.getStyleClass().add("surroundings");
    getStyleClass().add("detection-scroll");
    setContent(body);
    setFitToWidth(true);
  }

  public void show(ConsoleState state) {
    Map<NodeId, Map<SurroundingsMsg, Text>> rows = new LinkedHashMap<>();
    state.members().all().stream()
        .sorted()
        .forEach(
            node ->
                rows.put(
                    node,
                    topic == Topic.HOSTS
                        ? SurroundingsRows.process(state, node)
                        : SurroundingsRows.identity(state, node)));
    if (topic == Topic.HOSTS) {
      summary.setText(i18n.text(SurroundingsRows.placement(state)));
    } else {
      rows.put(NodeId.CLIENT, SurroundingsRows.identity(state, NodeId.CLIENT));
      summary.setText(
          i18n.text(
              state.run().surroundings().isSecure()
                  ? SurroundingsMsg.SECURE
                  : SurroundingsMsg.NOT_SECURE));
      role.setText(i18n.text(SurroundingsMsg.ROLE_COURTESY, roleName()));
    }
    table.show(rows);
    grid.show();
  }

  private SurroundingsMsg roleName() {
    return switch (actions.role()) {
      case VIEWER -> SurroundingsMsg.VIEWER;
      case OPERATOR -> SurroundingsMsg.OPERATOR;
      case INSTRUCTOR -> SurroundingsMsg.INSTRUCTOR;
    };
  }

  private List<ActionItem> items() {
    NodeId node = Objects.requireNonNullElse(display.selected(), NodeId.of(1));
    if (topic == Topic.HOSTS) {
      return List.of(
          actions.hazard(Hazard.LOSE_HOST, node),
          actions.hazard(Hazard.EXHAUST_MEMORY, node),
          actions.hazard(Hazard.FILL_DISK, node),
          actions.slowDisk(node),
          actions.wipeDisk(node),
          actions.hazard(Hazard.REFUSE_CONNECTIONS, node));
    }
    ActionItem expire = actions.hazard(Hazard.EXPIRE_CERTIFICATE, node);
    return List.of(
        actions.item("renew-certificates", new OperatorCommand.RenewCertificates()),
        expire,
        new ActionItem(
            EXPIRE_ALL,
            Text.of(SurroundingsMsg.ACTION_EXPIRE_ALL),
            expire.command(),
            expire.refusal(),
            Text.of(SurroundingsMsg.PREVIEW_EXPIRE_ALL, Hazard.EXPIRE_CERTIFICATE.usualSeconds())),
        actions.hazard(Hazard.REPLACE_KEY, node),
        actions.hazard(Hazard.SKEW_CLOCK, node),
        actions.hazard(Hazard.STRANGER, node));
  }

  private void runAction(ActionItem asked) {
    Stream<ActionItem> chosen =
        asked.id().equals(EXPIRE_ALL)
            ? display.latest().members().all().stream()
                .map(node -> actions.hazard(Hazard.EXPIRE_CERTIFICATE, node))
            : Stream.of(asked);
    chosen.forEach(item -> actions.submit(item.command()));
  }
}
