package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.console.application.scenario.BuiltInScenarios;
import java.util.Map;
import java.util.Objects;

/**
 * A scenario in the list.
 *
 * @param sentences its description, by language
 * @param durationMs the length of its load and its steps
 */
public record ScenarioSummary(Map<String, String> sentences, long durationMs) {
  public ScenarioSummary {
    sentences = Map.copyOf(sentences);
  }

  /** Describes the built-in scenario with this name. */
  static ScenarioSummary of(String name) {
    Scenario scenario = BuiltInScenarios.load(name);
    return new ScenarioSummary(scenario.description(), scenario.durationMs());
  }

  /** The description in this language, or else in English; empty when there is none. */
  public String description(String language) {
    return Objects.requireNonNullElse(sentences.getOrDefault(language, sentences.get("en")), "");
  }
}
