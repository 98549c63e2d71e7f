package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryReader;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.bootstrap.ConsoleApplication;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testfx.api.FxToolkit;

/** The user's own cluster across a drill, in the whole console on real clusters, by clicks. */
@Timeout(300)
class ReturnFromDrillTest extends GuiTest {
  private static final Logger log = LoggerFactory.getLogger(ReturnFromDrillTest.class);
  private static final ClusterConfig FIVE = ClusterConfig.defaults(7);

  private final List<Cluster> clusters = new CopyOnWriteArrayList<>();
  private final Thread.UncaughtExceptionHandler before =
      Thread.getDefaultUncaughtExceptionHandler();
  private UnaryOperator<ClusterConfig> ofOthers = UnaryOperator.identity();
  private VisitedConsole console;

  private Cluster create(ClusterConfig config) {
    clusters.add(new EmbeddedCluster(clusters.isEmpty() ? config : ofOthers.apply(config)));
    return clusters.getLast();
  }

  private void openConsole(ClusterConfig config) throws Exception {
    FxToolkit.registerPrimaryStage();
    console = VisitedConsole.open(this::create, config, folder);
    adopt(console.stage());
    size(1440, 900);
    clusters.getFirst().start().toCompletableFuture().get(2, TimeUnit.MINUTES);
    await("a leader", this::hasLeader);
  }

  @AfterEach
  void quit() throws Exception {
    if (console != null) {
      console.quit();
    }
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  private boolean hasLeader() {
    return Stream.of("n1", "n2", "n3", "n4", "n5")
        .anyMatch(node -> describe(node).contains("Leader"));
  }

  private void act(String node, String action) {
    click("node-" + node);
    await("the faceplate of " + node, () -> textOf("face-name").equals(node));
    click(action);
  }

  private void startDrill() {
    click("show-drills");
    click("drill-next");
  }

  private ListView<?> events() {
    return (ListView<?>) find("occurrence-list");
  }

  private String openEvent() {
    return ((Labeled) find("occurrence-detail").lookup(".detail-title")).getText();
  }

  private void awaitOwnCluster() {
    await("the user's cluster", () -> isThere("quick-custom") && isThere("node-n5") && hasLeader());
  }

  @Test
  void unsavedDrillOutlivesDrillAndWindow() throws Exception {
    openConsole(FIVE);
    openEditor();
    click("drill-text");
    type("draft");
    click("drill-page-catalogue");
    click("drill-next");
    await("the briefing", () -> isThere("drill-begin"));

    console.quit();
    clusters.clear();
    openConsole(FIVE);
    openEditor();

    await("the text", () -> ((CodeArea) find("drill-text")).getText().equals("draft"));
  }

  @Test
  void questionAboutLeavingOffersScoreAndEndsWithDrill() throws Exception {
    openConsole(FIVE);
    startDrill();
    await("the briefing", () -> isThere("drill-begin"));
    click("drill-begin");
    await("the fault's alarm", () -> isThere("drill-task-acknowledge"));

    click("drill-leave");
    click("drill-leave-end");
    await("the debrief alone", () -> isThere("debrief-end") && !isThere("drill-leave-question"));
    assertThat(onFx(() -> textOf("debrief-end"))).isEqualTo("The trainee finished the drill.");
  }

  @Test
  void closingDuringDrillAsksAndSecondRequestQuits() throws Exception {
    openConsole(FIVE);
    size(1280, 640);
    startDrill();
    click("drill-begin");
    await("the running drill", () -> isThere("drill-task-serve"));

    requestClose();
    await("the focus on Cancel", () -> find("window-cancel").isFocused());
    assertThat(onFx(() -> textOf("window-question"))).contains("without a score");
    shot("drill-quit");
    press(KeyCode.ESCAPE);
    await("the drill again", () -> !isThere("window-question") && isThere("drill-finish"));

    requestClose();
    await("the question again", () -> isThere("window-question"));
    requestClose();
    await("the end", () -> !stage().isShowing());
    assertThat(folder.resolve("data").resolve("drill-history.jsonl")).doesNotExist();
  }

  @Test
  void questionAboutClosingEndsWithDrill() throws Exception {
    openConsole(FIVE);
    startDrill();
    click("drill-begin");
    // Each task that appears moves the buttons below it.
    await("the tasks", () -> isThere("drill-task-acknowledge") && isThere("drill-task-diagnose"));
    requestClose();
    await("the question", () -> isThere("window-question"));
    click("drill-finish");
    click("drill-finish-confirm");
    await("the debrief alone", () -> isThere("debrief-end") && !isThere("window-question"));
    await("the score", () -> Files.exists(folder.resolve("data").resolve("drill-history.jsonl")));

    requestClose();
    await("the end", () -> !stage().isShowing());
  }

  private void requestClose() throws Exception {
    onFx(() -> {
      stage().fireEvent(new WindowEvent(stage(), WindowEvent.WINDOW_CLOSE_REQUEST));
      return null;
    });
  }

  @Test
  void chosenLanguageOutlastsOptionInDrill() throws Exception {
    openConsole(FIVE); // as with --lang en
    click("language");

    startDrill();

    await("the briefing", () -> isThere("drill-begin"));
    assertThat(onFx(() -> textOf("frame-title"))).containsPattern("\\p{IsHan}");
  }

  private void openEditor() {
    click("show-drills");
    teach("drill-write");
  }

  private void leaveDrillEarlyAndFindEverythingAgain(ClusterConfig config, String name)
      throws Exception {
    openConsole(config);
    act("n4", "action-kill");
    await("n4 is down", () -> describe("n4").contains("Killed"));
    act("n2", "action-isolate");
    await("a leader of the rest", () -> hasLeader() && !describe("n2").contains("Leader"));
    click("show-occurrences");
    await(
        "the explanation of an event",
        () -> {
          ((TextField) find("occurrence-filter")).setText("killed");
          events().getSelectionModel().selectFirst();
          return isThere("detail-close");
        });
    String event = onFx(this::openEvent);
    click("show-faults");
    shot("before-drill-" + name);

    startDrill();
    await("the briefing", () -> isThere("drill-begin"));
    assertThat(onFx(() -> isThere("drill-pane"))).as("the page before the drill").isFalse();
    click("drill-begin");
    await("the drill has started", () -> isThere("drill-task-serve"));
    click("node-n1");
    shot("in-drill-" + name);
    click("show-data");
    click("show-files");
    await("the files of the drill", () -> isThere("files-n1"));
    assertThat(onFx(() -> textOf("frame-title"))).isEqualTo("Respond to your first alarm");
    click("drill-leave");
    hover("drill-leave-confirm");
    long left = System.nanoTime();
    clickHere();
    awaitOwnCluster();
    log.warn(
        "Back from the drill ({}) after {} ms",
        name,
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - left));
    shot("after-drill-" + name);

    assertThat(clusters).as("the user's cluster and the drill's").hasSize(2);
    assertThat(onFx(() -> stage().getScene().getWidth() <= stage().getWidth())).isTrue();
    assertThat(clusters.getFirst().report().cutLinks()).isNotEmpty();
    assertThat(onFx(() -> describe("n4"))).contains("Killed");
    assertThat(onFx(this::openEvent)).isEqualTo(event);
    assertThat(onFx(() -> isThere("nemesis"))).as("the tab at the side").isTrue();
    click("show-node");
    await("the selected node", () -> textOf("face-name").equals("n2"));

    click("heal-all");
    await("n4 runs again", () -> !describe("n4").contains("Killed"));
    assertThat(console.quit()).isEqualTo(ConsoleApplication.ENDED);
    assertThat(console.recordings()).hasSize(2);
    assertThat(startsAndStops(console.recordings().getFirst()))
        .containsExactly(Fact.ClusterStarting.class, Fact.ClusterStopped.class);
  }

