package io.lifeboat.cluster.degradation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.ServiceLevel;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SettingTest {
  private final Setting<ChosenLevel> setting = new Setting<>();

  private static ChosenLevel level(ServiceLevel level, long since, @Nullable Long until) {
    return new ChosenLevel(level, "ada", "", since, until);
  }

  @Test
  void isInitiallyUnset() {
    assertThat(setting.current()).isNull();
    assertThat(setting.effectiveValue(0)).isNull();
    assertThat(setting.isLocal()).isFalse();
    assertThat(setting.updateReplicated(null)).isNull();
  }

  @Test
  void localValueAppliesUntilReplicatedValueCatchesUp() {
    ChosenLevel here = level(ServiceLevel.EMERGENCY, 1_000, null);
    setting.updateReplicated(level(ServiceLevel.REDUCED, 500, null));
    setting.setLocally(here);
    assertThat(setting.current()).isEqualTo(here);
    assertThat(setting.unreplicatedValue()).isEqualTo(here);

    assertThat(setting.updateReplicated(level(ServiceLevel.NORMAL, 999, null))).isNull();
    assertThat(setting.updateReplicated(null)).isNull();
    assertThat(setting.isLocal()).isTrue();
    assertThat(setting.effectiveValue(2_000)).isEqualTo(here);

    ChosenLevel asNew = level(ServiceLevel.NORMAL, 1_000, null);
    assertThat(setting.updateReplicated(asNew)).isEqualTo(here);
    assertThat(setting.isLocal()).isFalse();
    assertThat(setting.unreplicatedValue()).isNull();
    assertThat(setting.current()).isEqualTo(asNew);
  }

  @Test
  void expiredValueIsInactiveButRetained() {
    ChosenLevel here = level(ServiceLevel.EMERGENCY, 1_000, 2_000L);
    setting.setLocally(here);
    assertThat(setting.effectiveValue(1_999)).isEqualTo(here);
    assertThat(setting.effectiveValue(2_000)).isNull();
    assertThat(setting.current()).isEqualTo(here);
    assertThat(setting.unreplicatedValue()).as("so that others know").isEqualTo(here);
  }

  @Property
  void latestChangeWins(
      @ForAll @LongRange(min = 0, max = 9) long hereSince,
      @ForAll @LongRange(min = 0, max = 9) long thereSince,
      @ForAll boolean learnedFirst) {
    Setting<ChosenLevel> one = new Setting<>();
    ChosenLevel here = level(ServiceLevel.EMERGENCY, hereSince, null);
    ChosenLevel there = level(ServiceLevel.REDUCED, thereSince, null);
    if (learnedFirst) {
      one.updateReplicated(there);
    }
    one.setLocally(here);
    one.updateReplicated(there);
    assertThat(one.current()).isEqualTo(hereSince > thereSince ? here : there);
    assertThat(one.isLocal()).isEqualTo(hereSince > thereSince);
  }
}
