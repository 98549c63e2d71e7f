package io.lifeboat.console.ui.pages.recordings;

import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.console.application.recording.RecordingExport;
import io.lifeboat.console.application.recording.RecordingSummary;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.recording.archive.RecordingsController;
import io.lifeboat.console.application.recording.report.ReportFormat;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tables;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.kit.panel.Panel;
import java.nio.file.Path;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.animation.PauseTransition;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/** Lists the recordings and their actions. */
public final class RecordingsView extends BorderPane {
  public static final String ID = "recordings";

  private static final double DETAILS_FROM_EMS = 97;

  private final I18n i18n;
  private final RecordingsController recordings;
  private final FilePicker files;
  private final Consumer<Path> open;
  private final ObservableList<RecordingSummary> rows = FXCollections.observableArrayList();
  private final TableView<RecordingSummary> table = new TableView<>(rows);
  private final Label note = new Label();
  private final Label room = Labels.plain("muted");
  private final TextField title = new TextField();
  private final PauseTransition nextRefresh = new PauseTransition(Duration.seconds(1));
  private final Confirmation confirmation;

  /**
   * @param open opens a recording in a separate window
   */
  public RecordingsView(
      I18n i18n, RecordingsController recordings, FilePicker files, Consumer<Path> open) {
    this.i18n = i18n;
    confirmation = new Confirmation("recording", i18n);
    this.recordings = recordings;
    this.files = files;
    this.open = open;
    setId("recordings");
    getStyleClass().add("recordings");
    buildTable();
    note.setId("recordings-note");
    note.setWrapText(true);
    room.setWrapText(true);
    room.textProperty()
        .bind(
            i18n.bind(RecordingMsg.KEPT_WITHIN, RecordingSummary.formatSize(Recordings.MAX_BYTES)));
    VBox below = Boxes.column("recordings-below", buttons(), confirmation, note, room);
    setCenter(table);
    setBottom(below);
    recordings.setOnChange(this::show);
    i18n.languageProperty().addListener((o, was, is) -> show());
    sceneProperty().subscribe(scene -> refreshIfShown());
    nextRefresh.setOnFinished(e -> refreshIfShown());
  }

  public static Page page(Supplier<RecordingsView> create) {
    return new Page(Panel.of(ID, FrameMsg.RECORDINGS, create), MaterialDesignF.FILMSTRIP)
        .onlyOnceOpened();
  }

  private void refreshIfShown() {
    if (getScene() != null) {
      recordings.refresh();
    }
  }

  private void buildTable() {
    table.setId("recordings-table");
    table.getStyleClass().add("dense");
    table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
    addColumn(RecordingMsg.COLUMN_ABOUT, 330, this::describe);
    addColumn(RecordingMsg.COLUMN_STARTED, 200, this::formatStartTime);
    addColumn(
        RecordingMsg.COLUMN_LENGTH,
        70,
        summary -> ElapsedTimeFormatter.hours(summary.lengthMicros()));
    addDetail(RecordingMsg.COLUMN_NODES, 60, summary -> String.valueOf(summary.nodes()));
    addDetail(
        RecordingMsg.COLUMN_LEADER_CHANGES,
        130,
        summary -> i18n.number((double) summary.leaderChanges(), 0));
    addDetail(RecordingMsg.COLUMN_FAULTS, 60, summary -> i18n.number((double) summary.faults(), 0));
    addColumn(
        RecordingMsg.COLUMN_BOOKMARKS, 85, summary -> i18n.number((double) summary.bookmarks(), 0));
    addColumn(
        RecordingMsg.COLUMN_SIZE,
        80,
        summary -> i18n.text(RecordingSummary.formatSize(summary.bytes())));
    addColumn(RecordingMsg.COLUMN_STATE, 100, summary -> i18n.text(summary.state()));
    addColumn(RecordingMsg.COLUMN_NAME, 200, RecordingSummary::name);
    Label empty = Labels.plain("empty-words");
    empty.textProperty().bind(note.textProperty());
    table.setPlaceholder(empty);
    Inputs.setOnOpen(table, () -> withSelected(summary -> open.accept(summary.file())));
    table
        .getSelectionModel()
        .selectedItemProperty()
        .addListener((o, was, is) -> {
          confirmation.close();
          title.setText(is == null ? "" : is.title());
        });
  }

  /** A column that gives way to the trainee and the drill in a narrow window. */
  private void addDetail(MessageKey name, double width, Function<RecordingSummary, String> cell) {
    addColumn(name, width, cell);
    table
        .getColumns()
        .getLast()
        .visibleProperty()
        .bind(
            Bindings.createBooleanBinding(
                () -> getWidth() > DETAILS_FROM_EMS * note.getFont().getSize(),
                widthProperty(),
                note.fontProperty()));
  }

  private void addColumn(MessageKey name, double width, Function<RecordingSummary, String> cell) {
    TableColumn<RecordingSummary, String> column = new TableColumn<>();
    column.textProperty().bind(i18n.bind(name));
    column.setPrefWidth(width);
    Tables.keepHeadingWhole(column, note.fontProperty());
    column.setSortable(false);
    column.setReorderable(false);
    column.setCellValueFactory(row -> new ReadOnlyStringWrapper(cell.apply(row.getValue())));
    table.getColumns().add(column);
  }

