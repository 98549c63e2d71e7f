package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.shell.WindowRole;
import io.lifeboat.console.ui.shell.WindowSetup;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pictures of the help and the search, for a person to look at. */
class HelpPictures extends GuiTest {
  @ParameterizedTest
  @CsvSource({"1280,640,ENGLISH,LIGHT", "1440,900,CHINESE,DARK", "1920,1080,ENGLISH,DARK"})
  void helpAndSearch(int width, int height, Language language, Theme theme) throws Exception {
    setup =
        WindowSetup.of(
            new WindowRole.Operator(null, new WindowRole.OtherClusters(_ -> {}, _ -> {}, null)));
    open(new ScriptedCluster(5, true), width, height);
    awaitLeader(NodeId.of(1));
    language(language);
    theme(theme);

    press(KeyCode.SHORTCUT, KeyCode.K);
    shot("search-empty-" + width);
    type("retries");
    shot("search-retries-" + width);
    press(KeyCode.DOWN);
    press(KeyCode.ENTER);
    shot("help-glossary-" + width);
    click("show-help-keys");
    shot("help-keys-" + width);
    click("show-help-primer");
    shot("help-primer-" + width);
    click("primer-to-2");
    shot("help-primer-log-" + width);
    click("primer-to-5");
    shot("help-primer-end-" + width);
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
  }
}
