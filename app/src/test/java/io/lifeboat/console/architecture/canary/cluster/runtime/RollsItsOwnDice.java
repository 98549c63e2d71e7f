package io.lifeboat.console.architecture.canary.cluster.runtime;

import java.util.Random;

/** A canary: it bypasses the environment. */
public final class RollsItsOwnDice {
  int roll() {
    return new Random().nextInt();
  }
}
