package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.diagnostics.Versions;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.glossary.Glossary;
import io.lifeboat.console.application.training.glossary.Term;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The help opens on the primer, and is read by mouse and by keyboard. */
class HelpTest extends GuiTest {
  private final ScriptedCluster cluster = new ScriptedCluster(3, true);

  private void openWindow(boolean onStage) throws Exception {
    open(cluster, 1280, 640);
    awaitLeader(NodeId.of(1));
    if (onStage) {
      press(KeyCode.SHORTCUT, KeyCode.P);
      await("the stage", () -> isThere("stage-figures"));
      onFx(() -> {
        stage().setFullScreen(false);
        return null;
      });
      size(1280, 640);
    }
  }

  private ScrollPane page() {
    return (ScrollPane) find("help").lookup(".scroll-pane");
  }

  private boolean isInSight(Node node) {
    return page()
        .localToScene(page().getLayoutBounds())
        .contains(node.localToScene(node.getLayoutBounds()));
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void opensOnPrimerWithPictureInSight(Language language) throws Exception {
    openWindow(false);
    language(language);
    press(KeyCode.F1);

    await("the first picture", () -> isInSight(find("primer").lookup(".primer-figure")));
    assertThat(onFx(() -> find("primer").lookupAll(".primer-figure"))).hasSize(4);
    assertThat(onFx(() -> textOf("help-version")))
        .startsWith("Lifeboat ")
        .contains(Versions.lifeboat());
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();

    click("primer-to-4");
    await("the partition", () -> isInSight(find("primer-section-4").lookup(".primer-figure")));
    click("primer-term-stale_leader");
    await(
        "the term",
        () -> textOf("glossary-name").equals(Glossary.of(language).name(Term.STALE_LEADER)));
    click("help-close");
    assertThat(isThere("help")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void scrollsAndChangesTabsByKeys(boolean onStage) throws Exception {
    openWindow(onStage);
    press(KeyCode.F1);
    await("the primer", () -> isThere("primer"));
    awaitFrames();

    assertThat(positionAfter(KeyCode.DOWN)).isPositive();
    assertThat(positionAfter(KeyCode.UP)).isZero();
    assertThat(positionAfter(KeyCode.END)).isEqualTo(1);
    assertThat(positionAfter(KeyCode.PAGE_UP)).isLessThan(1);
    assertThat(positionAfter(KeyCode.HOME)).isZero();
    assertThat(positionAfter(KeyCode.PAGE_DOWN)).isPositive();

    for (int i = 0; i < 15; i++) {
      press(KeyCode.TAB);
      await("the focus in the help", () -> find("help").isFocusWithin());
    }
    press(KeyCode.RIGHT);
    await("the glossary", () -> find("glossary-field").isFocused());
    press(KeyCode.RIGHT);
    await("the keys", () -> isThere("help-keys"));
    press(KeyCode.ESCAPE);
    assertThat(isThere("help")).isFalse();
    assertThat(console().display().presentingProperty().get()).isEqualTo(onStage);
  }

  private double positionAfter(KeyCode key) throws Exception {
    press(key);
    return onFx(() -> page().getVvalue());
  }

  @ParameterizedTest
  @CsvSource({"ENGLISH,false,7", "CHINESE,false,7", "ENGLISH,true,4", "CHINESE,true,4"})
  void groupsOfKeysFitWithoutScrolling(Language language, boolean onStage, int groups)
      throws Exception {
    openWindow(onStage);
    language(language);
    type("?");
    await("the keys", () -> isThere("help-keys"));
    awaitFrames();
    shot("help-keys-" + language + (onStage ? "-stage" : ""));

    assertThat(onFx(() -> find("help-keys").lookupAll(".key-group"))).hasSize(groups);
    assertThat(
            onFx(() ->
                find("help-keys").lookupAll(".label").stream()
                    .filter(label -> !isInSight(label))
                    .toList()))
        .isEmpty();
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
    type("?");
    assertThat(isThere("help")).isFalse();
  }
}
