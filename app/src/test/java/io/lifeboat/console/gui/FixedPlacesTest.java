package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.ScrubNode;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.Degradations;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever happens to the cluster, a point of the window keeps its control, verb and target. */
class FixedPlacesTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final NodeId N4 = NodeId.of(4);

  /** A wider word may round a place to the next pixel or two. */
  private static final double ROUNDING = 2.5;

  /** The other pages belong to the whole application. */
  private static final List<String> PAGES = List.of("cluster", "data", "degradation", "comparison");

  private final ScriptedCluster cluster = new ScriptedCluster(5, true);

  private record Place(Point2D at, String verb) {}

  private void openWindow(int width, int height) throws Exception {
    open(cluster, width, height);
    awaitLeader(N1);
    await("the ring", () -> isThere("node-n3"));
    press(KeyCode.DIGIT3);
  }

  /** Every button and node of the current page. Rows of lists come and go. */
  private Map<String, Place> places() throws Exception {
    awaitFrames();
    return onFx(() -> {
      Map<String, Place> all = new TreeMap<>();
      for (Node node : stage().getScene().getRoot().lookupAll("*")) {
        boolean counts = node instanceof ButtonBase || node.getStyleClass().contains("node-card");
        if (counts && node.getId() != null && isShown(node) && !isInACell(node)) {
          all.put(
              node.getId(),
              new Place(
                  node.localToScreen(0, 0),
                  node instanceof Labeled button ? button.getText() : ""));
        }
      }
      return all;
    });
  }

  private Map<String, Map<String, Place>> placesOfAllPages() throws Exception {
    Map<String, Map<String, Place>> all = new TreeMap<>();
    for (String page : PAGES) {
      click("show-" + page);
      await(
          "its scenario is read",
          () -> !page.equals("comparison") || !textOf("compare-offer").isEmpty());
      all.put(page, places());
    }
    click("show-cluster");
    return all;
  }

  private static List<String> changes(Map<String, Place> before, Map<String, Place> now) {
    return before.keySet().stream()
        .filter(now::containsKey)
        .filter(id ->
            before.get(id).at.distance(now.get(id).at) > ROUNDING
                || !Objects.equals(before.get(id).verb, now.get(id).verb))
        .map(id -> id + " " + before.get(id) + " -> " + now.get(id))
        .toList();
  }

  private List<String> changesOnAllPages(Map<String, Map<String, Place>> before) throws Exception {
    Map<String, Map<String, Place>> now = placesOfAllPages();
    return PAGES.stream()
        .flatMap(page ->
            changes(before.get(page), now.get(page)).stream().map(change -> page + ": " + change))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"1440, 900", "1000, 700"})
  void controlsStayInPlaceThroughoutFault(int width, int height) throws Exception {
    openWindow(width, height);
    Map<String, Map<String, Place>> before = placesOfAllPages();
    Point2D isolate = at("action-isolate", 0.5, 0.5);
    assertThat(onFx(() -> isInside(find("action-isolate")))).isTrue();

    cluster.submit(new KillNode(N1, 0));
    awaitLeader(N2);
    cluster.submit(new DamageFiles(N4, FileDamage.FLIP_BITS, 0, 1, false));
    cluster.submit(new ScrubNode(N4));
    cluster.tell(Degradations.turned(DegradeSwitch.PAUSE_SCANS, SwitchPosition.AUTO));
    cluster.tell(Degradations.level(ServiceLevel.REDUCED, TreatmentCause.POLICY));
    await("an alarm", () -> isThere("alarm-banner"));
    clickAt(isolate, MouseButton.PRIMARY);
    await("the node is isolated", () -> cluster.asked().contains(new IsolateNode(N3, 0)));
    await("it says so", () -> textOf("headline").startsWith("n3 is cut off"));
    assertThat(changesOnAllPages(before)).as("during faults").isEmpty();
    click("what-to-do");
    await("the plan", () -> isThere("plan-action"));
    click("show-node");
    assertThat(changes(before.get("cluster"), places())).as("after the plan").isEmpty();

    click("heal-all");
    await("the repair", () -> cluster.asked().contains(new RebuildNode(N4)));
    cluster.tell(Degradations.level(ServiceLevel.NORMAL, null));
    cluster.calm(3);
    await("the report", () -> textOf("headline").contains("Back to normal"));
    assertThat(changesOnAllPages(before)).as("after healing").isEmpty();
  }

  @Test
  void detectsMovedControl() throws Exception {
    openWindow(1440, 900);
    Map<String, Place> before = places();
    onFx(() -> {
      find("heal-all").setTranslateX(-48);
      return null;
    });
    assertThat(changes(before, places())).singleElement().asString().startsWith("heal-all");
  }
}
