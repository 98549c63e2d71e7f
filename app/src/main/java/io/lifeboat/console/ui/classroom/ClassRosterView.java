package io.lifeboat.console.ui.classroom;

import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.classroom.ClassFormatter;
import io.lifeboat.console.application.training.classroom.ClassRow;
import io.lifeboat.console.application.training.classroom.ClassServer;
import io.lifeboat.console.application.training.classroom.InstructorClassController;
import io.lifeboat.console.application.training.classroom.Roster;
import io.lifeboat.console.application.training.drill.Drill;
import io.lifeboat.console.application.training.drill.DrillController;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import io.lifeboat.console.ui.control.ActionButton;
import io.lifeboat.console.ui.control.Confirmation;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.policy.FilePicker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/** The instructor's view of a class: the line for the board, the trainees and the controls. */
final class ClassRosterView extends BorderPane {
  private static final Pattern SEED = Pattern.compile("-?\\d{1,18}");

  private final InstructorClassController teaching;
  private final DrillController drills;
  private final FilePicker files;
  private final I18n i18n;

  private final Label summary = Labels.wrapping("muted");
  private final Label line = Labels.wrapping("class-line");
  private final Label state = Labels.wrapping("drill-state");
  private final Label note = Labels.wrapping("muted");
  private final ComboBox<Drill> drill = new ComboBox<>();
  private final TextField seed = new TextField(String.valueOf(DrillController.randomSeed()));
  private final TextField message = new TextField();
  private final RosterTable table;
  private final Confirmation confirmation;
  private final ActionButton copy = new ActionButton("class-copy", this::copyLine);
  private final ActionButton start = new ActionButton("class-start", this::start);
  private final ActionButton hold = new ActionButton("class-hold", this::toggleHold);
  private final ActionButton watch = new ActionButton("class-watch", this::watch);
  private final ActionButton sendOne = new ActionButton("class-send-one", () -> send(false));
  private final ActionButton sendAll = new ActionButton("class-send-all", () -> send(true));
  private final ActionButton save = new ActionButton("class-save", this::saveResults);
  private final ActionButton end = new ActionButton("class-end", this::end);
  private final HBox board = row(line, copy);
  private final HBox controls;

  private List<DrillController.ListEntry> offered = List.of();

  ClassRosterView(
      InstructorClassController teaching, DrillController drills, FilePicker files, I18n i18n) {
    this.teaching = teaching;
    this.drills = drills;
    this.files = files;
    this.i18n = i18n;
    table = new RosterTable(i18n);
    confirmation = new Confirmation("class", i18n);
    configureControls();
    board.getStyleClass().add("class-card");
    controls = row(drill, Labels.bound(i18n.bind(DrillMsg.SEED), "muted"), seed, start, hold);
    VBox top =
        new VBox(
            row(Labels.bound(i18n.bind(ClassMsg.PAGE), "page-title"), summary, save, end),
            confirmation,
            board,
            controls,
            state);
    VBox bottom = new VBox(row(watch, message, sendOne, sendAll), note);
    Stream.of(top, bottom).forEach(part -> part.getStyleClass().add("class-part"));
    for (Region wide : List.of(summary, line, drill, message)) {
      wide.setMinWidth(0);
      wide.setMaxWidth(Double.MAX_VALUE);
      HBox.setHgrow(wide, Priority.ALWAYS);
    }
    setTop(top);
    table.setMinHeight(120);
    setCenter(table);
    setBottom(bottom);
  }

  private static HBox row(Region... parts) {
    HBox row = new HBox(parts);
    row.getStyleClass().add("class-row");
    Stream.of(parts).forEach(part -> part.setMinWidth(USE_PREF_SIZE));
    return row;
  }

  private void configureControls() {
    summary.setId("class-summary");
    line.setId("class-line");
    state.setId("class-state");
    note.setId("class-note");
    drill.setId("class-drill");
    drill.accessibleTextProperty().bind(i18n.bind(ClassMsg.DRILL));
    i18n.languageProperty().subscribe(language -> drill.setConverter(new TitleConverter()));
    seed.setId("class-seed");
    seed.setPrefColumnCount(6);
    seed.accessibleTextProperty().bind(i18n.bind(DrillMsg.SEED));
    message.setId("class-message");
    message.promptTextProperty().bind(i18n.bind(ClassMsg.MESSAGE));
    message.accessibleTextProperty().bind(i18n.bind(ClassMsg.MESSAGE));
    message.setTextFormatter(
        new TextFormatter<String>(
            change ->
                change.getControlNewText().length() <= Roster.MOST_NOTICE_CHARS ? change : null));
    table.setOnMouseClicked(
        e -> {
          if (e.getClickCount() == 2) {
            watch();
          }
        });
    table.setOnKeyPressed(
        e -> {
          if (e.getCode() == KeyCode.ENTER) {
            watch();
          }
        });
  }

  private ClassServer server() {
    return Objects.requireNonNull(teaching.server());
  }

