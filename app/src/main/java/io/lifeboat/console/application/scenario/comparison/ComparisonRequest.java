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
public record ComparisonRequest(String scenario, List<ComparedCluster> clusters, long seed) {
  /** Keeps seeds short enough to type. */
  private static final int SEEDS = 1_000_000;

  public ComparisonRequest {
    clusters = List.copyOf(clusters);
  }

  public static long randomSeed() {
    return RandomGenerator.getDefault().nextInt(1, SEEDS);
  }

  /** The equivalent command line. */
  public String commandLine() {
    return "lifeboat compare "
        + scenario
        + formatOption(" --levels ", ComparedCluster::isLevel)
        + formatOption(" --strategies ", ComparedCluster::isStrategy)
        + formatOption(
            " --algorithms ", cluster -> cluster.isAlgorithm() && !cluster.isNamedEngine())
        + formatOption(" --engines ", ComparedCluster::isNamedEngine)
        + " --seed "
        + seed;
  }

  private String formatOption(String name, Predicate<ComparedCluster> those) {
    String text =
        clusters.stream().filter(those).map(ComparedCluster::id).collect(Collectors.joining(","));
    return text.isEmpty() ? "" : name + text;
  }
}
