package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.incidents.IncidentsPage;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Test;

class IncidentsPageTest extends GuiTest {
  private final List<String> started = new CopyOnWriteArrayList<>();

  private int sections() throws Exception {
    return onFx(() -> ((VBox) find("incident-sections")).getChildren().size());
  }

  @Test
  void choosesIncidentByKeyboardAndStartsIt() throws Exception {
    I18n i18n = new I18n(Language.ENGLISH);
    openAlone(
        () ->
            new IncidentsPage(
                i18n,
                drill -> started.add("drill " + drill.id()),
                demo -> started.add("demo " + demo.id())),
        950,
        600);
    assertThat(textOf("incident-title")).isEqualTo("43 seconds between two sites");
    assertThat(sections()).as("only what they saw").isEqualTo(1);
    click("incident-reveal");
    await("the answer", () -> !isThere("incident-reveal"));
    assertThat(sections()).isEqualTo(5);

    onFx(
        () -> {
          find("incident-list").requestFocus();
          return null;
        });

    press(KeyCode.DOWN);
    await("the second card", () -> textOf("incident-title").startsWith("Clients stay"));
    assertThat(sections()).isEqualTo(1);
    click("incident-play");
    click("incident-demonstrate");

    await("both", () -> started.size() == 2);
    assertThat(started).containsExactly("drill dead-connection", "demo dead-connection");
  }
}
