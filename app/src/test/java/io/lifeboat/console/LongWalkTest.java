package io.lifeboat.console;

import io.lifeboat.console.gui.WalkFixture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** It is among the longest slow tests, and this package runs first. */
@Tag("slow")
class LongWalkTest extends WalkFixture {
  @Test
  @Timeout(3_600)
  void longWalkFindsNothing() throws Exception {
    walk(Long.getLong("walk.seed", 2), 2_000);
  }
}
