package io.lifeboat.console.gui;

import static io.lifeboat.console.application.training.drill.play.SampleAttempts.failed;
import static io.lifeboat.console.application.training.drill.play.SampleAttempts.passed;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.Released;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.results.RecordedDebriefs;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.EvidenceMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.drill.play.SampleAttempts;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.kit.theme.Themes;
import io.lifeboat.console.ui.pages.drills.DrillPane;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first view of the page Drills, by clicks and keys. */
class CourseTest extends GuiTest {
  private final List<String> opened = new CopyOnWriteArrayList<>();
  private final I18n i18n = new I18n(Language.ENGLISH);
  private volatile Optional<Text> missingEngine = Optional.empty();
  private DrillController drills;
  private DrillPane pane;

  private void played(DrillHistory.Attempt... attempts) throws IOException {
    SampleAttempts.append(folder.resolve("drill-history.jsonl"), attempts);
  }

  private void openCourse() throws Exception {
    openCourse(1300, 800, Theme.LIGHT);
  }

  private void openCourse(int width, int height, Theme theme) throws Exception {
    DrillController.Opener opener =
        new DrillController.Opener() {
          @Override
          public void open(Drill drill, long seed) {
            opened.add(drill.id() + " " + seed);
          }

          @Override
          public Optional<Text> unavailableReason(EngineKind engine) {
            return missingEngine.filter(_ -> engine.isExternal());
          }
        };
    drills =
        DrillController.of(
            opener,
            new DrillFiles(folder.resolve("drills")),
            DrillHistory.in(folder),
            FxThread::later);
    drills.useArchive(new RecordedDebriefs(new Recordings(folder.resolve("recordings"))));
    openAlone(
        () -> {
          pane = new DrillPane(drills, i18n, new Appearance(theme, 1));
          pane.catalogue().setOnDemonstrate(demo -> opened.add("demo " + demo.id()));
          return pane;
        },
        width,
        height);
    onFx(() -> {
      Themes.apply(stage().getScene(), theme, 1);
      return null;
    });
    await("the course", () -> isThere("chapter-1-more"));
  }

  private void switchTo(Language language) throws Exception {
    onFx(() -> {
      i18n.languageProperty().set(language);
      return null;
    });
  }

  private void tabTo(String id) throws Exception {
    for (int i = 0; i < 40 && !onFx(() -> find(id).isFocused()); i++) {
      press(KeyCode.TAB);
    }
    assertThat(onFx(() -> find(id).isFocused())).as(id).isTrue();
  }

  private String standingOf(String row) {
    return find(row).getAccessibleHelp();
  }

  private int incidentSections() throws Exception {
    return onFx(() -> ((VBox) find("incident-sections")).getChildren().size());
  }

  @Test
  void startsFirstDrillForNewTrainee() throws Exception {
    openCourse();
    assertThat(textOf("drill-next-title")).isEqualTo("Respond to your first alarm");
    assertThat(isThere("learnt-none")).isTrue();
    assertThat(isThere("drill-page-catalogue")).as("no tabs").isFalse();
    switchTo(Language.CHINESE);
    assertThat(textOf("drill-next-title")).isEqualTo("处理第一个告警");

    click("drill-next");

    assertThat(opened).singleElement().asString().startsWith("the-leader-dies ");
  }

  @Test
  void keyboardStartsNextDrillAndChosenOneWithSeed() throws Exception {
    played(
        passed("the-leader-dies"),
        SampleAttempts.of("all-processes-run", 60, "given-up", null, false));
    openCourse();
    tabTo("drill-next");
    press(KeyCode.SPACE);
    assertThat(opened).singleElement().asString().startsWith("all-processes-run ");

    tabTo("drill-offer-the-campaign");
    press(KeyCode.SPACE);
    assertThat(textOf("drill-facts")).isEqualTo("Intermediate · up to 5 min · 3 nodes");
    assertThat(onFx(() -> find("drill-start-the-campaign").isFocused())).isTrue();
    assertThat(isThere("drill-lesson")).as("the lesson gives the drill away").isFalse();
    press(KeyCode.ESCAPE);
    assertThat(isThere("course-detail")).isFalse();

    press(KeyCode.SPACE);
    tabTo("drill-seed");
    type("seven");
    assertThat(find("drill-start-the-campaign").isDisabled()).isTrue();
    assertThat(find("drill-start-the-campaign").getAccessibleHelp())
        .isEqualTo("The seed must be a whole number.");
    press(KeyCode.SHORTCUT, KeyCode.A);
    type("7");
    press(KeyCode.ENTER);
    assertThat(opened).hasSize(2).endsWith("the-campaign 7");
  }

