package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Mark;
import io.lifeboat.console.ui.kit.control.RoleMark;
import io.lifeboat.console.ui.kit.control.Switch;
import io.lifeboat.console.ui.kit.gallery.ControlGallery;
import java.util.Set;
import javafx.scene.Node;
import org.junit.jupiter.api.Test;

class ControlGalleryTest extends GuiTest {
  @Test
  void showsCustomControlsInAllStates() throws Exception {
    openAlone(ControlGallery::new, 1000, 900);

    assertThat(all("role-mark", RoleMark.class))
        .isEqualTo(Mark.Shape.values().length + Mark.Badge.values().length);
    assertThat(all("action-button", ActionButton.class)).isEqualTo(2);
    assertThat(all("toggle-switch", Switch.class)).isEqualTo(6);
    shot("gallery");
  }

  private long all(String styleClass, Class<? extends Node> type) {
    Set<Node> found = stage().getScene().getRoot().lookupAll("." + styleClass);
    return found.stream().filter(type::isInstance).count();
  }
}
