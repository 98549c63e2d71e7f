package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.recording.RecordingLocks;
import io.lifeboat.console.application.recording.RecordingSummary;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.recording.SideNotes;
import io.lifeboat.console.application.recording.replay.Landmark.Kind;
import io.lifeboat.console.application.recording.replay.RecordedRuns;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.settings.ThemeChoice;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.drill.DrillRecordings;
import io.lifeboat.console.bootstrap.RecordingWindows;
import io.lifeboat.console.bootstrap.RecordingWindows.OpenWindow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxToolkit;

/** A recording in the console's window: played, scrubbed, jumped in, marked, never commanded. */
class RecordingWindowTest extends GuiTest {
  private RecordingWindows windows;
  private OpenWindow opened;
  private @Nullable Stage live;
  private Path file;
  private long end;

  @BeforeEach
  void openARecording() throws Exception {
    var facts = RecordedRuns.killed(60);
    end = facts.getLast().atMicros();
    file = RecordedRuns.write(folder.resolve("night-shift.lifeboat"), facts);
    FxToolkit.registerPrimaryStage();
    Preferences preferences = Preferences.defaults(Locale.ENGLISH).withTheme(ThemeChoice.LIGHT);
    onFx(() -> {
      io.lifeboat.console.ui.kit.theme.Fonts.load();
      windows =
          new RecordingWindows(
              new Recordings(folder),
              files,
              () -> live,
              (path, e) -> said.add("refused " + e.getMessage()),
              () -> said.add("all closed"));
      windows.open(file, preferences);
      return null;
    });
    await("the window", () -> !windows.openWindows().isEmpty());
    opened = windows.openWindows().getFirst();
    onFx(() -> {
      opened.stage().setX(0);
      opened.stage().setY(0);
      opened.stage().setWidth(1440);
      opened.stage().setHeight(900);
      adopt(opened.stage());
      return null;
    });
    await("the bar", () -> isThere("replay-bar"));
    await("all of it", () -> opened.player().index().progress().complete());
    await("a picture", () -> NodeId.of(1).equals(opened.player().latest().service().leader()));
    press(KeyCode.HOME);
    at(0);
    await("the bar in its whole length", () -> textOf("replay-position").contains(" of +00:5"));
  }

  @AfterEach
  void closeThem() throws Exception {
    onFx(() -> {
      windows.close();
      return null;
    });
    assertThat(said).containsExactly("all closed");
  }

  @Test
  void labelsRecordingAndDisablesCommands() throws Exception {
    assertThat(textOf("not-live-name")).isEqualTo("Recording night-shift.lifeboat");
    assertThat(isThere("back-to-live")).as("there is no live console").isFalse();
    assertThat(onFx(() -> ((Label) find("rail").lookup(".rail-section")).getText()))
        .isEqualTo("RECORDED");
    assertThat(opened.stage().getTitle()).isEqualTo("night-shift.lifeboat – recording – Lifeboat");
    press(KeyCode.END);
    at(end);
    press(KeyCode.DIGIT2);
    await("the leader", () -> describe("n2").contains("Leader"));
    await("its actions", () -> isThere("action-kill") && textOf("face-name").equals("n2"));
    assertThat(onFx(() -> find("action-kill").isDisabled())).isTrue();
    hover("action-kill");
    await("why", () -> textOf("face-preview").startsWith("This is a recording"));
    press(KeyCode.A);
    await("why alarms stay", () -> textOf("message").startsWith("This is a recording"));
  }

  @Test
  void transportSaysWhenItCannotGoFurther() throws Exception {
    expectNoMoreAfter("replay-begin");
    expectNoMoreAfter("replay-back");
    press(KeyCode.END);
    at(end);
    expectNoMoreAfter("replay-end");
    expectNoMoreAfter("replay-on");
  }

  @Test
  void stepWithinOneMillisecondIsAnnounced() throws Exception {
    List<FactRecord> dense =
        RecordedRuns.killed(1).stream()
            .map(it -> new FactRecord(it.sequence(), it.sequence(), it.observer(), null, it.fact()))
            .toList();
    Path denseFile = RecordedRuns.write(folder.resolve("dense.lifeboat"), dense);
    onFx(() -> {
      windows.close();
      said.clear();
      windows.open(denseFile, Preferences.defaults(Locale.ENGLISH));
      return null;
    });
    await("the window", () -> !windows.openWindows().isEmpty());
    opened = windows.openWindows().getFirst();
    adopt(opened.stage());
    await("the first leader", () -> opened.player().latest().service().leader() != null);
    press(KeyCode.END);
    at(dense.getLast().atMicros());

    press(KeyCode.LEFT);

    await("the message", () -> textOf("replay-status").startsWith("Same millisecond, +"));
  }

