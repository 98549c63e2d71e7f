package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand.ScrubNode;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.classroom.InstructorClassController;
import io.lifeboat.console.application.training.classroom.TraineeClassController;
import io.lifeboat.console.application.training.drill.BuiltInDrills;
import io.lifeboat.console.application.training.drill.Drill;
import io.lifeboat.console.application.training.drill.DrillController;
import io.lifeboat.console.application.training.drill.DrillFiles;
import io.lifeboat.console.application.training.drill.DrillHistory;
import io.lifeboat.console.bootstrap.RunRecording;
import io.lifeboat.console.ui.classroom.ClassBanner;
import io.lifeboat.console.ui.classroom.ClassPage;
import io.lifeboat.console.ui.frame.Page;
import io.lifeboat.console.ui.fx.FxThread;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.theme.Theme;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every page, in trouble: its words are whole in both languages, and its main action is in sight.
 * Lines of lists and tables may be cut.
 */
class PagesFitTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  private static final List<String> PANELS =
      List.of(
          "faults",
          "load",
          "node",
          "trends",
          "occurrences",
          "failovers",
          "alarms",
          "safety",
          "links",
          "timeline");

  /** The control of each page that must be in sight without scrolling. */
  private static final Map<Page, String> MAIN =
      Map.ofEntries(
          Map.entry(Page.CLUSTER, "quick-custom"),
          Map.entry(Page.DATA, "show-lab"),
          Map.entry(Page.DEGRADATION, "tolerance-medium"),
          Map.entry(Page.SECURITY, "security-turn-on"),
          Map.entry(Page.HOSTS, "hosts-turn-on"),
          Map.entry(Page.DRILLS, "drill-start-the-leader-dies"),
          Map.entry(Page.INCIDENTS, "incident-play"),
          Map.entry(Page.CLASS, "class-join"),
          Map.entry(Page.RECORDINGS, "recording-open"),
          Map.entry(Page.COMPARISON, "compare-run"));

  private static final List<String> PARTS_OF_DATA =
      List.of(
          "show-files",
          "open-journal",
          "open-automatic",
          "open-repairs",
          "show-log",
          "open-indices",
          "open-votes",
          "show-backups",
          "show-lab",
          "open-trials");
  private static final String ELLIPSIS = "...";

  @ParameterizedTest
  @CsvSource({
    "1000, 700, 5, ENGLISH, LIGHT",
    "1000, 700, 9, CHINESE, DARK",
    "1000, 700, 9, ENGLISH, DARK",
    "1440, 900, 1, ENGLISH, DARK",
    "1920, 1080, 3, CHINESE, LIGHT"
  })
  void everyPageFits(int width, int height, int nodes, Language language, Theme theme)
      throws Exception {
    ScriptedCluster cluster = new ScriptedCluster(nodes, true);
    openWithAllPages(cluster, width, height);
    NodeId last = NodeId.of(nodes);
    cluster.submit(new DamageFiles(last, FileDamage.FLIP_BITS, 1_912, 1, true));
    cluster.submit(new ScrubNode(last));
    if (nodes > 1) {
      cluster.submit(new KillNode(N1, 30_000));
      awaitLeader(N2);
    }
    if (nodes > 3) {
      cluster.submit(new IsolateNode(NodeId.of(4), 0));
    }
    cluster.calm(6);
    await("an alarm", () -> isThere("alarm-banner"));
    language(language);
    theme(theme);
    type(String.valueOf(nodes));

    String name = "fit-%d-%d-%s-".formatted(width, nodes, language);
    TreeSet<String> problems = new TreeSet<>();
    for (String panel : PANELS) {
      click("show-" + panel);
      problems.addAll(cutShort(panel));
      shot(name + panel);
    }
    for (Page page : Page.values()) {
      click("show-" + page.id());
      await("its main control", () -> page != Page.DRILLS || isThere(MAIN.get(page)));
      problems.addAll(cutShort(page.id()));
      problems.addAll(pushedOut(page.id()));
      if (!onFx(() -> isInSight(MAIN.get(page)))) {
        problems.add(page.id() + ": " + MAIN.get(page) + " is out of sight");
      }
      shot(name + page.id());
    }
    click("show-degradation");
    for (String tab : List.of("decisions", "details", "policies")) {
      click("show-" + tab);
      problems.addAll(cutShort(tab));
      problems.addAll(pushedOut(tab));
      shot(name + tab);
    }
    assertThat(onFx(() -> isInSight("policy-activate"))).isTrue();
    click("show-data");
    for (String part : PARTS_OF_DATA) {
      reveal(part);
      click(part);
      problems.addAll(cutShort(part));
      problems.addAll(pushedOut(part));
      shot(name + part);
    }
    assertThat(problems).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void allShippedDrillsAreVisibleInDefaultWindow(Language language) throws Exception {
    openWithAllPages(new ScriptedCluster(5, true), 1440, 900);
    language(language);
    click("show-drills");
    await("the cards", () -> isThere("drill-start-the-leader-dies"));
    awaitFrames();
    shot("drills-" + language);

    assertThat(
            onFx(
                () ->
                    BuiltInDrills.NAMES.stream()
                        .filter(id -> !isInSight("drill-offer-" + id))
                        .toList()))
        .isEmpty();
  }

  private void openWithAllPages(ScriptedCluster cluster, int width, int height) throws Exception {
    recording = RunRecording.start(new Recordings(folder.resolve("recordings")), cluster);
    open(cluster, width, height);
    awaitLeader(N1);
    DrillController desk =
        DrillController.of(
            (drill, seed) -> {},
            new DrillFiles(folder.resolve("drills")),
            new DrillHistory(folder.resolve("history")),
            FxThread::later);
    desk.setOnLead(() -> {});
    onFx(
        () -> {
          console().window().setDrills(desk, false);
          console().window().setIncidents(drill -> {}, demo -> {});
          addClassPage(desk);
          return null;
        });
  }

  private void addClassPage(DrillController drills) {
    InstructorClassController teaching =
        new InstructorClassController(folder, (file, name) -> {}, Runnable::run, Runnable::run);
    TraineeClassController attending =
        new TraineeClassController(
            folder,
            new TraineeClassController.WindowControl() {
              @Override
              public boolean openDrill(Drill drill, long seed) {
                return false;
              }

              @Override
              public void setBlocked(boolean on) {}
            },
            Runnable::run,
            Runnable::run);
    I18n i18n = console().i18n();
    console()
        .window()
        .setClassroom(
            () -> new ClassPage(teaching, attending, drills, new ScriptedFiles(), i18n),
            new ClassBanner(attending, i18n));
  }

  /** Whether it lies inside the window and inside every scroll pane around it. */
  private boolean isInSight(String id) {
    if (!isThere(id)) {
      return false;
    }
    Node node = find(id);
    Bounds bounds = node.localToScene(node.getLayoutBounds());
    for (Node at = node.getParent(); at != null; at = at.getParent()) {
      if (at instanceof ScrollPane
          && bounds.getMaxY() > at.localToScene(at.getLayoutBounds()).getMaxY() + 1) {
        return false;
      }
    }
    return isInside(node);
  }

  /** The search above finds what it looks for. */
  @Test
  void canary() throws Exception {
    open(new ScriptedCluster(5, true), 1000, 700);
    awaitLeader(NodeId.of(1));
    assertThat(cutShort("before")).isEmpty();
    String button = "quick-overload";
    onFx(
        () -> {
          Labeled squeezed = (Labeled) find(button);
          squeezed.setMinWidth(60);
          squeezed.setMaxWidth(60);
          return null;
        });
    awaitFrames();
    assertThat(cutShort("after")).singleElement().asString().contains(button);
  }

  private List<String> cutShort(String page) throws Exception {
    awaitFrames();
    return onFx(
        () ->
            stage().getScene().getRoot().lookupAll("*").stream()
                .filter(node -> node instanceof Labeled && !isInACell(node) && isOnShow(node))
                .map(Labeled.class::cast)
                .filter(label -> !"banner-news".equals(label.getId())) // whole once acknowledged
                .filter(PagesFitTest::isCut)
                .map(
                    label ->
                        page
                            + ": "
                            + label.getId()
                            + " “"
                            + label.getText()
                            + "” as “"
                            + shownBy(label)
                            + "”")
                .toList());
  }

  /** What stands to the right of the window, because something beside or above it is too wide. */
  private List<String> pushedOut(String page) throws Exception {
    return onFx(
        () ->
            stage().getScene().getRoot().lookupAll("*").stream()
                .filter(node -> node instanceof Labeled && !isInACell(node) && isShown(node))
                .filter(
                    node ->
                        node.localToScene(node.getLayoutBounds()).getMaxX()
                            > stage().getScene().getWidth() + 1)
                .map(node -> page + ": " + node.getId() + " “" + ((Labeled) node).getText() + "”")
                .toList());
  }

  private boolean isOnShow(Node node) {
    return isShown(node) && isInside(node);
  }

  private static boolean isCut(Labeled label) {
    return shownBy(label).endsWith(ELLIPSIS) && !label.getText().endsWith(ELLIPSIS);
  }

  /** What is drawn: an ellipsis stands for what has no room. */
  private static String shownBy(Labeled label) {
    return label.lookup(".text") instanceof Text text ? text.getText() : "";
  }
}
