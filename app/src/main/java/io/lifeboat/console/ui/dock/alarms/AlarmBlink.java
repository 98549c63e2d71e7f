package io.lifeboat.console.ui.dock.alarms;

import javafx.css.PseudoClass;
import javafx.scene.Node;

/** Blinks unacknowledged alarms: 0.6 s on, 0.6 s off. With reduced motion they stay lit. */
final class AlarmBlink {
  private static final PseudoClass BEAT = PseudoClass.getPseudoClass("beat");
  private static final long HALF_NANOS = 600_000_000L;

  private final Node node;
  private boolean isLit;

  AlarmBlink(Node node) {
    this.node = node;
  }

  /** Applies the blink phase for this time. */
  void show(long nowNanos, boolean pulses) {
    boolean next = pulses && isOn(nowNanos);
    if (next != isLit) {
      isLit = next;
      node.pseudoClassStateChanged(BEAT, isLit);
    }
  }

  static boolean isOn(long nowNanos) {
    return Math.floorMod(Math.floorDiv(nowNanos, HALF_NANOS), 2L) == 1;
  }
}
