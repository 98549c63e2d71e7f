package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.console.application.command.NewClusterSettings;
import io.lifeboat.console.application.command.SavedSystem;
import io.lifeboat.console.application.command.SystemDraft;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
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
  private static final List<Integer> TIMEOUTS_MS =
      List.of(250, ClusterConfig.DEFAULT_ELECTION_TIMEOUT_MS, 1_000, 2_000, 5_000);

  private static final double COLUMN_WIDTH = 520;

  private final I18n i18n;
  private final CheckBox processes = new CheckBox();
  private final CheckBox encrypted = new CheckBox();
  private final ToggleGroup engines = new ToggleGroup();
  private final ComboBox<Integer> nodes = new ComboBox<>();
  private final ComboBox<Integer> sites = new ComboBox<>();
  private final SystemForm systemForm;
  private final ComboBox<Integer> timeout = new ComboBox<>();
  private boolean isTimeoutChosen;
  private final Label problem = Labels.withId(Labels.wrapping("system-mistake"), "system-problem");
  private final NewClusterSettings running;

  /** That of the running cluster, or of the file that was opened. */
  private SystemDescription current;

  NewClusterView(
      I18n i18n,
      FilePicker files,
      NewClusterSettings now,
      Consumer<NewClusterSettings> start,
      Runnable cancel) {
    this.i18n = i18n;
    current = now.system();
    running = now;
    systemForm =
        new SystemForm(
            i18n,
            files,
            engines
                .selectedToggleProperty()
                .map(chosen -> (EngineKind) chosen.getUserData())
                .orElse(now.engine()));
    processes.setId("new-cluster-processes");
    processes.setText(i18n.text(DeploymentMsg.NEW_PROCESSES));
    processes.setSelected(now.processes());
    encrypted.setId("new-cluster-encrypted");
    encrypted.setText(i18n.text(DeploymentMsg.NEW_ENCRYPTED));
    encrypted.setSelected(now.encrypted());
    processes.setWrapText(true);
    encrypted.setWrapText(true);
    setId("new-cluster");
    getStyleClass().add("overlay");
    nodes.setId("new-cluster-nodes");
    IntStream.rangeClosed(1, ClusterConfig.MAX_SIZE).forEach(nodes.getItems()::add);
    nodes.setValue(Math.clamp(now.nodes(), 1, ClusterConfig.MAX_SIZE));
    Label count = label(UiMsg.NEW_CLUSTER_NODES, "panel-heading");
    count.setLabelFor(nodes);
    Label wait = label(UiMsg.NEW_CLUSTER_TIMEOUT, "panel-heading");
    wait.setLabelFor(timeout);
    Label pace = offerTimeouts(now.electionTimeoutMs());
    VBox options = new VBox(10);
    for (EngineKind engine : EngineKind.values()) {
      options.getChildren().add(option(engine, now.engine()));
    }
    processes
        .disableProperty()
        .bind(
            engines
                .selectedToggleProperty()
                .map(chosen -> ((EngineKind) chosen.getUserData()).isExternal()));

    Button startButton = button(UiMsg.NEW_CLUSTER_START, () -> start.accept(choice()));
    Button open = Buttons.of("system-open", i18n.bind(SiteMsg.OPEN), () -> open(files));
    HBox buttons = new HBox(8, startButton, open, button(UiMsg.NEW_CLUSTER_CANCEL, cancel));
    Labels.setShown(problem, false);
    Label layout = label(SiteMsg.LAYOUT, "panel-heading");
    layout.setLabelFor(sites);
    VBox box =
        new VBox(
            10,
            label(UiMsg.NEW_CLUSTER, "overlay-title"),
            label(UiMsg.NEW_CLUSTER_ALGORITHM, "panel-heading"),
            options,
            new HBox(
                16,
                new VBox(6, count, nodes),
                new VBox(6, layout, sites),
                new VBox(6, wait, timeout)),
            pace,
            processes,
            encrypted,
            label(UiMsg.NEW_CLUSTER_WARNING, "muted"),
            problem,
            buttons);
    box.setPrefWidth(COLUMN_WIDTH);
    systemForm.setPrefWidth(COLUMN_WIDTH);
    HBox columns = Boxes.styled(new HBox(24, box, systemForm), "overlay-box");
    columns.setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    getChildren().add(columns);
    offerLayouts(startButton);
  }

  private void offerLayouts(Button startButton) {
    sites.setId("new-cluster-sites");
    IntStream.rangeClosed(1, SystemDraft.MAX_SITES).forEach(sites.getItems()::add);
    sites.setConverter(Converters.of(count -> i18n.text(SiteMsg.LAYOUT_OF, count)));
    sites.setValue(Math.max(1, current.sites().size()));
    systemForm.show(current);
    sites
        .valueProperty()
        .subscribe(count -> {
          Labels.setShown(systemForm, count > 1);
          nodes.setDisable(count > 1);
          if (count > 1) {
            systemForm.resize(count);
          }
          follow(startButton);
        });
    systemForm.system().subscribe(_ -> follow(startButton));
  }

  /** The sites decide the number of nodes, and the shortest timeout that suits them. */
  private void follow(Button startButton) {
    SystemDescription system = systemForm.system().getValue();
    boolean hasSites = sites.getValue() > 1;
    startButton.setDisable(hasSites && system == null);
    if (hasSites && system != null) {
      nodes.setValue(system.size());
      if (!isTimeoutChosen) {
        setTimeout(
            system.equals(running.system())
                ? running.electionTimeoutMs()
                : ClusterConfig.electionTimeoutMsFor(system));
      }
    }
  }

  /** A cluster that has not started yet has reported no timeout, which is 0. */
  private void setTimeout(int wantedMs) {
    int ms = wantedMs > 0 ? wantedMs : ClusterConfig.DEFAULT_ELECTION_TIMEOUT_MS;
    if (!timeout.getItems().contains(ms)) {
      timeout
          .getItems()
          .add((int) timeout.getItems().stream().filter(each -> each < ms).count(), ms);
    }
    timeout.setValue(ms);
    timeout.getItems().removeIf(each -> each != ms && !TIMEOUTS_MS.contains(each));
  }

  private void open(FilePicker files) {
    files
        .open(getScene().getWindow(), i18n.text(SiteMsg.FILE_KIND), List.of(".json"))
        .ifPresent(file -> Thread.ofPlatform().name("open-system").start(() -> read(file)));
  }

  private void read(Path file) {
    switch (new SavedSystem(file).read()) {
      case SystemDraft.Result.Valid(SystemDescription system) -> FxThread.later(() -> show(system));
      case SystemDraft.Result.Invalid(Text reason) -> FxThread.later(() -> refuse(reason));
    }
  }

  private void show(SystemDescription system) {
    Labels.setShown(problem, false);
    current = system;
    sites.setValue(Math.max(1, system.sites().size()));
    systemForm.show(system);
    if (system.size() > 0) {
      nodes.setValue(system.size());
    }
  }

  private void refuse(Text reason) {
    problem.setText(i18n.text(reason));
    Labels.setShown(problem, true);
  }

  /** Names without sites stay as long as they fit the cluster. */
  private SystemDescription chosenSystem() {
    if (sites.getValue() > 1) {
      return Objects.requireNonNull(systemForm.system().getValue());
    }
    return !current.hasSites() && (current.size() == 0 || current.size() == nodes.getValue())
        ? current
        : SystemDescription.NONE;
  }

  /** Fills the list of timeouts, and returns the line that explains the chosen one. */
  private Label offerTimeouts(int reportedMs) {
    timeout.setId("new-cluster-timeout");
    timeout.getItems().setAll(TIMEOUTS_MS);
    timeout.setConverter(Converters.of(ms -> i18n.text(UiMsg.NEW_CLUSTER_SECONDS, ms / 1e3)));
    setTimeout(reportedMs);
    timeout.valueProperty().subscribe((_, _) -> isTimeoutChosen |= timeout.isFocused());
    Label pace =
        Labels.bound(
            timeout
                .valueProperty()
                .map(ms -> i18n.text(UiMsg.NEW_CLUSTER_PACE, ms / 1e3, 2 * ms / 1e3)),
            "muted");
    pace.setId("new-cluster-pace");
    return pace;
  }

  void focus() {
    ((RadioButton) engines.getSelectedToggle()).requestFocus();
  }

  private NewClusterSettings choice() {
    return new NewClusterSettings(
        (EngineKind) engines.getSelectedToggle().getUserData(),
        nodes.getValue(),
        processes.isSelected(),
        encrypted.isSelected(),
        timeout.getValue(),
        chosenSystem());
  }

  private RadioButton option(EngineKind engine, EngineKind current) {
    Optional<Text> unavailable = NewClusterSettings.unavailableReason(engine);
    RadioButton option =
        new RadioButton(
            i18n.text(unavailable.orElse(Text.of(EngineAdapters.of(engine).introduction()))));
    option.setDisable(unavailable.isPresent());
    option.setId("new-cluster-" + engine.title().toLowerCase(Locale.ROOT));
    option.setWrapText(true);
    option.setUserData(engine);
    option.setToggleGroup(engines);
    option.setSelected(engine == current);
    return option;
  }

  private Label label(MessageKey text, String style) {
    return Labels.of(i18n.text(text), style);
  }

  private Button button(UiMsg text, Runnable action) {
    return Buttons.of(text.key(), i18n.bind(text), action);
  }
}