  private static List<Class<?>> startsAndStops(Path recording) throws IOException {
    List<Class<?>> found = new ArrayList<>();
    try (HistoryReader reader = HistoryReader.open(recording)) {
      for (FactRecord record = reader.next(); record != null; record = reader.next()) {
        if (record.fact() instanceof Fact.ClusterStarting
            || record.fact() instanceof Fact.ClusterStopped) {
          found.add(record.fact().getClass());
        }
      }
    }
    return found;
  }

  @Test
  void raftClusterReturnsWithFaultsEventsAndSelection() throws Exception {
    leaveDrillEarlyAndFindEverythingAgain(FIVE, "raft");
  }

  @Test
  @Tag("slow")
  void paxosClusterReturnsWithFaultsEventsAndSelection() throws Exception {
    leaveDrillEarlyAndFindEverythingAgain(FIVE.withAlgorithm(Algorithm.PAXOS), "paxos");
  }

  /** Five JVMs start next to the window, and a drill waits until its cluster raises no alarm. */
  @Test
  @Tag("slow")
  @Tag("exclusive")
  void processClusterReturnsWithFaultsEventsAndSelection() throws Exception {
    leaveDrillEarlyAndFindEverythingAgain(FIVE.withHosting(Hosting.PROCESSES), "processes");
  }

  @Test
  void clusterReturnsFromDemonstration() throws Exception {
    openConsole(FIVE);
    WeakReference<Node> firstBand = new WeakReference<>(onFx(() -> find("status-band")));
    click("node-n3");
    press(KeyCode.SHORTCUT, KeyCode.K);
    type("any server may lead");
    press(KeyCode.ENTER);
    await("the demonstration", () -> clusters.size() == 2 && !isThere("heal-all"));

    press(KeyCode.ESCAPE);

    await("Raft", () -> isThere("heal-all") && textOf("run-facts").startsWith("Raft"));
    await("the selected node", () -> textOf("face-name").equals("n3"));
    assertThat(clusters).hasSize(2);
    // A scene holds the node that was last clicked, until the next click.
    click("node-n2");
    await(
        "the release of the replaced window",
        () -> {
          System.gc();
          return firstBand.refersTo(null);
        });
  }

  @Test
  void clusterReturnsWhenDrillCannotStart() throws Exception {
    Path noDirectory = Files.writeString(folder.resolve("file"), "");
    ofOthers = config -> config.withDataDirectory(noDirectory);
    openConsole(FIVE);
    click("node-n3");

    startDrill();
    await("the error", () -> !dialogButtons().isEmpty());
    onFx(() -> {
      dialogButtons().getLast().fire();
      return null;
    });

    awaitOwnCluster();
    await("the selected node", () -> textOf("face-name").equals("n3"));
    assertThat(clusters).hasSize(2);
  }

  private List<Button> dialogButtons() {
    return Window.getWindows().stream()
        .filter(window -> !window.equals(stage()))
        .flatMap(window -> window.getScene().getRoot().lookupAll(".button").stream())
        .filter(node -> node instanceof Button button && button.isCancelButton())
        .map(Button.class::cast)
        .toList();
  }
}
