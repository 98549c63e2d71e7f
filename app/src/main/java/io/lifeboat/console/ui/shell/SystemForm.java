package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.console.application.command.SavedSystem;
import io.lifeboat.console.application.command.SystemDraft;
import io.lifeboat.console.application.state.narration.SiteFormatter;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The part of the form for a new cluster that describes the user's own system. */
final class SystemForm extends VBox {
  private static final int PAIRS_IN_ROW = 2;

  private final I18n i18n;
  private final ObservableValue<EngineKind> engine;
  private final TextField name = new TextField();
  private final GridPane siteGrid = new GridPane(8, 4);
  private final GridPane tripGrid = new GridPane(8, 4);
  private final List<TextField> requests = new ArrayList<>();
  private final List<SiteRow> rows = new ArrayList<>();
  private final Label outlook = Labels.withId(Labels.wrapping(), "system-outlook");
  private final Label saved = Labels.withId(Labels.wrapping("muted"), "system-saved");
  private final ObjectProperty<@Nullable SystemDescription> system = new SimpleObjectProperty<>();
  private Map<String, String> keys = Map.of();

  /** The user's sites, including those that a smaller layout hides. */
  private final List<SystemDraft.SiteDraft> own = new ArrayList<>();

  private List<SystemDraft.SiteDraft> example = List.of();

  SystemForm(I18n i18n, FilePicker files, ObservableValue<EngineKind> engine) {
    super(6);
    this.engine = engine;
    engine.subscribe(this::check);
    this.i18n = i18n;
    name.setId("system-name");
    name.setPromptText(i18n.text(SiteMsg.SYSTEM_NAME));
    name.setAccessibleText(i18n.text(SiteMsg.SYSTEM_NAME));
    name.textProperty().subscribe(this::check);
    HBox requestRow = new HBox(6);
    for (Map.Entry<String, Text> request : SystemDraft.usualRequestNames().entrySet()) {
      TextField field = new TextField();
      field.setId("request-" + request.getKey());
      field.setPromptText(Messages.of(i18n.language()).format(request.getValue()));
      field.setAccessibleText(field.getPromptText());
      field.setPrefColumnCount(10);
      field.textProperty().subscribe(this::check);
      requests.add(field);
      requestRow.getChildren().add(field);
    }
    Button save = Buttons.of("system-save", i18n.bind(SiteMsg.SAVE), () -> save(files));
    save.disableProperty().bind(system.isNull());
    save.setMinWidth(USE_PREF_SIZE);
    outlook.setMinHeight(USE_PREF_SIZE);
    HBox title = new HBox(12, heading(SiteMsg.YOUR_SYSTEM), name);
    title.setAlignment(Pos.CENTER_LEFT);
    getChildren()
        .addAll(
            title,
            siteGrid,
            heading(SiteMsg.ROUND_TRIPS),
            tripGrid,
            heading(SiteMsg.REQUEST_NAMES),
            requestRow,
            outlook,
            new HBox(8, save, saved));
  }

  /** It is null while the fields have a mistake. */
  ObservableValue<@Nullable SystemDescription> system() {
    return system;
  }

  /** Replaces everything that was typed. */
  void show(SystemDescription from) {
    SystemDraft draft = SystemDraft.of(from);
    keys = draft.keys();
    name.setText(draft.name());
    for (int i = 0; i < requests.size(); i++) {
      requests.get(i).setText(draft.requests().get(i));
    }
    own.clear();
    example = List.of();
    showRows(from.hasSites() ? draft.sites() : List.of());
  }

  /** Shows the example with this many sites, until the user has made the sites their own. */
  void resize(int count) {
    List<SystemDraft.SiteDraft> typed = rows.stream().map(SiteRow::draft).toList();
    if (!typed.equals(example)) {
      own.subList(0, Math.min(own.size(), typed.size())).clear();
      own.addAll(0, typed);
    }
    example = own.isEmpty() ? SystemDraft.example(count).sites() : List.of();
    showRows(
        own.isEmpty()
            ? example
            : IntStream.range(0, count)
                .mapToObj(i -> i < own.size() ? own.get(i) : SystemDraft.SiteDraft.blank(i))
                .toList());
  }

