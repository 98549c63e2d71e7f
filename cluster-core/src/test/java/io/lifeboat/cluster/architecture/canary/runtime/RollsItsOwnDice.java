package io.lifeboat.cluster.architecture.canary.runtime;

import java.util.Random;

/** A canary: it bypasses the environment. */
public final class RollsItsOwnDice {
  int roll() {
    return new Random().nextInt();
  }
}