  private HBox buttons() {
    BooleanBinding nothing = table.getSelectionModel().selectedItemProperty().isNull();
    BooleanBinding cannotOpen =
        Bindings.createBooleanBinding(
            () -> {
              RecordingSummary summary = table.getSelectionModel().getSelectedItem();
              return summary == null || summary.facts() == 0;
            },
            table.getSelectionModel().selectedItemProperty());
    Button openIt =
        button("recording-open", RecordingMsg.OPEN, summary -> open.accept(summary.file()));
    openIt.disableProperty().bind(cannotOpen);
    ReportMenu report = new ReportMenu(i18n, this::exportReport);
    report.disableProperty().bind(cannotOpen);
    Button export = button("recording-export", RecordingMsg.EXPORT, this::export);
    export.disableProperty().bind(nothing);
    Button delete = button("recording-delete", RecordingMsg.DELETE, this::confirmDeletion);
    delete.disableProperty().bind(nothing);
    title.setId("recording-title");
    Inputs.setPrompt(title, i18n.bind(RecordingMsg.TITLE_PROMPT));
    title.disableProperty().bind(nothing);
    Consumer<RecordingSummary> setTitle =
        summary -> recordings.setTitle(summary.file(), title.getText());
    title.setOnAction(e -> withSelected(setTitle));
    Button give = button("recording-entitle", RecordingMsg.GIVE_TITLE, setTitle);
    give.disableProperty().bind(nothing);
    Region gap = Boxes.stretched(new Region());
    Button other =
        Buttons.of("recording-open-file", i18n.bind(RecordingMsg.OPEN_FILE), this::openFile);
    return Boxes.centredRow(8, openIt, report, export, delete, title, give, gap, other);
  }

  private Button button(String id, MessageKey name, Consumer<RecordingSummary> act) {
    return Boxes.uncut(Buttons.of(id, i18n.bind(name), () -> withSelected(act)));
  }

  private void openFile() {
    List<String> suffixes = new ArrayList<>(Recordings.SUFFIXES);
    suffixes.add(FilePicker.ANY_SUFFIX);
    files.open(getScene().getWindow(), i18n.text(RecordingMsg.FILES), suffixes).ifPresent(open);
  }

  private void withSelected(Consumer<RecordingSummary> act) {
    RecordingSummary chosen = table.getSelectionModel().getSelectedItem();
    if (chosen != null) {
      act.accept(chosen);
    }
  }

  private void confirmDeletion(RecordingSummary summary) {
    if (summary.mayBeInProgress()) {
      confirmation.ask(Text.of(RecordingMsg.GOES_ON_STILL), RecordingMsg.DELETE_YES, null);
    } else {
      confirmation.ask(
          Text.of(RecordingMsg.DELETE_ASKED, summary.name()),
          RecordingMsg.DELETE_YES,
          () -> recordings.delete(summary.file()));
    }
  }

  private void export(RecordingSummary summary) {
    files
        .save(
            getScene().getWindow(),
            i18n.text(RecordingMsg.FILES),
            Gzip.SUFFIX,
            RecordingExport.suggestName(summary.file()))
        .ifPresent(to -> recordings.export(summary.file(), to));
  }

  private void exportReport(ReportFormat format) {
    withSelected(summary ->
        files
            .save(
                getScene().getWindow(),
                i18n.text(RecordingMsg.REPORT),
                format.suffix(),
                Recordings.stem(summary.file()) + format.suffix())
            .ifPresent(to -> recordings.writeReport(summary.file(), format, i18n.language(), to)));
  }

  private void show() {
    if (!rows.equals(recordings.recordings())) {
      replaceRows();
    }
    if (rows.stream().anyMatch(RecordingSummary::awaitsFirstFact)) {
      nextRefresh.playFromStart();
    }
    table.refresh();
    String said =
        i18n.text(recordings.message())
            + recordings.limitWarning().map(warning -> "  " + i18n.text(warning)).orElse("");
    note.setText(
        recordings.deleted().isEmpty()
            ? said
            : said
                + "  "
                + i18n.text(
                    RecordingMsg.DELETED,
                    recordings.deleted().size(),
                    recordings.deleted().getLast()));
  }

  private void replaceRows() {
    var selection = table.getSelectionModel();
    RecordingSummary chosen = selection.getSelectedItem();
    rows.setAll(recordings.recordings());
    rows.stream()
        .filter(row -> chosen != null && row.file().equals(chosen.file()))
        .findFirst()
        .ifPresentOrElse(selection::select, selection::selectFirst);
  }

  /** The recording's title, if any, and a summary of what happened. */
  private String describe(RecordingSummary summary) {
    String about = i18n.text(summary.description());
    return summary.title().isEmpty() ? about : summary.title() + ": " + about;
  }

  private String formatStartTime(RecordingSummary summary) {
    return summary.startedAt() == null
        ? "–"
        : i18n.dateTime(summary.startedAt(), FormatStyle.MEDIUM);
  }
}
