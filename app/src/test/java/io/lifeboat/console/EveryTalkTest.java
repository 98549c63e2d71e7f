package io.lifeboat.console;

import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.gui.TalkFixture;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Gives each shipped demonstration and incident as a talk. It is among the longest slow tests, and
 * this package runs first.
 */
@Tag("slow")
class EveryTalkTest extends TalkFixture {
  static final List<String> INCIDENTS = BuiltInIncidents.NAMES;

  @ParameterizedTest
  @FieldSource("NAMES")
  void captionsStayTrueWhileSpeakerTalks(String name) throws Exception {
    give(name, true);
    leave();
  }

  @ParameterizedTest
  @FieldSource("INCIDENTS")
  void clickerAloneGetsThroughIncident(String name) throws Exception {
    presentIncident(name);
    leave();
  }
}
