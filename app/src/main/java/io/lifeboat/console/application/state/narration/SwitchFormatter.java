package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;

/** The names and effects of the switches that protect the cluster. */
public final class SwitchFormatter {
  private static final KeysByName<SwitchName> NAMES =
      KeysByName.of(SwitchName.class, DetectionMsg.class, "switch-*");
  private static final KeysByName<SwitchName> SWITCHED_ON =
      KeysByName.of(SwitchName.class, DetectionMsg.class, "switch-*-on-why");
  private static final KeysByName<SwitchName> SWITCHED_OFF =
      KeysByName.of(SwitchName.class, DetectionMsg.class, "switch-*-off-why");

  private SwitchFormatter() {}

  /** The name inside a sentence. */
  static MessageKey of(SwitchName name) {
    return NAMES.key(name);
  }

  /** The effect of a switch in this position. */
  public static MessageKey effect(SwitchName name, boolean on) {
    return (on ? SWITCHED_ON : SWITCHED_OFF).key(name);
  }
}
