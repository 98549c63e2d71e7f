package io.lifeboat.cluster.scenario;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Strategy;
import io.lifeboat.cluster.model.ToleranceLevel;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One of the compared clusters: its number of nodes and its strategies.
 *
 * @param name the name of the level or of the strategies: {@code medium}, {@code retry+degrade}
 * @param algorithm null unless algorithms are compared; the scenario then keeps its nodes and its
 *     level
 * @param engine null unless engines are compared
 */
public record Variant(
    String name,
    ToleranceLevel level,
    Set<Strategy> strategies,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Algorithm algorithm,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable EngineKind engine) {
  private static final String NOTHING = "nothing";

  public Variant {
    strategies = ImmutableSet.copyOf(strategies);
  }

  /** The cluster of a scenario at this level, with this algorithm. */
  public static Variant of(Algorithm algorithm, ToleranceLevel level) {
    return new Variant(algorithm.word(), level, level.strategies(), algorithm, null);
  }

  /** The cluster of a scenario at this level, on this engine. */
  public static Variant of(EngineKind engine, ToleranceLevel level) {
    return new Variant(engine.word(), level, level.strategies(), engine.algorithm(), engine);
  }

  /** The variant for a tolerance level. */
  public static Variant of(ToleranceLevel level) {
    return new Variant(lowerCaseName(level), level, level.strategies(), null, null);
  }

  /** The nodes and switches of the level <em>low</em>, with these strategies. */
  public static Variant of(Set<Strategy> strategies) {
    String name =
        strategies.isEmpty()
            ? NOTHING
            : Arrays.stream(Strategy.values())
                .filter(strategies::contains)
                .map(Variant::lowerCaseName)
                .collect(Collectors.joining("+"));
    return new Variant(name, ToleranceLevel.LOW, strategies, null, null);
  }

  /**
   * The strategies in a name such as {@code backup+retry}, or {@code nothing}.
   *
   * @throws IllegalArgumentException when a word is not a strategy
   */
  public static Variant ofStrategies(String name) {
    Set<Strategy> strategies = EnumSet.noneOf(Strategy.class);
    if (!name.equals(NOTHING)) {
      for (String each : name.split("\\+", -1)) {
        strategies.add(parseStrategy(each));
      }
    }
    return of(strategies);
  }

  private static Strategy parseStrategy(String word) {
    return Arrays.stream(Strategy.values())
        .filter(strategy -> lowerCaseName(strategy).equals(word))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(word));
  }

  private static String lowerCaseName(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** The scenario with this variant's node count. */
  public Scenario of(Scenario scenario) {
    return algorithm == null
        ? scenario.at(level)
        : scenario.on(engineOf(algorithm), scenario.hosting());
  }

  /** The configuration of a cluster, changed for this variant. */
  ClusterConfig of(ClusterConfig config) {
    return algorithm != null
        ? config.withEngine(engineOf(algorithm))
        : config.withSize(level.nodes()).withTolerance(level).withStrategies(strategies);
  }

  private EngineKind engineOf(Algorithm compared) {
    return engine == null ? EngineKind.of(compared) : engine;
  }
}
