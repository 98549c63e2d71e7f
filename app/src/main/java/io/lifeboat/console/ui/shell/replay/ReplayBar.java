package io.lifeboat.console.ui.shell.replay;

import io.lifeboat.console.application.recording.replay.Landmark;
import io.lifeboat.console.application.recording.replay.RecordingIndex.Progress;
import io.lifeboat.console.application.recording.replay.ReplayPlayer;
import io.lifeboat.console.application.recording.replay.ReplayPlayer.PlaybackStatus;
import io.lifeboat.console.application.recording.replay.ReplaySpeed;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.pages.recordings.ReportMenu;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignB;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** The replay controls: track, transport, speed, jumps and notes. They also rewind a live run. */
public final class ReplayBar extends VBox {
  private static final long STEP_MICROS = 5_000_000;
  private static final long LANDMARKS_NANOS = 250_000_000;

  /** Each new length moves all marks, and drawing them takes time from the index. */
  private static final long READING_NANOS = 1_000_000_000;

  private final I18n i18n;
  private final ReplayController controller;
  private final Consumer<String> showMessage;
  private final ScrubTrack track;
  private final Label position = Labels.plain("replay-position");
  private final Label status = Labels.plain("muted");
  private final Button play =
      Buttons.of("replay-play", this::togglePlayback, "icon-button", "flat");
  private final ChoiceBox<ReplaySpeed> speed = new ChoiceBox<>();
  private final TextField note = new TextField();
  private List<Landmark> landmarks = List.of();
  private long landmarksAt = System.nanoTime() - LANDMARKS_NANOS;
  private @Nullable Progress drawn;

  /** The target of the last step that was too small for the clock. */
  private long smallStepMicros = -1;

  private boolean isUpdating;
  private boolean playing;

  /**
   * @param controller controls the replay
   * @param showMessage shows a line to the user
   */
  public ReplayBar(
      I18n i18n, Appearance appearance, ReplayController controller, Consumer<String> showMessage) {
    this.i18n = i18n;
    this.controller = controller;
    this.showMessage = showMessage;
    setId("replay-bar");
    getStyleClass().add("replay-bar");
    track = new ScrubTrack(appearance, moment -> withPlayer(player -> player.seek(moment)));
    track.accessibleTextProperty().bind(i18n.bind(ReplayMsg.TRACK));
    HBox.setHgrow(track, Priority.ALWAYS);
    position.setId("replay-position");
    position.setMinWidth(USE_PREF_SIZE);
    HBox above = Boxes.row("replay-row", track, position);
    above.setAlignment(Pos.CENTER_LEFT);
    getChildren().addAll(above, controls());
    i18n.languageProperty().addListener((o, was, is) -> play.setTooltip(null));
  }

  private HBox controls() {
    Button end =
        button(
            controller.isLive() ? ReplayMsg.TO_LIVE : ReplayMsg.TO_END,
            "replay-end",
            MaterialDesignP.PAGE_LAST);
    if (controller.isLive()) {
      end.textProperty().bind(i18n.bind(ReplayMsg.TO_LIVE));
      end.getStyleClass().remove("icon-button");
    }
    Button mark = button(bookmarkName(), "replay-bookmark", MaterialDesignB.BOOKMARK_PLUS_OUTLINE);
    play.setGraphic(new FontIcon(MaterialDesignP.PLAY));
    note.setId("replay-note");
    note.setPrefColumnCount(16);
    Inputs.setPrompt(
        note, i18n.bind(controller.isLive() ? ReplayMsg.NOTE_PROMPT_LIVE : ReplayMsg.NOTE_PROMPT));
    note.setOnAction(e -> saveNote());
    status.setId("replay-status");
    status.setAlignment(Pos.CENTER_RIGHT);
    Boxes.stretched(status);
    HBox row =
        Boxes.row(
            "replay-row",
            button(ReplayMsg.TO_BEGIN, "replay-begin", MaterialDesignP.PAGE_FIRST),
            button(ReplayMsg.BACK_FIVE, "replay-back", MaterialDesignR.REWIND_5),
            button(ReplayMsg.PREVIOUS, "replay-previous", MaterialDesignS.SKIP_PREVIOUS),
            play,
            button(ReplayMsg.NEXT, "replay-next", MaterialDesignS.SKIP_NEXT),
            button(ReplayMsg.ON_FIVE, "replay-on", MaterialDesignF.FAST_FORWARD_5),
            end,
            createSpeedChoice(),
            new JumpMenu(i18n, controller, this::jump),
            mark,
            note,
            status);
    if (controller.canExportReport()) {
      row.getChildren()
          .add(row.getChildren().indexOf(mark), new ReportMenu(i18n, controller::exportReport));
    }
    row.setAlignment(Pos.CENTER_LEFT);
    row.getChildren().forEach(node -> ((Region) node).setMinWidth(USE_PREF_SIZE));
    status.setMinWidth(0);
    note.setMinWidth(90);
    return row;
  }

