package io.lifeboat.cluster.degradation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.SwitchPosition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SwitchSettingsTest {
  private static final DegradeSwitch NAME = DegradeSwitch.READ_ONLY;

  private final SwitchSettings board = new SwitchSettings();

  private static SwitchOverride force(SwitchPosition position, long since, @Nullable Long until) {
    return new SwitchOverride(position, "operator", "", since, until);
  }

  @Test
  void forcedPositionExpires() {
    board.setting(NAME).updateReplicated(force(SwitchPosition.FORCED_ON, 1_000, 2_000L));
    assertThat(board.positions(1_999)).containsEntry(NAME, SwitchPosition.FORCED_ON);
    assertThat(board.positions(2_000)).isEmpty();
  }

  @Test
  void localChangeAppliesUntilReplicated() {
    SwitchOverride here = force(SwitchPosition.FORCED_ON, 1_000, null);
    board.setting(NAME).setLocally(here);
    assertThat(board.positions(1_000)).containsEntry(NAME, SwitchPosition.FORCED_ON);
    assertThat(board.setting(NAME).unreplicatedValue()).isEqualTo(here);

    assertThat(board.setting(NAME).updateReplicated(force(SwitchPosition.FORCED_OFF, 500, null)))
        .isNull();
    assertThat(board.positions(1_100)).containsEntry(NAME, SwitchPosition.FORCED_ON);

    assertThat(board.setting(NAME).updateReplicated(here)).isEqualTo(here);
    assertThat(board.setting(NAME).isLocal()).isFalse();
    assertThat(board.setting(NAME).unreplicatedValue()).isNull();
    assertThat(board.positions(1_200)).containsEntry(NAME, SwitchPosition.FORCED_ON);
  }

  @Test
  void latestChangeWins() {
    board.setting(NAME).setLocally(force(SwitchPosition.FORCED_ON, 1_000, null));
    board.setting(NAME).updateReplicated(force(SwitchPosition.AUTO, 1_500, null));
    assertThat(board.positions(1_600)).isEmpty();
    assertThat(board.setting(NAME).unreplicatedValue()).isNull();
  }

  @Test
  void rejectsExpiryNotAfterStart() {
    assertThatThrownBy(() -> force(SwitchPosition.FORCED_ON, 1_000, 1_000L))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
