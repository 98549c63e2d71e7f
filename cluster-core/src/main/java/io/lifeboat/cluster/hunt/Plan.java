package io.lifeboat.cluster.hunt;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioParser;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A drawn scenario in a form that can shrink. It runs by way of its JSON text, so a written file is
 * exactly what ran.
 *
 * @param seed from which it was drawn, and with which it runs
 * @param cluster the fields of the file that describe the cluster and its load
 * @param off the guards that are switched off before the first step
 */
public record Plan(
    long seed,
    Map<String, Object> cluster,
    List<DrawnStep> steps,
    List<Map<String, Object>> checks,
    Set<SwitchName> off) {
  private static final long TAIL_MS = 300;

  public Plan {
    cluster = Collections.unmodifiableMap(new LinkedHashMap<>(cluster));
    steps = List.copyOf(steps);
    checks = List.copyOf(checks);
    off = ImmutableSet.copyOf(off);
  }

  Plan withSteps(List<DrawnStep> others) {
    return new Plan(seed, cluster, others, checks, off);
  }

  /** Returns a copy that runs without these guards. */
  public Plan without(Set<SwitchName> guards) {
    return new Plan(seed, cluster, steps, checks, guards);
  }

  /** The number of steps in the file. */
  public int size() {
    return allSteps().size();
  }

  /** The steps of the file: the drawn ones, and those that switch guards off. */
  List<DrawnStep> allSteps() {
    List<DrawnStep> written = new ArrayList<>(disableGuardSteps(0));
    for (DrawnStep step : steps) {
      written.add(step);
      if (step.word().equals("set-tolerance")) {
        // A tolerance level switches all guards on.
        written.addAll(disableGuardSteps(step.atMs()));
      }
    }
    return written;
  }

  private List<DrawnStep> disableGuardSteps(long atMs) {
    return off.stream()
        .sorted()
        .map(guard ->
            new DrawnStep(
                0, atMs, "switch", Json.fields("name", Json.externalName(guard), "on", false)))
        .toList();
  }

  /**
   * The scenario file, with one step on each line.
   *
   * @param description a sentence for each language, or none
   */
  public String toJson(String name, Map<String, String> description) {
    List<String> lines = new ArrayList<>();
    lines.add(formatField("name", name));
    if (!description.isEmpty()) {
      lines.add(formatField("description", description));
    }
    cluster.forEach((key, value) -> lines.add(formatField(key, value)));
    long lastMs = steps.stream().mapToLong(DrawnStep::endMs).max().orElse(0);
    lines.add(formatField("durationMs", lastMs + TAIL_MS));
    lines.add(formatList("steps", stepFields()));
    lines.add(formatList("checks", checks));
    return "{\n" + String.join(",\n", lines) + "\n}\n";
  }

  private List<Map<String, Object>> stepFields() {
    List<Map<String, Object>> all = new ArrayList<>();
    Map<Object, Integer> numbers = new HashMap<>();
    for (DrawnStep step : allSteps()) {
      Map<String, Object> fields = Json.fields("atMs", step.atMs(), "do", step.word());
      fields.putAll(step.fields());
      fields.computeIfPresent(DrawnStep.REVERTED, (_, id) -> numbers.getOrDefault(id, 0));
      all.add(fields);
      numbers.put(step.id(), all.size());
    }
    return all;
  }

  private static String formatField(String name, Object value) {
    return "  \"" + name + "\": " + Json.of(value);
  }

  private static String formatList(String name, List<Map<String, Object>> items) {
    return items.stream()
        .map(item -> "\n    " + Json.of(item))
        .collect(Collectors.joining(",", "  \"" + name + "\": [", "\n  ]"));
  }

  /**
   * The scenario in the file.
   *
   * @throws IllegalStateException if the plan is not {@linkplain #isValid valid}
   */
  public Scenario scenario() {
    try {
      return parseScenario();
    } catch (BadScenarioException e) {
      throw new IllegalStateException("The plan of seed " + seed + " is no scenario", e);
    }
  }

  /** Whether the file can be read. A step may name a node or a step that was dropped. */
  boolean isValid() {
    return validScenario().isPresent();
  }

  /** The scenario in the file, or nothing if the plan is not {@linkplain #isValid valid}. */
  Optional<Scenario> validScenario() {
    try {
      return Optional.of(parseScenario());
    } catch (BadScenarioException e) {
      return Optional.empty();
    }
  }

  private Scenario parseScenario() throws BadScenarioException {
    return ScenarioParser.parse("hunt.json", toJson("hunt", Map.of()));
  }
}
