package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.RearmFaults;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.SampleDemo;
import io.lifeboat.console.application.training.demo.TalkFigures;
import io.lifeboat.console.application.training.demo.TalkPosition;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.shape.Circle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Presentation mode, by keys and by a clicker. */
class PresentationTest extends GuiTest {
  private final List<Demo> reopened = new CopyOnWriteArrayList<>();
  private static final NodeId N1 = NodeId.of(1);

  private ScriptedCluster cluster;

  private void present(int width, int height) throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, width, height);
    awaitLeader(N1);
    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the caption", () -> isThere("caption"));
  }

  @Test
  void showsOnlyEssentialsAndRestoresLayoutOnExit() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    press(KeyCode.SHORTCUT, KeyCode.EQUALS);
    double scale = console().appearance().textScale();
    await("the ring at rest", () -> isThere("node-n1"));
    double main = onFx(() -> console().window().layout().dockDivider());

    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the caption", () -> isThere("caption"));
    assertThat(isThere("side")).isFalse();
    assertThat(isThere("deck-dock")).isFalse();
    assertThat(isThere("show-data")).isFalse();
    assertThat(isThere("heal-all")).as("no buttons").isFalse();
    assertThat(isThere("fault-strip")).as("no strip").isFalse();
    await("the figures", () -> isThere("stage-logs") && textOf("stage-lost").equals("0"));
    await(
        "no selection",
        () -> stage().getScene().getRoot().lookupAll(".node-card:selected").isEmpty());
    assertThat(onFx(() -> stage().isFullScreen())).isTrue();
    assertThat(console().appearance().theme()).isEqualTo(Theme.LIGHT_CONTRAST);
    assertThat(console().appearance().textScale()).isEqualTo(1.5);
    assertThat(console().appearance().normalTextScale()).isEqualTo(scale);

    press(KeyCode.ESCAPE);
    await("the side again", () -> isThere("side") && isThere("deck-dock"));
    assertThat(isThere("caption")).isFalse();
    assertThat(isThere("heal-all")).isTrue();
    assertThat(onFx(() -> stage().isFullScreen())).isFalse();
    assertThat(console().appearance().theme()).isEqualTo(Theme.LIGHT);
    assertThat(console().appearance().textScale()).isEqualTo(scale);
    await(
        "the dividers where they were",
        () -> Math.abs(console().window().layout().dockDivider() - main) < 0.02);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 9})
  void picturesFitLowProjectorInChinese(int nodes) throws Exception {
    open(new ScriptedCluster(nodes, true), 1280, 640);
    awaitLeader(N1);
    language(Language.CHINESE);
    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the stage", () -> isThere("stage-logs") && stage().isFullScreen());
    press(KeyCode.F11);
    await("a window", () -> !stage().isFullScreen());
    size(1280, 640);

    for (String picture : List.of("stage-replicas", "stage-traffic", "stage-logs")) {
      press(KeyCode.TAB);
      await(picture, () -> isThere(picture));
      awaitFrames();
      awaitFrames();
      shot(picture + "-" + nodes);
      assertThat(onFx(() -> Clipping.in(stage().getScene()))).as(picture).isEmpty();
    }
    assertThat(onFx(() -> find("stage-logs").getBoundsInParent().getMaxY()))
        .isLessThanOrEqualTo(onFx(() -> find("stage-figures").getLayoutBounds().getHeight()));
  }

  @Test
  void captionDescribesEventsAndClickerStepsBack() throws Exception {
    present(1440, 900);
    press(KeyCode.DIGIT1);
    press(KeyCode.K);
    await("the new leader in the caption", () -> textOf("caption-title").contains("n2"));
    String last = textOf("caption-title");

    press(KeyCode.PAGE_UP);
    await("the one before", () -> !textOf("caption-title").equals(last));
    assertThat(textOf("caption-line")).startsWith("Earlier");
    press(KeyCode.PAGE_DOWN);
    press(KeyCode.PAGE_DOWN);
    await("the last again", () -> textOf("caption-title").equals(last));
    await("following again", () -> textOf("caption-line").startsWith("Tab picture"));
  }

  @Test
  void pointerFollowsMouseOnlyWhilePresenting() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    press(KeyCode.L);
    await("why not", () -> textOf("message").contains("presentation mode"));
    assertThat(isThere("laser")).isFalse();
    press(KeyCode.ESCAPE);

    press(KeyCode.SHORTCUT, KeyCode.P);
    press(KeyCode.L);
    await("the pointer", () -> isThere("laser"));
    hoverAt("overview", 0.25, 0.5);
    double x = onFx(() -> find("overview").localToScene(0, 0).getX());
    double width = onFx(() -> find("overview").getLayoutBounds().getWidth());
    await(
        "the dot under the mouse",
        () -> Math.abs(((Circle) find("laser").lookup(".laser")).getCenterX() - x - width / 4) < 3);
    press(KeyCode.SHORTCUT, KeyCode.P);
    await("no pointer any more", () -> !isThere("laser"));
  }

  @Test
  void clipsNothingInSmallWindow() throws Exception {
    present(1000, 700);
    press(KeyCode.DIGIT1);
    press(KeyCode.K);
    await("the new leader", () -> NodeId.of(2).equals(state().service().leader()));
    await("a caption of what happened", () -> !textOf("caption-title").isEmpty());
    for (Language language : Language.values()) {
      language(language);
      awaitFrames();
      for (String id : new String[] {"caption-title", "stage-unserved", "stage-logs", "node-n1"}) {
        assertThat(onFx(() -> isInside(find(id)))).as(id + " in " + language).isTrue();
      }
      Labeled title = (Labeled) find("caption-title");
      assertThat(onFx(() -> title.getHeight() >= title.prefHeight(title.getWidth()) - 1)).isTrue();
      shot("presentation-1000x700-" + language);
    }
    theme(Theme.DARK_CONTRAST);
    shot("presentation-1000x700-dark");
    size(1900, 1000);
    awaitFrames();
    shot("presentation-1900x1000-dark");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void healAllAndLockRepairsDamageAndLeavesFaultsLocked(boolean hasActiveFault) throws Exception {
    present(1440, 900);
    NodeId damaged = NodeId.of(4);
    if (hasActiveFault) {
      cluster.submit(new KillNode(NodeId.of(3), 0));
    }
    cluster.submit(new DamageFiles(damaged, FileDamage.FLIP_BITS, 0, 1, false));
    await("the damage", () -> state().isDamaged(state().node(damaged).orElseThrow()));

    press(KeyCode.SHORTCUT, KeyCode.K);
    type("heal all and lock");
    press(KeyCode.ENTER);

    await("the repair", () -> cluster.asked().contains(new RebuildNode(damaged)));
    assertThat(cluster.asked()).containsOnlyOnce(new HealAll("")).doesNotContain(new RearmFaults());
    assertThat(state().areFaultsLocked()).isTrue();
  }

  @Test
  void singleKeysWorkRightAfterHealAll() throws Exception {
    present(1440, 900);
    press(KeyCode.DIGIT3);
    press(KeyCode.K);
    await("n3 killed", () -> cluster.asked().contains(new KillNode(NodeId.of(3), 0)));
    press(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.H);
    await("all healed", () -> state().faults().isEmpty() && !state().areFaultsLocked());
    press(KeyCode.DIGIT4);
    press(KeyCode.K);
    await("n4 killed", () -> cluster.asked().contains(new KillNode(NodeId.of(4), 0)));
  }

  @Test
  void clickerStepsThroughDemo() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    startDemo(SampleDemo.failover().withAuto(true));
    await("the first part", () -> textOf("caption-title").contains("n1, with the crown"));

    for (String id : new String[] {"side", "status-band", "rail", "message"}) {
      assertThat(isThere(id)).as(id).isFalse();
    }
    shot("demo-en");
    pressAfterPause(KeyCode.PAGE_DOWN);
    await("the leader killed", () -> cluster.asked().contains(new KillNode(N1, 0)));
    awaitLeader(NodeId.of(2));
    cluster.tell(new Fact.ServiceUnavailable(state().nowMicros() - 600_000));
    cluster.tell(new Fact.ServiceAvailable(600));
    await("the measured time", () -> textOf("stage-unserved").endsWith("ms"));
    pressAfterPause(KeyCode.RIGHT);
    await("the third part", () -> textOf("caption-title").startsWith("n2 has taken over"));
    pressAfterPause(KeyCode.PAGE_DOWN);
    await("slow motion", () -> textOf("caption-line").contains("times slower"));
    press(KeyCode.PAGE_UP);
    await("it says so", () -> textOf("caption-line").endsWith("as it was earlier"));
    await("one part back", () -> textOf("caption-title").startsWith("n2 has taken over"));
    pressAfterPause(KeyCode.PAGE_DOWN);
    await("and on again", () -> textOf("caption-line").contains("4 of 6"));
    press(KeyCode.SPACE);
    await("held", () -> textOf("caption-line").contains("paused"));
    size(1000, 700);
    language(Language.CHINESE);
    awaitFrames();
    for (String id : new String[] {"caption-title", "caption-line", "node-n1"}) {
      assertThat(onFx(() -> isInside(find(id)))).as(id).isTrue();
    }
    shot("demo-zh-1000x700");
    press(KeyCode.ESCAPE);
    await("the window as it was", () -> isThere("side") && !isThere("caption-title"));
  }

  private void startDemo(Demo demo) throws Exception {
    onFx(() -> {
      console().window().startDemo(demo.from(1), _ -> {}, reopened::add);
      return null;
    });
  }

  @ParameterizedTest
  @CsvSource({
    "cluster, stage-logs",
    "links, stage-logs",
    "logs, stage-logs",
    "security, stage-logs",
    "detection, stage-replicas",
    "lab, stage-replicas",
    "degradation, stage-streams",
    "details, stage-streams"
  })
  void oldPageNameShowsPictureWhicheverTabWasOpen(String name, String picture) throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    click("show-data");
    click("show-lab");

    startDemo(
        SampleDemo.parse(
            "{\"title\": \"T\", \"parts\": [{\"say\": \"Look.\", \"show\": \"" + name + "\"}]}"));

    await("its picture", () -> isThere(picture) && textOf("caption-title").equals("Look."));
    assertThat(
            onFx(() ->
                stage().getScene().getRoot().lookupAll(".button, .text-field").stream()
                    .filter(GuiTest::isShown)
                    .toList()))
        .isEmpty();
  }

  @Test
  void faultKeyReplacesTheCaptionUntilTheTalkGoesOnWithANewCluster() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    startDemo(SampleDemo.failover());
    await("the first part", () -> textOf("caption-title").contains("crown"));
    assertThat(onFx(() -> isThere("stage-new-cluster"))).isFalse();

    press(KeyCode.X);

    await("the way back", () -> textOf("caption-line").startsWith("→ back to part 1"));
    assertThat(onFx(() -> textOf("caption-title"))).doesNotContain("crown");
    assertThat(cluster.asked()).containsExactly(new KillNode(N1, 0));
    awaitLeader(NodeId.of(2));
    pressAfterPause(KeyCode.PAGE_DOWN);
    await("the card", () -> textOf("title-card-line").equals("Preparing part 1 of 6…"));
    assertThat(reopened).extracting(demo -> demo.start().part()).containsExactly(1);
  }

  @ParameterizedTest
  @CsvSource({
    "5, 1920, 1080, true, '5,047 written, 0 lost'",
    "9, 1920, 1080, false, '5,047 written, losses not known'",
    "9, 1280, 640, false, '5,047 written, losses not known'"
  })
  void newClusterIsNamedNextToItsFiguresInEveryPart(
      int nodes, int width, int height, boolean isChecked, String before) throws Exception {
    cluster = new ScriptedCluster(nodes, true);
    open(cluster, width, height);
    awaitLeader(N1);
    TalkFigures earlier = new TalkFigures(1, Map.of(), 5_047, 0, isChecked);
    startDemo(BuiltInDemos.load("a-network-breaks").at(new TalkPosition(1, 0, earlier)));
    await("the first part", () -> textOf("caption-line").contains("on a new cluster"));
    press(KeyCode.F11);
    await("a window", () -> !stage().isFullScreen());
    size(width, height);

    pressAfterPause(KeyCode.PAGE_DOWN);

    await("the second part", () -> textOf("caption-line").contains("2 of 14"));
    assertThat(onFx(() -> textOf("stage-new-cluster"))).contains("new cluster", before);
    for (Language language : Language.values()) {
      language(language);
      awaitFrames();
      shot("new-cluster-" + nodes + "-" + height + "-" + language);
      assertThat(onFx(() -> Clipping.in(stage().getScene()))).as(language.name()).isEmpty();
    }
  }

  @Test
  void cardAnnouncesNewClusterWhileItStarts() throws Exception {
    open(new ScriptedCluster(5, true), 1280, 640);
    TalkFigures earlier = new TalkFigures(1, Map.of(), 5_047, 0, true);
    // The scripted cluster elects no new leader, so the card stays.
    Demo demo = SampleDemo.failover().at(new TalkPosition(4, 0, earlier));

    onFx(() -> {
      console().window().startDemo(demo, _ -> {}, reopened::add);
      return null;
    });

    await("the notice", () -> isThere("title-card-new-cluster"));
    shot("new-cluster-card");
  }

  @Test
  void otherPictureBlackStageAndEscapeLeaveTheTalkWhereItIs() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1280, 640);
    awaitLeader(N1);
    startDemo(BuiltInDemos.load("a-network-breaks"));
    await("the first part", () -> textOf("caption-line").contains("1 of 14"));

    press(KeyCode.TAB);
    await("the replicas", () -> isThere("stage-replicas"));
    pressAfterPause(KeyCode.PAGE_DOWN);
    await("the part", () -> isThere("stage-logs") && textOf("caption-line").contains("1 of 14"));
    press(KeyCode.B);
    await("black", () -> isThere("black-stage"));
    pressAfterPause(KeyCode.PAGE_DOWN);
    await("light", () -> !isThere("black-stage"));
    press(KeyCode.ESCAPE);
    await("the chooser", () -> isThere("present-resume") && isThere("present-chapter-7"));
    shot("chooser-in-talk");
    pressAfterPause(KeyCode.PAGE_DOWN);

    await("the stage", () -> !isThere("stage-chooser"));
    assertThat(onFx(() -> textOf("caption-line"))).contains("1 of 14");
    assertThat(cluster.asked()).isEmpty();
    assertThat(reopened).isEmpty();
    press(KeyCode.N);
    await("the next chapter", () -> reopened.size() == 1);
    assertThat(reopened.getFirst().start().part()).isEqualTo(7);
  }

  @Test
  void paletteCannotPutPageOnStage() throws Exception {
    present(1440, 900);

    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette", () -> isThere("palette-field"));
    type("security");
    press(KeyCode.ENTER);

    await("the ring", () -> !isThere("palette-field") && isThere("node-n1"));
  }

  @Test
  void freeStageHasKeysForPicturesFaultsAndSwitches() throws Exception {
    present(1280, 640);
    press(KeyCode.TAB);
    await("the replicas", () -> isThere("stage-replicas") && !isThere("node-n1"));
    press(KeyCode.TAB);
    await("the traffic", () -> isThere("stage-traffic"));
    press(KeyCode.DIGIT1);
    press(KeyCode.TAB);
    await("the ring", () -> isThere("node-n1") && isThere("stage-logs"));
    for (KeyCode key : List.of(KeyCode.W, KeyCode.D, KeyCode.O, KeyCode.X)) {
      press(key);
    }
    // Each of the strip's faults needs a leader.
    awaitLeader(NodeId.of(2));
    await(
        "the stage knows",
        () -> NodeId.of(2).equals(console().display().latest().service().leader()));
    press(KeyCode.S);

    await("all commands", () -> cluster.asked().size() >= 6);
    assertThat(cluster.asked())
        .extracting(each -> each.getClass().getSimpleName())
        .containsSubsequence(
            "ForceSwitch", "DisturbLinks", "ChangeState", "Overload", "KillNode", "PartitionNodes");
    assertThat(((SwitchCommand.ForceSwitch) cluster.asked().getFirst()).name())
        .isEqualTo(DegradeSwitch.SHED_BATCH);
  }

  @Test
  void audienceChoosesVictim() throws Exception {
    present(1440, 900);
    press(KeyCode.V);
    await("the question", () -> textOf("caption-title").equals("Which node shall we kill?"));
    press(KeyCode.ESCAPE);
    click("node-n4");
    assertThat(cluster.asked()).as("cancelled").isEmpty();

    press(KeyCode.V);
    click("node-n4");
    await("its end", () -> describe("n4").contains("Killed"));
    click("node-n5");
    assertThat(cluster.asked()).containsExactly(new KillNode(NodeId.of(4), 0));
  }

  @Test
  void demoWaitsForAudienceAndEndsWithCard() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    startDemo(SampleDemo.parse("{\"title\": \"One\", \"parts\": [{\"say\": \"One part.\"}]}"));
    await("its part", () -> textOf("caption-title").equals("One part."));

    press(KeyCode.V);
    press(KeyCode.DIGIT4);
    await("its end", () -> describe("n4").contains("Killed"));
    await("how to go on", () -> textOf("caption-line").startsWith("→ back to part 1"));
    cluster.tell(
        new Fact.FaultChanged(
            "f1", FaultKind.KILL, List.of(NodeId.of(4)), FaultPhase.COMPLETED, null, Phrase.EMPTY));
    pressAfterPause(KeyCode.RIGHT);
    await(
        "n4 runs",
        () -> textOf("caption-title").equals("One part.") && describe("n4").contains("Follower"));
    assertThat(reopened).as("a follower needs no new cluster").isEmpty();
    cluster.submit(new KillNode(N1, 0));
    awaitLeader(NodeId.of(2));

    pressAfterPause(KeyCode.RIGHT);
    await("the card", () -> isThere("closing-card"));
    assertThat(onFx(() -> isThere("closing-figure-1"))).as("the part taught no figure").isFalse();
    shot("closing-card");
    pressAfterPause(KeyCode.RIGHT);
    assertThat(onFx(() -> isThere("closing-card"))).as("it stays").isTrue();
    press(KeyCode.ESCAPE);
    await("the window", () -> !isThere("closing-card") && isThere("rail"));
  }
}