  /** A live run's logbook dates each entry when it is written. */
  private ReplayMsg bookmarkName() {
    return controller.isLive() ? ReplayMsg.BOOKMARK_LIVE : ReplayMsg.BOOKMARK;
  }

  private ChoiceBox<ReplaySpeed> createSpeedChoice() {
    speed.setId("replay-speed");
    speed.setPrefWidth(82);
    speed.getItems().setAll(ReplaySpeed.values());
    speed.setValue(ReplaySpeed.ONE);
    speed.setConverter(Converters.of(ReplaySpeed::label));
    speed.accessibleTextProperty().bind(i18n.bind(ReplayMsg.SPEED));
    speed.setTooltip(Tooltips.bound(i18n.bind(ReplayMsg.WITH_KEY, ReplayMsg.SPEED, "[  ]")));
    speed
        .valueProperty()
        .addListener((o, was, is) -> {
          if (!isUpdating && is != null) {
            withPlayer(player -> player.setSpeed(is));
          }
        });
    return speed;
  }

  private Button button(ReplayMsg name, String id, Ikon icon) {
    Button button =
        Buttons.icon(
            id,
            icon,
            i18n.bind(name),
            Objects.requireNonNull(commands().get(name)),
            "icon-button",
            "flat");
    button
        .getTooltip()
        .textProperty()
        .bind(i18n.bind(ReplayMsg.WITH_KEY, name, shortcutText(name)));
    return button;
  }

  // Transport controls, also used by shortcuts

  public void togglePlayback() {
    withPlayer(ReplayPlayer::toggle);
  }

  /** Moves to the next or the previous event. */
  public void step(int by) {
    jump(by > 0 ? ReplayPlayer::nextEvent : ReplayPlayer::previousEvent);
  }

  /** Jumps, and says so if there is no target or the clock cannot show the difference. */
  private void jump(Predicate<ReplayPlayer> move) {
    withPlayer(player -> {
      String before = ReplayTimeFormatter.format(player.requestedMicros());
      if (!move.test(player)) {
        showMessage.accept(i18n.text(ReplayMsg.NOTHING_THERE));
      } else if (before.equals(ReplayTimeFormatter.format(player.requestedMicros()))) {
        smallStepMicros = player.requestedMicros();
      }
    });
  }

  void seekBy(long micros) {
    seek(micros > 0, player -> player.seekBy(micros));
  }

  void seekToStart() {
    seek(false, player -> player.seek(0));
  }

  void seekToEnd() {
    if (controller.isLive()) {
      controller.returnToLive();
    } else {
      seek(true, ReplayPlayer::seekToEnd);
    }
  }

  /** Moves, and says so if the replay cannot go further in this direction. */
  private void seek(boolean forward, Consumer<ReplayPlayer> move) {
    ReplayPlayer player = controller.player();
    if (player != null) {
      PlaybackStatus before = player.status();
      long at = controller.positionMicros(before);
      Progress progress = before.progress();
      withPlayer(move);
      boolean hasMoved = forward ? isLoading(progress) || at < progress.endMicros() : at > 0;
      if (!hasMoved) {
        showMessage.accept(i18n.text(ReplayMsg.NOTHING_THERE));
      }
    }
  }

  void slowDown() {
    withPlayer(ReplayPlayer::slowDown);
  }

  void speedUp() {
    withPlayer(ReplayPlayer::speedUp);
  }

  void addBookmark() {
    String text = note.getText().strip();
    save(text.isEmpty() ? i18n.text(ReplayMsg.BOOKMARK_UNNAMED) : text, true);
  }

  private void saveNote() {
    if (!note.getText().isBlank()) {
      save(note.getText().strip(), false);
    }
  }

  private void save(String text, boolean bookmark) {
    ReplayPlayer player = controller.player();
    if (player != null) {
      note.clear();
      controller.saveNote(text, bookmark);
      String at = ReplayTimeFormatter.format(controller.noteTimestamp(player.status().atMicros()));
      showMessage.accept(i18n.text(bookmark ? ReplayMsg.BOOKMARKED : ReplayMsg.NOTED, at));
    }
  }

  /** The playback speed; 0 while paused. */
  public double playbackSpeed() {
    ReplayPlayer player = controller.player();
    if (player == null || !player.status().playing()) {
      return 0;
    }
    return player.status().speed().factor();
  }

