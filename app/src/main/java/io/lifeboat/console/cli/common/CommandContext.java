package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.application.text.Messages;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * What commands work with.
 *
 * @param opener opens the console and returns its exit code when it has ended
 * @param clusters creates the clusters that run without a window
 */
public record CommandContext(
    Terminal terminal,
    Messages messages,
    ToIntFunction<ConsoleOptions> opener,
    Function<ClusterConfig, ? extends AuditedCluster> clusters,
    RunLimits limits) {}