  private void expectNoMoreAfter(String button) throws Exception {
    press(KeyCode.B);
    await("another message", () -> textOf("message").startsWith("Bookmark added at"));
    click(button);
    await(button, () -> textOf("message").equals("No more in this direction."));
  }

  @Test
  void unusedPagesSayWhyTheyCannotBeTurnedOn() throws Exception {
    for (String page : List.of("security", "hosts")) {
      openByPalette(page);
      await("why", () -> isThere(page + "-note") && textOf(page + "-note").contains("a recording"));
      assertThat(onFx(() -> find(page + "-turn-on").isDisabled())).isTrue();
    }
  }

  @Test
  void traineesConsoleNamesTrainee() throws Exception {
    onFx(() -> {
      windows.close();
      said.clear();
      windows.follow(file, "Ada", Preferences.defaults(Locale.ENGLISH));
      return null;
    });
    await("the window", () -> !windows.openWindows().isEmpty());
    Stage stage = windows.openWindows().getFirst().stage();

    assertThat(stage.getTitle()).isEqualTo("Ada – trainee’s cluster – Lifeboat");
    assertThat(
            onFx(() ->
                Stream.of("#not-live-name", ".rail-section")
                    .map(place -> ((Label) stage.getScene().lookup(place)).getText())
                    .toList()))
        .containsExactly("Trainee Ada", "TRAINEE");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void leavesLiveConsoleInSightAndReturnsToIt(boolean byEscape) throws Exception {
    Stage console =
        onFx(() -> {
          Stage stage = new Stage();
          stage.setScene(new Scene(new Pane()));
          stage.setX(0);
          stage.setY(0);
          stage.setWidth(1440);
          stage.setHeight(900);
          stage.show();
          live = stage;
          windows.close();
          said.clear();
          windows.open(file, Preferences.defaults(Locale.ENGLISH));
          return stage;
        });
    try {
      await("the window", () -> !windows.openWindows().isEmpty());
      Stage recording = windows.openWindows().getFirst().stage();
      assertThat(
              onFx(() ->
                  new BoundingBox(
                      recording.getX(),
                      recording.getY(),
                      recording.getWidth(),
                      recording.getHeight())))
          .isEqualTo(new BoundingBox(56, 56, 1384, 844));

      adopt(recording);
      await("the focus", recording::isFocused);
      if (byEscape) {
        press(KeyCode.F1);
        press(KeyCode.ESCAPE);
        assertThat(onFx(recording::isShowing)).as("Escape closes the help first").isTrue();
        press(KeyCode.ESCAPE);
      } else {
        click("back-to-live");
      }

      await("no recording", () -> !recording.isShowing());
      await("the live console", console::isFocused);
    } finally {
      onFx(() -> {
        console.hide();
        return null;
      });
    }
  }

  @Test
  void smallestWindowShowsTopAndBottom() throws Exception {
    Scene scene = opened.stage().getScene();
    resize(1000, 700);
    await("the small window", () -> scene.getRoot().getLayoutBounds().getHeight() <= 700);

    await(
        "all of it inside",
        () -> {
          scene.getRoot().layout();
          return scene.getRoot().getChildrenUnmodifiable().getFirst().getLayoutY() == 0;
        });
    await(
        "the whole chart", () -> inScene("deck-dock").getMaxY() <= inScene("replay-bar").getMinY());
  }

  private void resize(double width, double height) throws Exception {
    onFx(() -> {
      opened.stage().setWidth(width);
      opened.stage().setHeight(height);
      return null;
    });
  }

  private Bounds inScene(String id) {
    return find(id).localToScene(find(id).getLayoutBounds());
  }

  @Test
  void bracketsTypedWithAltGrChangeSpeed() {
    typeWithAltGr(KeyCode.DIGIT9, "]");
    await("twice as fast", () -> opened.player().status().speed().factor() == 2);
    typeWithAltGr(KeyCode.DIGIT8, "[");
    await("the usual speed", () -> opened.player().status().speed().factor() == 1);
  }

  @Test
  void playsAndPausesByKeyAndButton() {
    type("]");
    await("twice as fast", () -> opened.player().status().speed().factor() == 2);
    press(KeyCode.SPACE);
    await("it plays", () -> moment() > 200_000);
    press(KeyCode.SPACE);
    await("it pauses", () -> !opened.player().status().playing());
    click("replay-play");
    await("it plays on", () -> opened.player().status().playing());
  }

  @Test
  void clickOnTrackSeeksToThatMoment() {
    hoverAt("replay-track", 0.5, 0.7);
    clickHere();
    await("half-way", () -> Math.abs(moment() - end / 2) < end / 20);
    await("the new leader", () -> describe("n2").contains("Leader"));
    hoverAt("replay-track", 0.03, 0.7);
    clickHere();
    await("the old leader", () -> describe("n1").contains("Leader"));
    await("the occurrences of then", () -> opened.player().latest().events().size() < 16);
    assertThat(textOf("replay-position")).matches("\\+00:0\\d\\.\\d{3} of \\+00:5\\d\\.\\d{3}");
  }

  @Test
  void stepsThroughEventsAndJumpsToLandmarks() throws Exception {
    press(KeyCode.RIGHT);
    await("the first occurrence", () -> moment() == 1_000);
    type("n");
    await("the second", () -> moment() == 2_000);
    press(KeyCode.LEFT);
    await("back", () -> moment() == 1_000);
    for (String jump : new String[] {"next-fault", "next-alarm", "next-leader", "next-bookmark"}) {
      long before = moment();
      onFx(() -> {
        ((MenuButton) find("replay-jump"))
            .getItems().stream()
                .filter(item -> ("jump-" + jump).equals(item.getId()))
                .findFirst()
                .orElseThrow()
                .fire();
        return null;
      });
      await(jump, () -> moment() > before);
    }
    await("it leads", () -> NodeId.of(2).equals(opened.player().latest().service().leader()));
    press(KeyCode.SHIFT, KeyCode.LEFT);
    await(
        "five seconds before",
        () -> !NodeId.of(2).equals(opened.player().latest().service().leader()));
    press(KeyCode.HOME);
    at(0);
  }

  @Test
  void savesBookmarksAndNotesBesideRecording() throws Exception {
    press(KeyCode.END);
    at(end);
    press(KeyCode.B);
    await("said", () -> textOf("message").startsWith("Bookmark added at"));
    click("replay-note");
    type("look at n2");
    press(KeyCode.ENTER);
    await("kept", () -> opened.player().notes().notes().size() == 2);
    await("in the file", this::inTheFile);
    assertThat(opened.player().landmarks())
        .filteredOn(mark -> mark.atMicros() == end)
        .extracting(mark -> mark.kind())
        .containsExactlyInAnyOrder(Kind.BOOKMARK, Kind.NOTE);
  }

  private boolean inTheFile() {
    try {
      return SideNotes.of(file).notes().size() == 2;
    } catch (java.io.IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  @Test
  void paletteAndHelpWorkDuringReplay() {
    type("?");
    await("the help", () -> isThere("help"));
    press(KeyCode.ESCAPE);
    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette", () -> isThere("palette-field"));
    type("next bookmark");
    press(KeyCode.ENTER);
    await("at the bookmark", () -> moment() == 22_021_000);
  }

  @Test
  void exportsReportFromMenu() throws Exception {
    files.next = folder.resolve("night-shift.html");
    onFx(() -> {
      ((MenuButton) find("report")).getItems().getFirst().fire();
      return null;
    });
    await("said", () -> textOf("message").startsWith("Report: "));
    assertThat(files.suggested).isEqualTo("night-shift.html");
    assertThat(folder.resolve("night-shift.html")).content().contains("n1, the leader, is killed");
  }

  @Test
  void listNamesDrillAndTrainee() throws Exception {
    DrillRecordings.write(folder.resolve("ann.lifeboat"), DrillRecordings.perfect("Anna Müller"));
    press(KeyCode.SHORTCUT, KeyCode.O);
    await("the list", () -> isThere("recordings-table"));
    await("both rows", () -> table().getItems().size() == 2);
    assertThat(onFx(() -> String.valueOf(table().getColumns().getFirst().getCellData(1))))
        .isEqualTo("Anna Müller · Respond to your first alarm");
    shot("recordings-with-drill");
    onFx(() -> {
      table().getScene().getWindow().setWidth(1_000);
      table().getScene().getWindow().setHeight(700);
      return null;
    });
    await("room for the drill", () -> table().getVisibleLeafColumns().size() == 7);
    shot("recordings-with-drill-narrow");
  }

  @Test
  void listShowsStartingRunOnceItHasFacts() throws Exception {
    String header = Files.readAllLines(file).getFirst() + "\n";
    Path starting = Files.writeString(folder.resolve("starting.lifeboat"), header);
    press(KeyCode.SHORTCUT, KeyCode.O);
    await("the list", () -> isThere("recordings-table"));
    await("both rows", () -> table().getItems().size() == 2);
    assertThat(onFx(() -> String.valueOf(table().getColumns().getFirst().getCellData(0))))
        .isEqualTo("nothing recorded yet");
    assertThat(find("recording-open").isDisabled()).isTrue();

    Files.move(Files.copy(file, folder.resolve("facts")), starting, StandardCopyOption.ATOMIC_MOVE);

    await("Open is enabled", () -> !find("recording-open").isDisabled());
    assertThat(table().getSelectionModel().getSelectedItem().file()).isEqualTo(starting);
  }

  @Test
  void listOpensRenamesExportsAndDeletesRecordings() throws Exception {
    press(KeyCode.SHORTCUT, KeyCode.O);
    await("the list", () -> isThere("recordings-table"));
    await("the row", () -> table().getItems().size() == 1);
    assertThat(table().getItems().getFirst().leaderChanges()).isEqualTo(1);

    click("recording-title");
    type("The night shift");
    click("recording-entitle");
    await("a title", () -> "The night shift".equals(table().getItems().getFirst().title()));

    files.next = folder.resolve("copy.lifeboat");
    click("recording-export");
    await("the copy", () -> table().getItems().size() == 2);
    click("recording-export");
    await("not twice", () -> textOf("recordings-note").contains("already exists"));

    onFx(() -> {
      table().getSelectionModel().select(1);
      return null;
    });
    String doomed = table().getSelectionModel().getSelectedItem().name();
    click("recording-delete");
    await("asked", () -> textOf("recording-question").contains(doomed));
    assertThat(onFx(() -> find("recording-cancel").isFocused())).isTrue();
    click("recording-cancel");
    await("not asked any more", () -> !isThere("recording-question"));
    assertThat(folder.resolve(doomed)).exists();
    click("recording-delete");
    click("recording-confirm");
    await("gone", () -> table().getItems().size() == 1);
    assertThat(folder.resolve(doomed)).doesNotExist();

    click("recording-open");
    await("another window", () -> windows.openWindows().size() == 2);
  }

  @Test
  void exportsOneCompressedFileWithNotesByKeyboard() throws Exception {
    SideNotes.NONE.withTitle("The night shift").save(file);
    press(KeyCode.SHORTCUT, KeyCode.O);
    await("the list", () -> isThere("recordings-table"));
    await("the row", () -> table().getItems().size() == 1);
    Path copy = Files.createDirectory(folder.resolve("sent")).resolve("copy.lifeboat.gz");
    files.next = copy;

    for (int i = 0; i < 100 && !onFx(() -> find("recording-export").isFocused()); i++) {
      press(KeyCode.TAB);
    }
    press(KeyCode.SPACE);

    await("the copy", () -> textOf("recordings-note").startsWith("Saved " + copy));
    assertThat(files.suggested).isEqualTo("night-shift.lifeboat.gz");
    assertThat(copy.getParent().toFile().list()).hasSize(1);
    onFx(() -> {
      opened.stage().setWidth(1_280);
      opened.stage().setHeight(640);
      return null;
    });
    await("the small window", () -> table().getVisibleLeafColumns().size() == 7);
    shot("recordings-exported");
    onFx(() -> {
      opened.i18n().languageProperty().set(Language.CHINESE);
      return null;
    });
    await("Chinese", () -> textOf("recordings-note").startsWith("已保存"));
    shot("recordings-exported-zh");

    click("recording-open-file");
    await("another window", () -> windows.openWindows().size() == 2);
    assertThat(windows.openWindows().getLast().player().notes().title())
        .isEqualTo("The night shift");
  }

  @Test
  void cleanupLeavesReplayedRecordingAlone() throws Exception {
    assertThat(RecordingLocks.isInUse(file)).isTrue();

    closeThem();

    assertThat(RecordingLocks.isInUse(file)).isFalse();
  }

  @SuppressWarnings("unchecked")
  private TableView<RecordingSummary> table() {
    return (TableView<RecordingSummary>) (TableView<?>) find("recordings-table");
  }

  private long moment() {
    return opened.player().status().atMicros();
  }

  private void at(long micros) {
    await("moment " + micros, () -> moment() == micros);
  }
}
