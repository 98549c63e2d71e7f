package io.lifeboat.console.ui.pages.hosts.etcd;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.etcd.EtcdEnvironment;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.EtcdMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.deployment.ActionGrid;
import io.lifeboat.console.ui.kit.deployment.NodeTable;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The page for an etcd cluster: the line for a terminal, starts with flags, and the members. */
public final class EtcdPanel extends ScrollPane {

  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final Label summary = Labels.wrapping("deployment-summary");
  private final Label preview = Labels.wrapping("deployment-preview");
  private final Label files = Labels.wrapping("muted");
  private final Label copied = new Label();
  private final Label flagsLabel = new Label();
  private final TextField endpoints = new TextField();
  private final TextField flags = new TextField();
  private final FlowPane copies;
  private final ActionGrid buttons;
  private final NodeTable table;

  public EtcdPanel(ViewContext context) {
    this.display = context.display();
    this.actions = context.actions();
    this.i18n = context.i18n();
    setId("etcd");
    table =
        new NodeTable(
            display,
            i18n,
            List.of(
                EtcdMsg.COLUMN_VERSION,
                EtcdMsg.COLUMN_ID,
                EtcdMsg.COLUMN_CLIENT,
                EtcdMsg.COLUMN_PEER,
                EtcdMsg.COLUMN_FLAGS));
    buttons = new ActionGrid(i18n, preview, this::items, item -> actions.submit(item.command()));
    endpoints.setId("etcd-endpoints");
    endpoints.setEditable(false);
    endpoints.getStyleClass().add("command-line");
    endpoints.accessibleTextProperty().bind(i18n.bind(EtcdMsg.ENDPOINTS));
    flags.setId("etcd-flags");
    flags.getStyleClass().add("command-line");
    flags.setPromptText("--force-new-cluster");
    flags.setOnAction(e -> actions.submit(start().command()));
    flagsLabel.setLabelFor(flags);
    flagsLabel.setMinWidth(USE_PREF_SIZE);
    HBox.setHgrow(flags, Priority.ALWAYS);
    HBox start = Boxes.centredRow(8, flagsLabel, flags);
    EtcdEnvironment.Shell shell = EtcdEnvironment.Shell.usual();
    copies =
        new FlowPane(
            8,
            6,
            copyButton(EtcdMsg.COPY, each -> each.endpointsLine(shell)),
            copyButton(EtcdMsg.COPY_ALL, each -> String.join("\n", each.plainLines(shell)) + "\n"),
            copyButton(EtcdMsg.COPY_PROMETHEUS, EtcdEnvironment::scrapeConfiguration),
            copied);
    VBox body = new VBox(10, summary, endpoints, copies, table, start, buttons, preview, files);
    body.getStyleClass().add("deployment");
    getStyleClass().add("detection-scroll");
    setContent(body);
    setFitToWidth(true);
  }

  private Button copyButton(EtcdMsg name, Function<EtcdEnvironment, String> text) {
    Button button =
        Buttons.of(
            "etcd-" + name.key(),
            i18n.bind(name),
            () -> EtcdEnvironment.of(display.shown()).map(text).ifPresent(this::copy));
    button.focusedProperty().addListener((o, was, is) -> copied.setText(""));
    return button;
  }

  private void copy(String text) {
    Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text));
    copied.setText(i18n.text(EtcdMsg.COPIED));
  }

  public void show(ConsoleState state) {
    EtcdEnvironment.of(state).ifPresent(each -> show(each, state.run().deployment().external()));
    flagsLabel.setText(i18n.text(EtcdMsg.FLAGS, selected()));
    buttons.show();
  }

  private void show(EtcdEnvironment environment, ExternalState etcd) {
    boolean runs = !actions.isRecording() && display.latest().phase() != Phase.STOPPED;
    Stream.of(endpoints, copies, files).forEach(forTerminal -> Labels.setShown(forTerminal, runs));
    List<String> all = etcd.memberVersions().values().stream().distinct().sorted().toList();
    // A recording may be older than the fact with the members' own versions.
    Object programs = all.isEmpty() ? environment.setUp().version() : all;
    String cluster = etcd.clusterVersion();
    summary.setText(
        i18n.text(
            runs ? EtcdMsg.SUMMARY : EtcdMsg.SUMMARY_PAST,
            cluster == null ? programs : Text.of(EtcdMsg.WITH_CLUSTER_VERSION, programs, cluster)));
    files.setText(i18n.text(EtcdMsg.FILES, environment.setUp().directory()));
    String line = environment.endpointsLine(EtcdEnvironment.Shell.usual());
    if (!line.equals(endpoints.getText())) {
      endpoints.setText(line);
    }
    Map<NodeId, Map<MessageKey, Text>> rows = new LinkedHashMap<>();
    for (MemberSettings each : environment.setUp().nodes()) {
      if (environment.members().contains(each.node())) {
        rows.put(
            each.node(),
            Map.of(
                EtcdMsg.COLUMN_VERSION,
                plain(etcd.memberVersions().getOrDefault(each.node(), "–")),
                EtcdMsg.COLUMN_ID,
                plain(Objects.requireNonNullElse(each.id(), "–")),
                EtcdMsg.COLUMN_CLIENT,
                plain(each.clientUrl()),
                EtcdMsg.COLUMN_PEER,
                plain(each.peerUrl()),
                EtcdMsg.COLUMN_FLAGS,
                plain(each.folder() + " " + String.join(" ", each.flags()))));
      }
    }
    table.show(rows);
  }

  private static Text plain(String text) {
    return Text.of(DeploymentMsg.PLAIN, text.strip());
  }

  private NodeId selected() {
    return Objects.requireNonNullElse(display.selected(), NodeId.of(1));
  }

  private ActionItem start() {
    List<String> typed =
        Stream.of(flags.getText().split("\\s+", -1)).filter(word -> !word.isEmpty()).toList();
    ActionItem item =
        actions.item("start-with-flags", new OperatorCommand.StartWithFlags(selected(), typed));
    return new ActionItem(
        item.id(), Text.of(EtcdMsg.START), item.command(), item.refusal(), item.preview());
  }

  private List<ActionItem> items() {
    NodeId node = selected();
    boolean readsNeedQuorum = display.latest().switchesOn().contains(SwitchName.QUORUM_READS);
    return List.of(
        start(),
        actions.item("etcd-stop", new OperatorCommand.StopNode(node)),
        actions.item(
            "etcd-reads", new SwitchCommand.SetSwitch(SwitchName.QUORUM_READS, !readsNeedQuorum)),
        actions.fault(NemesisCommand.SlowDisk.class, node),
        actions.fault(NemesisCommand.StarveHost.class, node),
        actions.fault(NemesisCommand.GrowStore.class, node),
        actions.fault(NemesisCommand.SmallQuota.class, node),
        actions.fault(NemesisCommand.CorruptStore.class, node),
        actions.fault(NemesisCommand.TearStore.class, node),
        actions.fault(NemesisCommand.DeleteWal.class, node),
        actions.fault(NemesisCommand.WipeDisk.class, node),
        actions.fault(NemesisCommand.RefuseConnections.class, node));
  }
}
