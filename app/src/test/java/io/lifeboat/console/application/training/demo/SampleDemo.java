package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.scenario.BadScenarioException;

/** A demonstration of a failover, for tests. */
public final class SampleDemo {
  private SampleDemo() {}

  public static Demo failover() {
    return parse(
        """
        {"title": "A failover", "parts": [
          {"say": "{leader}, with the crown, leads.", "restMs": 8000},
          {"say": "It is killed.", "do": [{"atMs": 0, "do": "kill", "target": "leader"}],
           "until": "new-leader", "atMostMs": 30000},
          {"say": "{leader} has taken over."},
          {"say": "{lost} is dead.", "again": "silence", "restMs": 14000},
          {"say": "The votes.", "again": "votes"},
          {"say": "It returns.", "do": [{"atMs": 2000, "do": "start", "target": "killed"}]}]}
        """);
  }

  public static Demo parse(String text) {
    try {
      return DemoParser.parse("demo.json", text);
    } catch (BadScenarioException e) {
      throw new AssertionError(e);
    }
  }
}
