package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import org.junit.jupiter.api.Test;

/** Only slow tests check the claims, so they would miss a new caption for long. */
class CaptionClaimsTest {
  @Test
  void everyShippedCaptionHasClaim() {
    for (Demo demo : BuiltInDemos.all()) {
      assertThat(CaptionClaims.ALL.get(demo.id())).as(demo.id()).hasSameSizeAs(demo.parts());
    }
  }
}
