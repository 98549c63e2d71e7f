package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.bootstrap.ConsoleApplication;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.stage.Window;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testfx.api.FxToolkit;

/**
 * One drill in the whole console, on real clusters, by clicks and keys alone, from the list to the
 * debrief; and its score, from the screen and from the recording.
 */
class DrillByClicksTest extends GuiTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Pattern TOTAL = Pattern.compile("(\\d+) of (\\d+) points \\((\\d+) %\\)");

  /** A cluster that comes up, a drill that takes its time, on a machine that does other things. */
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private Thread.UncaughtExceptionHandler before;
  private VisitedConsole console;
  private boolean left;

  private void openConsole() throws Exception {
    FxToolkit.registerPrimaryStage();
    before = Thread.getDefaultUncaughtExceptionHandler();
    console = VisitedConsole.open(ClusterConfig.defaults(7).withSize(3), folder);
    adopt(console.stage());
    size(1440, 900);
    await("the window", () -> isThere("overview"));
  }

  @AfterEach
  void quit() throws Exception {
    if (console != null && !left) {
      console.quit();
    }
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  private void until(String what, java.util.concurrent.Callable<Boolean> condition) {
    Awaitility.await(what)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(50))
        .until(() -> onFx(condition));
  }

  private void chooseDrill() throws Exception {
    click("show-drills");
    click("drill-next");
    until(
        "the drill",
        () ->
            isThere("drill-title") && textOf("drill-title").equals("Respond to your first alarm"));
    shot("first-drill-briefing");
    click("drill-begin");
    until("it has begun", () -> isThere("drill-task-serve"));
  }

  private void acknowledge() throws Exception {
    until("the cue to acknowledge", () -> isThere("drill-task-acknowledge"));
    until("it is acknowledged", () -> isThere("banner-acknowledge") || isMet("acknowledge"));
    while (!onFx(() -> isMet("acknowledge"))) {
      String alarm = onFx(this::waitingAlarm);
      if (!alarm.isEmpty()) {
        click("banner-acknowledge");
        // The button stays until the acknowledgement is a fact. A second click would lose it.
        until("the next alarm", () -> isMet("acknowledge") || !waitingAlarm().equals(alarm));
      }
      awaitFrames();
    }
  }

  private String waitingAlarm() {
    return isThere("banner-acknowledge")
        ? find("banner-acknowledge").getAccessibleHelp().lines().findFirst().orElse("")
        : "";
  }

  private boolean isMet(String task) {
    return isThere("drill-summary-" + task) && textOf("drill-summary-" + task).startsWith("✓");
  }

  /** Who does not run, as the ring tells it. */
  private String whoIsDown() throws Exception {
    until("somebody killed", () -> NODES.stream().anyMatch(n -> describe(n).contains("Killed")));
    return onFx(
        () -> NODES.stream().filter(n -> describe(n).contains("Killed")).findFirst().orElseThrow());
  }

  private void diagnose(String node) throws Exception {
    until("the cue to diagnose", () -> isThere("drill-task-diagnose"));
    click("drill-kind");
    // Outside a field, N, P, A, C and Space are shortcuts of the window.
    type("a node proc");
    assertThat(typedKind()).isEqualTo("a node proc");
    await("the kinds there are", () -> kind("a node’s process has died") != null);
    pointAtRest("the kind", () -> kind("a node’s process has died"));
    clickHere();
    assertThat(typedKind()).isEqualTo("a node’s process has died");
    click("drill-node-" + node);
    click("drill-say");
    until("the diagnosis is right", () -> isMet("diagnose"));
  }

  private String typedKind() throws Exception {
    return onFx(() -> ((TextField) find("drill-kind")).getText());
  }

  /** In the middle of what says so in an open list, on the screen; null while there is none. */
  private static Point2D kind(String text) {
    for (Window window : Window.getWindows()) {
      for (Node cell : window.getScene().getRoot().lookupAll("#drill-kinds .list-cell")) {
        if (cell instanceof ListCell<?> line && text.equals(line.getText())) {
          Bounds at = line.localToScreen(line.getBoundsInLocal());
          return at == null ? null : new Point2D(at.getCenterX(), at.getCenterY());
        }
      }
    }
    return null;
  }

  /** The task, the form and the node's actions are in sight together, and nothing scrolls. */
  private void assertInSight(String task) throws Exception {
    until("the cue: " + task, () -> isThere("drill-task-" + task));
    awaitFrames();
    shot("first-drill-" + task);
    await(
        "everything in sight with the task " + task,
        () -> {
          ScrollPane tasks = (ScrollPane) find("drill-scroll");
          return tasks.getContent().getLayoutBounds().getHeight()
                  <= tasks.getViewportBounds().getHeight()
              && Stream.of("drill-say", "drill-finish", "selected-action-repair")
                  .allMatch(id -> isThere(id) && isInside(find(id)));
        });
  }

  private double bottomOf(String id) {
    return find(id).localToScene(find(id).getLayoutBounds()).getMaxY();
  }

  private void restore(String node) throws Exception {
    until("the cue to restore", () -> isThere("drill-task-restore"));
    click("node-" + node);
    await("its state", () -> textOf("selected-node-name").endsWith(node + " · Killed"));
    assertThat(onFx(() -> isThere("drill-task-restore"))).isTrue();
    click("selected-action-start");
  }

  @Test
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  void postponesChangeBecauseOfItsWeakness() throws Exception {
    openConsole();
    click("show-drills");
    openDrill("move-a-node");
    onFx(() -> {
      ((TextField) find("drill-seed")).setText("9"); // n2 is behind
      return null;
    });
    reveal("drill-start-move-a-node");
    click("drill-start-move-a-node");
    until("the briefing", () -> isThere("drill-begin"));
    click("drill-begin");
    until("the open window", () -> isThere("drill-postpone"));
    assertThat(onFx(() -> find("drill-postpone").isDisabled())).isTrue();

    click("drill-kind");
    type("behind");
    await("the weakness", () -> kind("a follower is far behind") != null);
    pointAtRest("the kind", () -> kind("a follower is far behind"));
    clickHere();
    click("drill-node-n2");
    click("drill-postpone");
    await("the question", () -> isThere("drill-finish-confirm"));
    assertThat(textOf("drill-finish-question")).contains("far behind (n2)");
    click("drill-finish-confirm");

    until("the debrief", () -> isThere("debrief-verdict"));
    assertThat(textOf("debrief-verdict")).startsWith("Passed");
  }

  @Test
  @Tag("slow")
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  void rollsBackToThePreviousPolicy() throws Exception {
    openConsole();
    click("show-drills");
    openDrill("the-new-policy");
    reveal("drill-start-the-new-policy");
    click("drill-start-the-new-policy");
    until("the briefing", () -> isThere("drill-begin"));
    click("drill-begin");
    until("the cue to diagnose", () -> isThere("drill-task-diagnose"));
    click("drill-kind");
    type("script");
    await("the kind", () -> kind("the policy has a wrong rule") != null);
    pointAtRest("the kind", () -> kind("the policy has a wrong rule"));
    clickHere();
    click("drill-say");
    until("the diagnosis is right", () -> isMet("diagnose"));

    click("show-degradation");
    click("show-policies");
    click("policy-page-versions");
    until("both versions", () -> ((ListView<?>) find("versions")).getItems().size() == 2);
    onFx(() -> {
      ((ListView<?>) find("versions")).getSelectionModel().selectLast();
      return null;
    });
    awaitFrames();
    shot("new-policy-versions");
    click("version-roll-back");
    until("the preview", () -> textOf("activation-summary").startsWith("It differs"));
    assertThat(textOf("activation-title")).isEqualTo("Activate conservative.lua?");
    click("activation-confirm");

    until("the debrief", () -> isThere("debrief-verdict"));
    shot("new-policy-debrief");
    assertThat(textOf("debrief-verdict")).startsWith("Passed");
  }

  @Test
  @Tag("slow")
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  void playsOnCallWithPause() throws Exception {
    long seed =
        LongStream.range(1, 1_000)
            .filter(each -> OnCall.IN_CONSOLE.draw(each).id().equals("on-call-the-leader-dies"))
            .findFirst()
            .orElseThrow();
    openConsole();
    click("show-drills");
    teach("drill-with-seed");
    onFx(() -> {
      ((TextField) find("drill-seed")).setText(String.valueOf(seed));
      return null;
    });
    click("drill-on-call-start");
    until("the briefing", () -> isThere("drill-begin"));
    assertThat(textOf("drill-title")).isEqualTo("On call");
    click("drill-begin");
    String killed = whoIsDown();
    until("the question", () -> isThere("drill-task-diagnose"));
    click("drill-pause");
    until("the pause", () -> textOf("drill-pause").equals("Resume clock"));
    shot("on-call");
    diagnose(killed);
    restore(killed);
    until("the debrief", () -> isThere("debrief-total"));
    shot("on-call-debrief");
    assertThat(textOf("debrief-title")).isEqualTo("On call: Respond to your first alarm");
    assertThat(textOf("frame-task")).startsWith("Passed").contains("paused");
  }

  @Test
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  void playsDrillToDebriefAndScoresRecording() throws Exception {
    openConsole();
    size(1280, 640);
    chooseDrill();
    shot("first-drill-calm");
    assertInSight("diagnose");
    acknowledge();
    assertThat(isThere("what-to-do")).as("the advice outlasts the acknowledgement").isTrue();
    String killed = whoIsDown();
    diagnose(killed);
    assertInSight("restore");
    restore(killed);
    until("the debrief, by itself", () -> isThere("debrief-total"));
    shot("drill-by-clicks");
    assertThat(onFx(() -> textOf("debrief-account"))).contains("of the requests were served");
    await(
        "the verdict and what the play cost, without scrolling",
        () -> isInside(find("debrief-verdict")) && bottomOf("debrief-cost") <= bottomOf("debrief"));
    assertThat(textOf("debrief-cost-note")).contains("simulated time");
    String reserveInGoodPlay = textOf("harm-0-2");
    assertThat(textOf("debrief-end"))
        .startsWith("The whole checklist holds. Your last step was “Start n");
    Matcher total = TOTAL.matcher(textOf("debrief-total"));
    assertThat(total.matches()).as(textOf("debrief-total")).isTrue();

    left = true;
    assertThat(console.quit()).isEqualTo(ConsoleApplication.ENDED);
    List<DrillScore> scores = new ArrayList<>();
    for (Path file : console.recordings()) {
      RecordedScore.of(file).score().ifPresent(scores::add);
    }
    assertThat(scores).hasSize(1);
    DrillScore recorded = scores.getFirst();
    assertThat(recorded.points()).isEqualTo(Integer.parseInt(total.group(1)));
    assertThat(recorded.of()).isEqualTo(Integer.parseInt(total.group(2)));
    assertThat(recorded.percent()).isEqualTo(Integer.parseInt(total.group(3)));
    // How long clients were without service depends on the machine, too.
    assertThat(recorded.lines())
        .as("for everything that the trainee did: %s", recorded.lines())
        .filteredOn(line -> line.points() < line.of() || line.points() < 0)
        .extracting(DrillScore.Line::subject)
        .isSubsetOf("serve");

    Thread.setDefaultUncaughtExceptionHandler(before);
    openConsole();
    left = false;
    click("show-drills");
    click("learnt-debrief-the-leader-dies");
    await("the same debrief after a restart", () -> textOf("debrief-total").equals(total.group()));
    // What is in a scroll pane joins the scene a frame later than the heading.
    await("the same good play", () -> textOf("harm-0-2").equals(reserveInGoodPlay));
  }
}
