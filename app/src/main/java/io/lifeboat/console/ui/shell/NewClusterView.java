package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.command.NewClusterSettings;
import io.lifeboat.console.application.text.EtcdMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.PaxosMsg;
import io.lifeboat.console.application.text.SurroundingsMsg;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.i18n.UiMsg;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The form for a new cluster, shown as an overlay. */
final class NewClusterView extends StackPane {
  private static final int MOST_NODES = 9;

  private final I18n i18n;
  private final CheckBox processes = new CheckBox();
  private final ToggleGroup engines = new ToggleGroup();
  private final ComboBox<Integer> nodes = new ComboBox<>();

  NewClusterView(
      I18n i18n, NewClusterSettings now, Consumer<NewClusterSettings> start, Runnable cancel) {
    this.i18n = i18n;
    EngineKind current = now.engine();
    processes.setId("new-cluster-processes");
    processes.setText(i18n.text(SurroundingsMsg.NEW_PROCESSES));
    processes.setSelected(now.processes());
    setId("new-cluster");
    getStyleClass().add("overlay");
    nodes.setId("new-cluster-nodes");
    IntStream.rangeClosed(1, MOST_NODES).forEach(nodes.getItems()::add);
    nodes.setValue(Math.clamp(now.nodes(), 1, MOST_NODES));
    Label count = label(UiMsg.NEW_CLUSTER_NODES, "panel-heading");
    count.setLabelFor(nodes);
    RadioButton etcd = option(EngineKind.ETCD, EtcdMsg.NEW_CLUSTER, current);
    NewClusterSettings.unavailableReason(EngineKind.ETCD)
        .ifPresent(
            reason -> {
              etcd.setText(i18n.text(reason));
              etcd.setDisable(true);
            });
    processes.disableProperty().bind(etcd.selectedProperty());
    HBox buttons =
        new HBox(
            8,
            button(UiMsg.NEW_CLUSTER_START, () -> start.accept(choice())),
            button(UiMsg.NEW_CLUSTER_CANCEL, cancel));
    VBox box =
        new VBox(
            10,
            label(UiMsg.NEW_CLUSTER, "overlay-title"),
            label(UiMsg.NEW_CLUSTER_ALGORITHM, "panel-heading"),
            option(EngineKind.ATOMIX, PaxosMsg.RAFT_LEADS, current),
            option(EngineKind.PAXOS, PaxosMsg.PAXOS_LEADS, current),
            etcd,
            count,
            nodes,
            processes,
            label(UiMsg.NEW_CLUSTER_WARNING, "muted"),
            buttons);
    box.getStyleClass().add("overlay-box");
    box.setMaxSize(560, USE_PREF_SIZE);
    getChildren().add(box);
  }

  void focus() {
    ((RadioButton) engines.getSelectedToggle()).requestFocus();
  }

  private NewClusterSettings choice() {
    return new NewClusterSettings(
        (EngineKind) engines.getSelectedToggle().getUserData(),
        nodes.getValue(),
        processes.isSelected());
  }

  private RadioButton option(EngineKind engine, MessageKey text, EngineKind current) {
    RadioButton option = new RadioButton(i18n.text(text));
    option.setId("new-cluster-" + engine.title().toLowerCase(Locale.ROOT));
    option.setWrapText(true);
    option.setUserData(engine);
    option.setToggleGroup(engines);
    option.setSelected(engine == current);
    return option;
  }

  private Label label(UiMsg text, String style) {
    Label label = new Label(i18n.text(text));
    label.getStyleClass().add(style);
    label.setWrapText(true);
    return label;
  }

  private Button button(UiMsg text, Runnable action) {
    Button button = new Button(i18n.text(text));
    button.setId(text.key());
    button.setOnAction(e -> action.run());
    return button;
  }
}
