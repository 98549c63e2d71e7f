package io.lifeboat.console.ui.pages.data.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SlotRow;
import io.lifeboat.cluster.model.SlotState;
import io.lifeboat.console.application.state.Facts;
import org.junit.jupiter.api.Test;

class SlotWindowTest {
  @Test
  void keepsLaggingNodeHolesVisibleWhileRunning() {
    SlotRow holes =
        SlotRow.of(
            NodeId.of(2), 101, 110, slot -> slot == 101 ? SlotState.HOLE : SlotState.ACCEPTED);
    Facts facts =
        Facts.healthy(3).levels(1, 1, 1, 500).levels(2, 1, 1, 100).add(new Fact.Slots(holes));

    assertThat(SlotWindow.firstShown(facts.state())).isBetween(80L, 100L);
    assertThat(SlotWindow.firstShown(facts.killed(2).state())).isBetween(480L, 500L);
  }
}
