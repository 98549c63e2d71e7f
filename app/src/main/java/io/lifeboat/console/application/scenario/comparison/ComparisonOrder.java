package io.lifeboat.console.application.scenario.comparison;

import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The settings of a comparison.
 *
 * @param scenario the name of a built-in scenario
 * @param clusters the clusters in the order of their runs; at least one
 * @param seed for the random choices of all runs
 */
public record ComparisonOrder(String scenario, List<ComparedCluster> clusters, long seed) {
  /** Keeps seeds short enough to type. */
  private static final int SEEDS = 1_000_000;

  public ComparisonOrder {
    clusters = List.copyOf(clusters);
  }

  /** A random seed. */
  public static long anySeed() {
    return RandomGenerator.getDefault().nextInt(1, SEEDS);
  }

  /** The equivalent command line. */
  public String command() {
    return "lifeboat compare "
        + scenario
        + option(" --levels ", ComparedCluster::isLevel)
        + option(" --strategies ", ComparedCluster::isStrategy)
        + option(" --algorithms ", ComparedCluster::isAlgorithm)
        + " --seed "
        + seed;
  }

  private String option(String name, Predicate<ComparedCluster> those) {
    String words =
        clusters.stream().filter(those).map(ComparedCluster::word).collect(Collectors.joining(","));
    return words.isEmpty() ? "" : name + words;
  }
}