  @Test
  void chaptersShowResultsAndUnfold() throws Exception {
    played(
        passed("the-leader-dies"),
        failed("all-processes-run"),
        passed("all-processes-run"),
        failed("the-campaign"));
    openCourse();

    assertThat(textOf("chapter-1-passed")).isEqualTo("2 of 6 passed");
    assertThat(standingOf("drill-offer-the-leader-dies")).isEqualTo("passed at the first attempt");
    assertThat(standingOf("drill-offer-all-processes-run")).startsWith("passed later");
    assertThat(standingOf("drill-offer-the-campaign")).isEqualTo("not passed yet");
    assertThat(isThere("learnt-debrief-all-processes-run")).isTrue();
    assertThat(isThere("learnt-debrief-the-campaign")).isFalse();
    assertThat(textOf("chapter-3-more")).isEqualTo("10 more");

    click("chapter-3-more");
    assertThat(BuiltInDrills.ALL).allMatch(drill -> isThere("drill-offer-" + drill));
    click("chapter-1-more");
    assertThat(isThere("drill-offer-only-three-seconds")).isFalse();
  }

  @Test
  void foldedChapterKeepsNextDrillInSight() throws Exception {
    for (String drill : BuiltInDrills.NAMES.subList(0, 13)) {
      played(passed(drill));
    }
    openCourse();
    assertThat(isThere("drill-offer-" + BuiltInDrills.NAMES.get(13))).isTrue();
  }

  @Test
  void progressFollowsTypedName() throws Exception {
    played(
        passed("the-leader-dies"),
        SampleAttempts.of("all-processes-run", 60, "done", "Ada", false));
    openCourse();
    assertThat(textOf("drill-trainee")).isEqualTo("Ada");
    assertThat(textOf("chapter-1-passed")).startsWith("2 of ");

    click("drill-trainee");
    type("Bo");
    assertThat(textOf("drill-completed")).startsWith("0 of ");
    assertThat(textOf("drill-next-title")).isEqualTo("Respond to your first alarm");
    assertThat(find("drill-progress").getAccessibleText()).startsWith("None yet");

    press(KeyCode.SHORTCUT, KeyCode.A);
    type("ADA ");
    assertThat(textOf("drill-completed")).startsWith("2 of ");
    press(KeyCode.ENTER);
    assertThat(isThere("course-detail")).isFalse();
    assertThat(textOf("drill-trainee")).isEqualTo("ADA");
  }

  @Test
  void courseGoesOnInTerminalOnlyIfItsProgramIsThere() throws Exception {
    for (String drill : BuiltInDrills.NAMES) {
      played(passed(drill));
    }
    openCourse();
    assertThat(textOf("drill-next-title")).isEqualTo("Find the leader and the sick member");
    assertThat(isThere("chapter-4-obstacle")).isFalse();

    missingEngine = Optional.of(Text.of(DeploymentMsg.PLAIN, "Install it."));
    reload();
    await("the note", () -> isThere("chapter-4-obstacle"));
    assertThat(textOf("drill-next-title")).isEqualTo("Patch all nodes");
    shot("course-without-engine");
    openDrill("etcd-first-look");
    assertThat(textOf("drill-obstacle")).isEqualTo("Install it.");
    assertThat(find("drill-start-etcd-first-look").isDisabled()).isTrue();
    press(KeyCode.ESCAPE);
    click("drill-on-call-shell");
    assertThat(textOf("shell-obstacle")).isEqualTo("Install it.");

    played(passed("patch-all-nodes"), passed("move-a-node"));
    for (String drill : BuiltInDrills.Chapter.SITES.drills()) {
      played(passed(drill));
    }
    reload();
    await("the end of the course", () -> !isThere("drill-next"));
  }

