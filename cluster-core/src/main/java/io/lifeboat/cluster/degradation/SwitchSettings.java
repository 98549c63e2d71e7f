package io.lifeboat.cluster.degradation;

import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.SwitchPosition;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * The positions of all degrade switches as one gateway knows them, each in a {@link Setting}.
 * Thread-safe.
 */
public final class SwitchSettings {
  private final Map<DegradeSwitch, Setting<SwitchOverride>> settings =
      new EnumMap<>(DegradeSwitch.class);

  public SwitchSettings() {
    for (DegradeSwitch degradeSwitch : DegradeSwitch.values()) {
      settings.put(degradeSwitch, new Setting<>());
    }
  }

  public Setting<SwitchOverride> setting(DegradeSwitch degradeSwitch) {
    return Objects.requireNonNull(settings.get(degradeSwitch));
  }

  /** The positions that apply now. A missing switch is on {@code AUTO}. */
  public Map<DegradeSwitch, SwitchPosition> positions(long nowMillis) {
    Map<DegradeSwitch, SwitchPosition> positions = new EnumMap<>(DegradeSwitch.class);
    settings.forEach((degradeSwitch, setting) -> {
      SwitchOverride force = setting.effectiveValue(nowMillis);
      if (force != null && force.position() != SwitchPosition.AUTO) {
        positions.put(degradeSwitch, force.position());
      }
    });
    return positions;
  }
}
