package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.console.application.scenario.ShippedScenarios;
import java.util.Map;
import java.util.Objects;

/**
 * A scenario in the list.
 *
 * @param sentences its description, by language
 * @param durationMs the length of its load and its steps
 */
public record ScenarioOffer(String name, Map<String, String> sentences, long durationMs) {
  public ScenarioOffer {
    sentences = Map.copyOf(sentences);
  }

  /** Describes the built-in scenario with this name. */
  static ScenarioOffer of(String name) {
    Scenario scenario = shipped(name);
    return new ScenarioOffer(name, scenario.description(), scenario.durationMs());
  }

  static Scenario shipped(String name) {
    try {
      return ShippedScenarios.shipped(name);
    } catch (BadScenarioException e) {
      throw new IllegalStateException("a scenario that comes with Lifeboat", e);
    }
  }

  /** The description in this language, or else in English; empty when there is none. */
  public String sentence(String language) {
    return Objects.requireNonNullElse(sentences.getOrDefault(language, sentences.get("en")), "");
  }
}