  private void reload() {
    FxThread.later(drills::reload);
  }

  @Test
  void onCallShowsRecordAndStartsInWindowOrShell() throws Exception {
    played(passed("on-call-thunderstorm"), failed("on-call-empty-disk"));
    openCourse();
    assertThat(textOf("drill-on-call-record")).isEqualTo("1 of 2 at the first attempt");

    click("drill-on-call");
    assertThat(opened).singleElement().asString().startsWith("on-call-");

    click("drill-on-call-record");
    assertThat(textOf("attempt-debrief-1-text")).isEqualTo("On call: Restore the quorum’s margin");
    click("drill-seed");
    type("42");
    click("drill-on-call-start");
    assertThat(opened).endsWith(OnCall.IN_CONSOLE.draw(42).id() + " 42");

    click("drill-on-call-record");
    click("drill-seed");
    type("42");
    shot("on-call-kinds");
    click("drill-mixed-on-paxos");
    assertThat(opened).endsWith("on-call-mixed-paxos-42 42");

    click("drill-on-call-shell");
    assertThat(isThere("shell-obstacle")).isFalse();
    click("shell-external-copy");
    assertThat(onFx(() -> Clipboard.getSystemClipboard().getString()))
        .endsWith("lifeboat drill on-call --engine etcd --shell");
    click("shell-embedded-copy");
    assertThat(onFx(() -> Clipboard.getSystemClipboard().getString()))
        .endsWith("lifeboat drill on-call --shell");
  }

  @Test
  void onCallTurnsToMixedCasesAfterFivePasses() throws Exception {
    played(
        passed("on-call-thunderstorm"),
        passed("on-call-empty-disk"),
        passed("on-call-the-leader-dies"),
        passed("on-call-now-and-then"),
        passed("on-call-blind"),
        failed("on-call-mixed-etcd-42"));
    openCourse();

    click("drill-on-call");

    assertThat(opened).singleElement().asString().startsWith("on-call-mixed-atomix-");
    click("drill-on-call-record");
    assertThat(textOf("attempt-debrief-0-text")).isEqualTo("On call: mixed case etcd-42");
  }

  @Test
  void resultFromShellAppearsWhenUserComesBack() throws Exception {
    openCourse();
    onFx(
        () -> stage().getScene().getRoot() instanceof Pane root && root.getChildren().remove(pane));
    played(passed("on-call-thunderstorm"));

    onFx(() -> ((Pane) stage().getScene().getRoot()).getChildren().add(pane));

    await("the record", () -> textOf("drill-on-call-record").startsWith("1 of 1"));
  }

  @Test
  void incidentKeepsItsAnswerUntilItIsPassedOrAskedFor() throws Exception {
    played(passed("forty-three-seconds"));
    openCourse();
    assertThat(standingOf("incident-forty-three-seconds")).isEqualTo("passed at the first attempt");
    reveal("incident-forty-three-seconds");
    click("incident-forty-three-seconds");
    assertThat(incidentSections()).isEqualTo(5);
    click("course-detail-close");

    press(KeyCode.DOWN);
    press(KeyCode.SPACE);
    assertThat(textOf("course-detail-title")).startsWith("Clients stay");
    assertThat(incidentSections()).as("only what they saw").isEqualTo(1);
    assertThat(textOf("incident-source")).doesNotContain("https://");
    click("incident-reveal");
    assertThat(incidentSections()).isEqualTo(5);
    click("incident-play");
    click("incident-dead-connection");
    click("incident-demonstrate");

    assertThat(opened).hasSize(2).endsWith("demo dead-connection");
    assertThat(opened.getFirst()).startsWith("dead-connection ");
  }

  private boolean scrollsWithoutNeed() {
    Region detail = (Region) find("course-detail");
    ScrollPane scroll = (ScrollPane) detail.lookup(".scroll-pane");
    return scroll.getContent().getLayoutBounds().getHeight()
            > scroll.getViewportBounds().getHeight()
        && detail.getHeight() < stage().getScene().getHeight() - 40;
  }

