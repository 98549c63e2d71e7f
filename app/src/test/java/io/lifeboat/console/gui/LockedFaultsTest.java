package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wherever the lock disables buttons, it says so and can be opened. */
class LockedFaultsTest extends GuiTest {
  private final ScriptedCluster cluster = new ScriptedCluster(5, true);

  @BeforeEach
  void openLocked() throws Exception {
    open(cluster, 1280, 640);
    awaitLeader(NodeId.of(1));
    cluster.tell(new Fact.FaultsBlocked(""));
    await("the lock", () -> isThere("strip-locked"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"strip", "node", "form", "ledger", "break", "load", "palette"})
  void showsReasonAndUnlocks(String place) throws Exception {
    switch (place) {
      case "form" -> click("quick-custom");
      case "ledger" -> openByPalette("active faults");
      case "break" -> click("show-data");
      case "load" -> click("show-degradation");
      case "palette" -> press(KeyCode.SHORTCUT, KeyCode.K);
      default -> {}
    }
    await(
        "the reason",
        () ->
            textOf(place + "-locked")
                .equals("Heal all has locked faults, to let the cluster recover."));
    awaitFrames();
    shot("locked-" + place);
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
    assertThat(onFx(() -> textOf(place + "-unlock"))).isEqualTo("Unlock faults");

    click(place + "-unlock");

    assertThat(cluster.asked()).containsExactly(new NemesisCommand.RearmFaults());
    cluster.tell(new Fact.FaultsRearmed());
    await("no notice", () -> !isThere(place + "-locked"));
  }

  @Test
  void pointingAtLockedButtonLeavesNoticeInSight() throws Exception {
    await("the reason", () -> isThere("strip-unlock"));
    hover("quick-kill-leader");
    awaitFrames();
    assertThat(onFx(() -> !isThere("quick-preview") || find("quick-preview").getOpacity() == 0))
        .isTrue();
  }

  @Test
  void searchUnlocksByKeyboardAndKeepsQuery() throws Exception {
    press(KeyCode.SHORTCUT, KeyCode.K);
    type("kill n");
    press(KeyCode.TAB);
    press(KeyCode.ENTER);
    cluster.tell(new Fact.FaultsRearmed());
    await("the field", () -> !isThere("palette-locked") && find("palette-field").isFocused());

    type("3");
    press(KeyCode.ENTER);

    assertThat(cluster.asked())
        .containsExactly(
            new NemesisCommand.RearmFaults(), new NemesisCommand.KillNode(NodeId.of(3), 0));
  }
}