  private void copyLine() {
    Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, line.getText()));
    teaching.showStatus(Text.of(ClassMsg.COPIED));
  }

  private void start() {
    Drill chosen = drill.getValue();
    long number = Long.parseLong(seed.getText().strip());
    long working =
        server().roster().rows().stream().filter(row -> row.connected() && row.isPlaying()).count();
    if (working == 0) {
      teaching.start(chosen, number);
    } else {
      confirmation.ask(
          Text.of(ClassMsg.START_ASK, working),
          ClassMsg.START,
          () -> teaching.start(chosen, number));
    }
  }

  private void toggleHold() {
    server().roster().hold(!server().roster().isHeld());
  }

  private void watch() {
    Optional.ofNullable(table.selectedRow()).ifPresent(teaching::watch);
  }

  private void send(boolean toAll) {
    ClassRow selected = table.selectedRow();
    server()
        .roster()
        .send(
            message.getText().strip(),
            seat -> toAll || (selected != null && seat == selected.seat()));
    message.clear();
    teaching.showStatus(Text.of(ClassMsg.SENT));
  }

  private void saveResults() {
    files
        .chooseFolder(getScene().getWindow())
        .ifPresent(folder -> teaching.saveResults(folder, Messages.of(i18n.language())));
  }

  private void end() {
    if (!server().isOpen()) {
      teaching.dismiss();
      return;
    }
    List<String> outstanding =
        server().roster().rows().stream()
            .filter(row -> row.isPlaying() || row.upload() == ClassRow.Upload.PENDING)
            .map(ClassRow::name)
            .toList();
    confirmation.ask(
        outstanding.isEmpty()
            ? Text.of(ClassMsg.END_ASK)
            : Text.of(ClassMsg.END_ASK_BUSY, outstanding),
        ClassMsg.END,
        teaching::end);
  }

  void show(ClassServer server) {
    List<ClassRow> rows = server.roster().rows();
    table.show(rows, server.roster().currentRound());
    showDrills();
    summary.setText(
        rows.isEmpty()
            ? i18n.text(ClassMsg.SUMMARY_NONE)
            : i18n.text(
                ClassMsg.SUMMARY,
                rows.stream().filter(ClassRow::connected).count(),
                rows.size(),
                rows.stream().filter(ClassRow::isDone).count()));
    line.setText(server.line().command());
    Labels.setShown(board, server.isOpen());
    Labels.setShown(controls, server.isOpen());
    showText(state, describe(server));
    Text said = teaching.statusMessage();
    showText(note, Stream.ofNullable(said).toList());
    showButtons(server);
  }

  private static List<Text> describe(ClassServer server) {
    if (!server.isOpen()) {
      return List.of(Text.of(ClassMsg.ENDED, server.folder().toString()));
    }
    List<Text> parts = new ArrayList<>();
    Roster.Round round = server.roster().currentRound();
    if (round != null) {
      parts.add(ClassFormatter.round(round));
    } else if (server.isLocal()) {
      parts.add(Text.of(ClassMsg.LINE_LOCAL));
    }
    if (server.roster().isHeld()) {
      parts.add(Text.of(ClassMsg.HELD));
    }
    if (server.wrongSecrets() > 0) {
      parts.add(Text.of(ClassMsg.WRONG_SECRETS, server.wrongSecrets()));
    }
    return parts;
  }

  private void showText(Label label, List<Text> parts) {
    label.setText(parts.stream().map(i18n::text).collect(Collectors.joining(" · ")));
    Labels.setShown(label, !parts.isEmpty());
  }

  private void showDrills() {
    drills.refresh();
    if (!offered.equals(drills.entries())) {
      offered = drills.entries();
      int chosen = drill.getSelectionModel().getSelectedIndex();
      drill
          .getItems()
          .setAll(
              Stream.concat(
                      offered.stream().map(DrillController.ListEntry::drill),
                      BuiltInIncidents.all().stream().map(Incident::drill))
                  .toList());
      drill.getSelectionModel().select(Math.max(0, chosen));
    }
  }

  private void showButtons(ClassServer server) {
    boolean open = server.isOpen();
    boolean held = server.roster().isHeld();
    boolean hasSeed = SEED.matcher(seed.getText().strip()).matches();
    boolean hasMessage = open && !message.getText().isBlank();
    ClassRow selected = table.selectedRow();
    boolean recorded = selected != null && selected.recording() != null;
    ClassMsg sending = hasMessage ? ClassMsg.SEND_MEANS : ClassMsg.SEND_EMPTY;
    show(copy, ClassMsg.COPY, ClassMsg.COPY_MEANS, true);
    show(
        start,
        ClassMsg.START,
        hasSeed ? ClassMsg.START_MEANS : DrillMsg.START_SEED,
        hasSeed && drill.getValue() != null);
    show(
        hold,
        held ? ClassMsg.RESUME : ClassMsg.HOLD,
        held ? ClassMsg.RESUME_MEANS : ClassMsg.HOLD_MEANS,
        true);
    show(watch, ClassMsg.WATCH, recorded ? ClassMsg.WATCH_MEANS : ClassMsg.WATCH_NOTHING, recorded);
    show(
        sendOne,
        ClassMsg.SEND_ONE,
        selected == null ? ClassMsg.SELECT_ONE : sending,
        hasMessage && selected != null);
    show(sendAll, ClassMsg.SEND_ALL, sending, hasMessage);
    show(save, ClassMsg.SAVE, ClassMsg.SAVE_MEANS, !teaching.isBusy());
    show(
        end,
        open ? ClassMsg.END : ClassMsg.BACK,
        open ? ClassMsg.END_MEANS : ClassMsg.BACK_MEANS,
        true);
  }

  private void show(ActionButton button, ClassMsg name, MessageKey meaning, boolean possible) {
    button.show(i18n.text(name), i18n.text(meaning), possible);
  }

  private final class TitleConverter extends StringConverter<Drill> {
    @Override
    public String toString(@Nullable Drill one) {
      return one == null ? "" : one.title().in(i18n.language());
    }

    @Override
    public Drill fromString(String text) {
      throw new UnsupportedOperationException("the list is not editable");
    }
  }
}