  /** The history, the recordings and the own drill that a released version has left. */
  private void useReleasedData() throws IOException {
    Path data =
        Released.unpack("34639ca", folder.resolve("released")).resolve("user/data/lifeboat");
    for (String name : List.of("drill-history.jsonl", "recordings", "drills")) {
      Files.move(data.resolve(name), folder.resolve(name));
    }
  }

  @Test
  void opensEarlierDebriefOrSaysWhyNot() throws Exception {
    useReleasedData();
    played(failed("thunderstorm"));
    openCourse();

    click("drill-all-attempts");
    click("attempt-debrief-0");
    await("the reason", () -> textOf("attempt-debrief-0-problem").contains("deleted or moved"));
    press(KeyCode.ESCAPE);

    reveal("learnt-debrief-the-leader-dies");
    click("learnt-debrief-the-leader-dies");
    await("the debrief", () -> isThere("debrief-total"));
    assertThat(textOf("debrief-total")).contains("67");
    assertThat(textOf("debrief-date")).startsWith("Played on 2026-12-2");
    shot("course-earlier-debrief");
    click("debrief-again");
    assertThat(opened).containsExactly("the-leader-dies 7");

    click("drill-page-catalogue");
    String own = "drill-own-" + drills.entries().getLast().drill().id();
    reveal(own);
    click(own);
    assertThat(textOf("drill-facts")).contains("nodes");
  }

  @Test
  void earlierDebriefKeepsTerminologyOfItsOwnEngine() throws Exception {
    Files.copy(
        Path.of("src/test/resources/played/slow-disk-replaced.lifeboat.gz"),
        Files.createDirectories(folder.resolve("recordings")).resolve("etcd.lifeboat.gz"));
    played(
        new DrillHistory.Attempt(
            "2027-01-08T13:24:02Z",
            "on-call-mixed-etcd-867653",
            867653,
            94,
            95,
            "done",
            24.12,
            76.79,
            106.5,
            null,
            true,
            false));
    openCourse();

    click("drill-all-attempts");
    click("attempt-debrief-0");
    await("the debrief", () -> isThere("debrief-total"));

    click("show-debrief-evidence");
    assertThat(firstEvidence()).contains("A dead member has no process");
    assertThat(i18n.text(EvidenceMsg.UNLIKE_NODE_FROZEN))
        .as("the rest of the window")
        .startsWith("An isolated node");
    switchTo(Language.CHINESE);
    assertThat(firstEvidence()).contains("成员");
  }

  private String firstEvidence() throws Exception {
    return onFx(
        () -> ((Label) ((VBox) find("debrief-evidence")).getChildren().getFirst()).getText());
  }

  @ParameterizedTest
  @CsvSource({"1120, 500, ENGLISH, DARK", "850, 500, CHINESE, LIGHT"})
  void detailsCutNothingOff(int width, int height, Language language, Theme theme)
      throws Exception {
    useReleasedData();
    played(
        failed("the-leader-dies"), passed("on-call-thunderstorm"), passed("forty-three-seconds"));
    missingEngine =
        Optional.of(
            Text.of(CommandMsg.NOT_AVAILABLE, Phrases.toText(Explanation.ETCD_MISSING.of())));
    openCourse(width, height, theme);
    switchTo(language);
    click("chapter-1-more");

    for (String row :
        List.of(
            "drill-offer-the-leader-dies",
            "drill-offer-etcd-patch",
            "incident-forty-three-seconds",
            "incident-empty-disk",
            "drill-on-call-record",
            "drill-on-call-shell",
            "drill-trainee")) {
      reveal(row);
      click(row);
      awaitFrames();
      shot("course-" + language + "-" + row);
      assertThat(onFx(() -> Clipping.in(stage().getScene()))).as(row).isEmpty();
      assertThat(onFx(this::scrollsWithoutNeed)).as(row).isFalse();
      press(KeyCode.ESCAPE);
    }
  }
}