  /** The bar's commands by name. */
  public Map<ReplayMsg, Runnable> commands() {
    Map<ReplayMsg, Runnable> all = new LinkedHashMap<>();
    all.put(ReplayMsg.PLAY, this::togglePlayback);
    all.put(ReplayMsg.NEXT, () -> step(1));
    all.put(ReplayMsg.PREVIOUS, () -> step(-1));
    all.put(ReplayMsg.TO_BEGIN, this::seekToStart);
    all.put(controller.isLive() ? ReplayMsg.TO_LIVE : ReplayMsg.TO_END, this::seekToEnd);
    all.put(ReplayMsg.BACK_FIVE, () -> seekBy(-STEP_MICROS));
    all.put(ReplayMsg.ON_FIVE, () -> seekBy(STEP_MICROS));
    all.put(ReplayMsg.SLOWER, this::slowDown);
    all.put(ReplayMsg.FASTER, this::speedUp);
    all.put(bookmarkName(), this::addBookmark);
    JumpMenu.Jump.ALL.forEach(jump -> all.put(jump.name(), () -> jump(jump::execute)));
    return all;
  }

  /** A command's shortcut as text; empty if it has none. */
  public String shortcutText(ReplayMsg command) {
    return switch (command) {
      case PLAY -> controller.isLive() ? "" : "Space";
      case NEXT -> "→";
      case PREVIOUS -> "←";
      case TO_BEGIN -> "Home";
      case TO_END, TO_LIVE -> "End";
      case BACK_FIVE -> "Shift+←";
      case ON_FIVE -> "Shift+→";
      case SLOWER -> "[";
      case FASTER -> "]";
      case BOOKMARK, BOOKMARK_LIVE -> "B";
      default -> "";
    };
  }

  private void withPlayer(Consumer<ReplayPlayer> act) {
    ReplayPlayer player = controller.player();
    if (player != null) {
      controller.onUserInteraction();
      act.accept(player);
    }
  }

  // Drawing

  /** Shows the player's state; called once a frame. */
  public void show() {
    ReplayPlayer player = controller.player();
    if (player == null) {
      return;
    }
    PlaybackStatus playback = player.status();
    long at = controller.positionMicros(playback);
    Progress progress = updateLandmarks(player, playback);
    long end = progress.endMicros();
    track.show(at, end, Math.max(controller.endMicros(), estimateTotalMicros(progress)), landmarks);
    position.setText(
        i18n.text(
            ReplayMsg.POSITION,
            ReplayTimeFormatter.format(at),
            ReplayTimeFormatter.format(Math.max(end, controller.endMicros()))));
    isUpdating = true;
    speed.setValue(playback.speed());
    isUpdating = false;
    if (playback.playing() != playing || play.getTooltip() == null) {
      playing = playback.playing();
      ReplayMsg name = playing ? ReplayMsg.PAUSE : ReplayMsg.PLAY;
      play.setGraphic(new FontIcon(playing ? MaterialDesignP.PAUSE : MaterialDesignP.PLAY));
      play.setTooltip(
          new Tooltip(
              controller.isLive()
                  ? i18n.text(name)
                  : i18n.text(ReplayMsg.WITH_KEY, name, "Space")));
      play.setAccessibleText(i18n.text(name));
    }
    status.setText(status(playback, progress));
  }

  /** Updates the landmarks when that is due. Returns the progress to show with them. */
  private Progress updateLandmarks(ReplayPlayer player, PlaybackStatus status) {
    long now = System.nanoTime();
    Progress last = drawn;
    if (last != null
        && isLoading(status.progress())
        && status.atMicros() <= last.endMicros()
        && now - landmarksAt < READING_NANOS) {
      return last;
    }
    if (now - landmarksAt > LANDMARKS_NANOS) {
      landmarksAt = now;
      List<Landmark> next = player.landmarks();
      landmarks = next.equals(landmarks) ? landmarks : next;
    }
    drawn = status.progress();
    return status.progress();
  }

  /** While loading, the total length is estimated from the part already read. */
  private static long estimateTotalMicros(Progress progress) {
    return progress.complete() || progress.bytesRead() == 0
        ? progress.endMicros()
        : (long) (progress.endMicros() * ((double) progress.bytes() / progress.bytesRead()));
  }

  private static boolean isLoading(Progress progress) {
    return !progress.complete() && progress.bytesRead() + 65_536 < progress.bytes();
  }

  private String status(PlaybackStatus status, Progress progress) {
    if (status.atMicros() == smallStepMicros) {
      return i18n.text(ReplayMsg.SAME_MILLISECOND, smallStepMicros % 1_000);
    }
    Text damage = progress.describeDamage();
    if (status.notesProblem() != null) {
      return i18n.text(ReplayMsg.NOTES_NOT_KEPT, status.notesProblem());
    }
    if (damage != null) {
      return i18n.text(damage);
    }
    if (isLoading(progress)) {
      double part = (double) progress.bytesRead() / Math.max(1, progress.bytes());
      return i18n.text(ReplayMsg.STATUS_READING, part);
    }
    if (controller.isLive()) {
      return i18n.text(ReplayMsg.STATUS_LIVE);
    }
    return i18n.text(progress.describeEnd());
  }
}
