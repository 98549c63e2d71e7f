package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand.ScrubNode;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.control.ResponsiveColumns;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.kit.theme.Themes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every page, in trouble: its words are whole in both languages, and its main action is in sight.
 * Lines of lists and tables may be cut.
 */
class PagesFitTest extends WholeWindowTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  /** The control of each page that must be in sight without scrolling. */
  private static final Map<String, String> MAIN =
      Map.ofEntries(
          Map.entry("show-cluster", "quick-custom"),
          Map.entry("show-data", "show-lab"),
          Map.entry("show-degradation", "tolerance-medium"),
          Map.entry("show-security", "security-turn-on"),
          Map.entry("show-hosts", "hosts-turn-on"),
          Map.entry("show-drills", "drill-next"),
          Map.entry("show-class", "class-join"),
          Map.entry("show-recordings", "recording-open"),
          Map.entry("show-comparison", "compare-run"));

  @ParameterizedTest
  @CsvSource({
    "1280, 640, 5, ENGLISH, LIGHT",
    "1280, 640, 9, CHINESE, LIGHT",
    "1000, 640, 5, ENGLISH, LIGHT",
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
    Set<String> visited = new HashSet<>();
    Visitor fits =
        view -> {
          awaitFrames();
          onFx(() -> Clipping.in(stage().getScene())).forEach(it -> problems.add(view + ": " + it));
          if (MAIN.containsKey(view) && !onFx(() -> isInSight(MAIN.get(view)))) {
            problems.add(view + ": " + MAIN.get(view) + " is out of sight");
          }
          if (view.equals("show-policies") && !onFx(() -> isInSight("policy-activate"))) {
            problems.add(view + ": policy-activate is out of sight");
          }
          visited.add(view);
          shot(name + view);
        };
    visitEveryView(fits);
    for (String unused : List.of("security", "hosts")) {
      onFx(() -> {
        console().window().open(unused);
        return null;
      });
      fits.visit("show-" + unused);
    }
    assertThat(visited)
        .contains("show-safety", "open-votes", "open-trials", "policy-page-versions");
    for (String overlay : List.of("Ctrl+K", "?", "F1", "new cluster", "present", "first steps")) {
      openOverlay(overlay);
      fits.visit(overlay.replaceAll("\\W", "_"));
      press(KeyCode.ESCAPE);
    }
    assertThat(problems).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void wholeCourseIsInSightInDefaultWindow(Language language) throws Exception {
    openWithAllPages(new ScriptedCluster(5, true), 1440, 900);
    language(language);
    click("show-drills");
    await("the course", () -> isThere("drill-next"));
    awaitFrames();
    shot("drills-" + language);

    List<String> parts =
        List.of(
            "drill-next",
            "drill-on-call",
            "chapter-1-more",
            "chapter-4-more",
            "learnt-none",
            "incidents-more");
    assertThat(onFx(() -> parts.stream().filter(id -> !isInSight(id)).toList())).isEmpty();
  }

  @Test
  void tablesKeepTheirHeadingsWithLargeTextInSeparateWindow() throws Exception {
    openWithAllPages(new ScriptedCluster(5, true), 1920, 1080);
    onFx(() -> {
      console().appearance().textScaleProperty().set(1.5);
      return null;
    });
    click("show-class");
    click("class-open");
    click("show-class-progress");

    click("detach-page");

    await(
        "the other window",
        () -> isThere("class-table") && !find("class-table").getScene().equals(stage().getScene()));
    awaitFrames();
    shot("class-detached");
    assertThat(onFx(() -> Clipping.in(find("class-table").getScene())))
        .noneMatch(line -> line.contains("class-table"));
  }

  @Test
  void columnsStackWhenLargerTextLeavesThemNoRoom() throws Exception {
    Label left = new Label("left");
    Label right = new Label("right");
    openAlone(() -> new ResponsiveColumns(200, left, right), 450, 200);
    await("columns side by side", () -> right.getLayoutX() > left.getLayoutX());

    onFx(() -> {
      Themes.apply(stage().getScene(), Theme.LIGHT, 1.2);
      return null;
    });

    await("stacked columns", () -> right.getLayoutY() > left.getLayoutY());
  }

  private void openOverlay(String how) {
    switch (how) {
      case "?" -> type(how);
      case "F1" -> press(KeyCode.F1);
      case "Ctrl+K" -> press(KeyCode.SHORTCUT, KeyCode.K);
      default -> {
        press(KeyCode.SHORTCUT, KeyCode.K);
        type(how);
        press(KeyCode.ENTER);
      }
    }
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
}