  private void showRows(List<SystemDraft.SiteDraft> sites) {
    rows.clear();
    siteGrid.getChildren().clear();
    tripGrid.getChildren().clear();
    siteGrid.addRow(
        0,
        Stream.of(SiteMsg.SITE_NAME, SiteMsg.NODE_COUNT, SiteMsg.NODE_NAMES, SiteMsg.HAS_CLIENTS)
            .map(key -> Labels.line(i18n.text(key), "muted"))
            .toArray(Node[]::new));
    ToggleGroup homes = new ToggleGroup();
    for (int i = 0; i < sites.size(); i++) {
      SiteRow row = new SiteRow(sites.get(i), !example.isEmpty(), homes, this::check);
      describe(row.name, SiteMsg.SITE_NAME, row);
      describe(row.count, SiteMsg.NODE_COUNT, row);
      describe(row.nodes, SiteMsg.NODE_NAMES, row);
      describe(row.clients, SiteMsg.HAS_CLIENTS, row);
      siteGrid.addRow(i + 1, row.name, row.count, row.nodes, row.clients);
      addRoundTrips(row);
      rows.add(row);
    }
    if (homes.getSelectedToggle() == null && !rows.isEmpty()) {
      rows.getFirst().clients.setSelected(true);
    }
    homes.selectedToggleProperty().subscribe(this::check);
    check();
  }

  private void describe(Node field, SiteMsg what, SiteRow row) {
    field
        .accessibleTextProperty()
        .bind(row.name.textProperty().map(site -> i18n.text(SiteMsg.SPACED, site, what)));
  }

  private void addRoundTrips(SiteRow row) {
    for (int i = 0; i < rows.size(); i++) {
      TextField earlier = rows.get(i).name;
      Label pair =
          Labels.line(
              Bindings.createStringBinding(
                  () -> i18n.text(SiteMsg.PAIR, earlier.getText(), row.name.getText()),
                  earlier.textProperty(),
                  row.name.textProperty()));
      pair.setLabelFor(row.roundTrips.get(i));
      row.roundTrips.get(i).setMinWidth(USE_PREF_SIZE);
      tripGrid.addRow(
          tripGrid.getChildren().size() / (2 * PAIRS_IN_ROW), pair, row.roundTrips.get(i));
    }
  }

  private void check() {
    SystemDraft draft =
        new SystemDraft(
            name.getText(),
            rows.stream().map(SiteRow::draft).toList(),
            requests.stream().map(TextField::getText).toList(),
            keys);
    switch (draft.check()) {
      case SystemDraft.Result.Valid(SystemDescription valid) -> {
        system.set(valid);
        outlook.setText(
            SiteFormatter.forecast(valid, engine.getValue()).map(i18n::text).orElse(""));
      }
      case SystemDraft.Result.Invalid(Text reason) -> {
        system.set(null);
        outlook.setText(i18n.text(reason));
      }
    }
    outlook
        .getStyleClass()
        .setAll("label", system.get() == null ? "system-mistake" : "system-outlook");
    saved.setText("");
  }

  private void save(FilePicker files) {
    SystemDescription valid = Objects.requireNonNull(system.get());
    files
        .save(getScene().getWindow(), i18n.text(SiteMsg.FILE_KIND), ".json", "system.json")
        .ifPresent(file -> Thread.ofPlatform().name("save-system").start(() -> write(file, valid)));
  }

  private void write(Path file, SystemDescription valid) {
    Text result = new SavedSystem(file).write(valid);
    FxThread.later(() -> saved.setText(i18n.text(result)));
  }

  private Label heading(SiteMsg text) {
    return Labels.line(i18n.text(text), "panel-heading");
  }
}
