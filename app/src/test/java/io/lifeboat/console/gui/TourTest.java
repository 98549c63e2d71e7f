package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.demo.SampleDemo;
import java.util.List;
import java.util.Objects;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The first steps, as somebody takes them who has never seen the console. */
class TourTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);

  private ScriptedCluster cluster;

  private void firstStart(int width, int height) throws Exception {
    firstStart = true;
    cluster = new ScriptedCluster(5, true);
    open(cluster, width, height);
    awaitLeader(N1);
    await("the first step", () -> isThere("tour-callout") && step().startsWith("1 of"));
  }

  private String step() {
    return textOf("tour-title").replace("First steps · ", "");
  }

  private void calloutIsWhole(String where) throws Exception {
    awaitFrames();
    assertThat(onFx(() -> isInside(find("tour-callout")))).as("inside: " + where).isTrue();
    assertThat(
            onFx(
                () -> {
                  Node words = find("tour-words");
                  Node box = find("tour-callout");
                  Bounds inner = words.localToScene(words.getBoundsInLocal());
                  return box.localToScene(box.getBoundsInLocal()).contains(inner);
                }))
        .as("not cut: " + where)
        .isTrue();
  }

  @Test
  @Timeout(300)
  void showsThreeMechanismsByUsersOwnClicks() throws Exception {
    firstStart = true;
    open(new EmbeddedCluster(SampleDemo.failover().cluster().apply(7)), 1280, 700);
    await("the first writes", () -> textOf("status-writes").endsWith(" 0 lost"));
    reach(1, "three ways");
    double nextX = onFx(this::rightEdgeOfNext);
    click("tour-next");
    reach(2, "Damage data");
    assertThat(onFx(this::rightEdgeOfNext))
        .as("Back does not take the place of Next")
        .isEqualTo(nextX);
    click("quick-damage-data");
    reach(3, "has found the damage");
    String repair =
        "mend-" + Objects.requireNonNull(state().detection().replicas().damage()).damage().node();
    await("the button", () -> isThere(repair) && !find(repair).isDisabled());
    click(repair);
    reach(4, "the right data again");
    click("tour-next");
    reach(5, "Kill leader");
    click("quick-kill-leader");
    reach(6, "3 of 5");
    click("tour-next");
    reach(7, "Heal all");
    click("heal-all");
    reach(8, "Overload");
    await("the button", () -> !find("quick-overload").isDisabled());
    click("quick-overload");
    reach(9, "given up");
    assertThat(onFx(() -> isThere("traffic"))).isTrue();
    click("heal-all");
    reach(10, "That was the tour");
    click("tour-next");

    assertThat(isThere("tour-callout")).isFalse();
    assertThat(onFx(() -> console().window().hasSeenTour())).isTrue();
  }

  private double rightEdgeOfNext() {
    return find("tour-next").localToScene(find("tour-next").getLayoutBounds()).getMaxX();
  }

  private void reach(int number, String words) throws Exception {
    await(
        "step " + number,
        () -> step().startsWith(number + " of") && textOf("tour-words").contains(words));
    for (Language language : List.of(Language.CHINESE, Language.ENGLISH)) {
      language(language);
      calloutIsWhole("step " + number + " in " + language);
    }
    shot("tour-" + number);
  }

  @Test
  void eachMechanismCanBeSkipped() throws Exception {
    firstStart(1440, 900);

    for (int number : List.of(2, 5, 8, 10)) {
      click(number == 2 ? "tour-next" : "tour-skip-part");
      await("step " + number, () -> step().startsWith(number + " of"));
    }

    assertThat(cluster.asked()).isEmpty();
  }

  @Test
  void enterAdvancesTourWithoutPressingCoveredButton() throws Exception {
    firstStart(1440, 900);
    focus("action-stop");
    press(KeyCode.ENTER);
    await("the first action", () -> step().startsWith("2 of"));
    focus("action-stop");
    press(KeyCode.ENTER);
    awaitFrames();
    assertThat(cluster.asked()).isEmpty();
  }

  @Test
  void canBeSkippedAndRestarted() throws Exception {
    firstStart(1440, 900);
    press(KeyCode.ESCAPE);
    assertThat(isThere("tour-callout")).isFalse();
    assertThat(onFx(() -> console().window().hasSeenTour())).isTrue();

    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette", () -> isThere("palette-field"));
    type("first steps");
    press(KeyCode.ENTER);
    await("from the first step", () -> isThere("tour-callout") && step().startsWith("1 of"));
    click("tour-skip");
    assertThat(isThere("tour-callout")).isFalse();
  }

  @Test
  void staysHiddenForReturningUsers() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1000, 700);
    awaitLeader(N1);
    assertThat(isThere("tour-callout")).isFalse();
  }
}
